import { once } from 'node:events'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, vi } from 'vitest'
import { BusyError, UnavailableError, WrongExpectedRevisionError } from '@synod/client'
import { bytesToHex } from '@synod/codec'
import { nodeFrameWriter } from '@synod/client-protocol'
import { decodeRecord } from '@synod/event-record'
import { ScriptedNode } from './scripted/scripted-node.ts'
import { all, it, rejection, until } from './with-client.ts'

const event = { type: 'T', data: { some: 'data' } }

it('warns when requests wait because no node can be reached, and names the cause in the error', async ({ world }) => {
  const [node] = await world.nodes(1)
  node.kill()
  const warnings: string[] = []
  const client = world.client([node], { appendTimeout: 3500, warn: (message) => warnings.push(message) })
  const error = await rejection(client.append('a', { type: 'T', data: 1 }))
  expect((error as Error).message).toMatch(/cannot be reached: is it running\?/)
  expect(warnings).toEqual([expect.stringContaining(`no Synod node can be reached at ${node.url}, so requests are waiting (last problem`)])
})

it.for([false, true])('a timeout says that the connected node is not serving (another node is down: %s)', async (isDown, { world }) => {
  const [cutOff, other] = await world.nodes(2)
  cutOff.isServing = other!.isServing = false
  if (isDown) other!.kill()
  const client = world.client([cutOff], { appendTimeout: 500 })
  // A local read succeeds here. It connects the client before the append's short timeout starts.
  await client.readAll({ consistency: 'local' })[Symbol.asyncIterator]().next()
  await expect(client.append('a', event)).rejects.toThrow('no connected node is serving')
})

it('names the certificate as a possible cause if an https address cannot be reached', async ({ world }) => {
  const [node] = await world.nodes(1)
  node.kill()
  const client = world.client([node], { nodes: [node.url.replace('http:', 'https:')], appendTimeout: 500 })
  await expect(client.append('a', event)).rejects.toThrow('is it running, with a valid certificate?')
})

it('carries on if the function that logs the warning fails', async ({ world }) => {
  const [node] = await world.nodes(1)
  node.kill()
  let calls = 0
  const throwing = (): never => {
    if (++calls === 2) void node.start()
    throw new Error('the logger is broken')
  }
  // Vitest fails the run if one of these errors is not caught.
  const warns: readonly (() => unknown)[] = [throwing, async () => throwing()]
  const appends = warns.map((warn) => world.client([node], { warn }).append('a', event))
  expect(await Promise.all(appends)).toHaveLength(2)
})

it('does not let another server take the port of a scripted node that was killed', async ({ world }) => {
  const [node] = await world.nodes(1)
  node.kill()
  const other = createServer().listen(Number(new URL(node.url).port), '127.0.0.1')
  const [error] = await once(other, 'error')
  expect(error).toMatchObject({ code: 'EADDRINUSE' })
})

describe('finding nodes', { concurrent: true }, () => {
  it('finds the leader, whichever node the client was given', async ({ world }) => {
    const nodes = await world.nodes(3)
    const client = world.client([nodes[2]!])
    await client.append('a', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    const before = nodes[0].messages('append').length
    await client.append('a', event)
    expect(nodes[0].messages('append')).toHaveLength(before + 1)
    expect(client.status()).toMatchObject({ leader: 'n1', cluster: 'c' })
  })

  it('appends at any node that serves while the leader cannot be reached', async ({ world }) => {
    const nodes = await world.nodes(3)
    nodes[0].kill()
    const client = world.client([nodes[1]!])
    await client.append('a', event)
    expect(nodes[1]!.messages('append')).toHaveLength(1)
  })

  it('passes over nodes that are down, hang, do not serve, or belong to another cluster', async ({ world }) => {
    const nodes = await world.nodes(4)
    const [gone, hanging, learning, good] = nodes as unknown as [ScriptedNode, ScriptedNode, ScriptedNode, ScriptedNode]
    gone.kill()
    hanging.greets = false
    learning.isServing = false
    const client = world.client(nodes)
    await client.append('a', event)
    expect(good.messages('append')).toHaveLength(1)

    const stranger = await new ScriptedNode('x').start()
    stranger.cluster = 'd'
    const both = world.client([good])
    await both.append('a', event)
    good.members = [
      { id: 'n4', url: good.url },
      { id: 'x', url: stranger.url },
    ]
    good.leader = 'x'
    good.announce()
    await until(() => expect(both.status().lastProblem).toMatch(/belongs to cluster d, not c/))
    await both.append('a', event)
    expect(stranger.messages('append')).toEqual([])
    await stranger.end()
  })

  it('uses only the cluster that it was given, even if another one answers first', async ({ world }) => {
    const [stranger, own] = await world.nodes(2)
    stranger.cluster = 'd'
    await world.client([stranger, own!], { cluster: 'c' }).append('a', event)
    expect(stranger.messages('append')).toEqual([])
    expect(own!.messages('append')).toHaveLength(1)
  })

  it('does not append to another cluster while its own is not serving', async ({ world }) => {
    const [own, stranger] = await world.nodes(2)
    own.isServing = false
    stranger!.cluster = 'd'
    const client = world.client([own])
    const appended = client.append('a', event)
    await until(() => expect(client.status().lastProblem).toMatch(/belongs to cluster d, not c/))
    own.isServing = true
    own.announce()
    await appended
    expect(stranger!.messages('append')).toEqual([])
  })

  it('opens one connection to each node, however many addresses the node has', async ({ world }) => {
    const [node] = await world.nodes(1)
    // The client cannot know that both addresses lead to the same node.
    node.members = [{ id: 'n2', url: 'http://127.0.0.1:1' }]
    node.isServing = false
    const client = world.client([node], { nodes: [node.url, node.url.replace('127.0.0.1', 'localhost'), `${node.url}/`] })
    const appended = client.append('a', event)
    await vi.waitFor(() => expect(node.handshakes).toBe(2), { timeout: 5000 })
    await until(() => expect(node.connections.size).toBe(1))
    node.isServing = true
    node.announce()
    await appended
    expect(node.handshakes).toBe(2)
  })

  it('follows the leader when it changes', async ({ world }) => {
    const nodes = await world.nodes(3)
    const client = world.client(nodes)
    await client.append('a', event)
    const before = nodes[1]!.messages('append').length
    for (const node of nodes) {
      node.leader = 'n2'
      node.announce()
    }
    await until(() => expect(client.status().connections).toContainEqual(expect.objectContaining({ node: 'n2', isLeader: true })))
    await client.append('a', event)
    expect(nodes[1]!.messages('append')).toHaveLength(before + 1)
  })

  it('does not trust a node that is cut off', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client([nodes[1]!])
    await client.append('a', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    nodes[1]!.isServing = false
    nodes[1]!.leader = undefined
    nodes[1]!.announce()
    nodes[1]!.leader = 'n2'
    nodes[1]!.announce()
    await until(() => expect(client.status().connections).not.toContainEqual(expect.objectContaining({ node: 'n2', isServing: true })))
    await client.append('a', event)
    expect(client.status().leader).toBe('n1')
  })

  it('waits until a node serves before it sends anything', async ({ world }) => {
    const [node] = await world.nodes(1)
    node.isServing = false
    const client = world.client([node])
    const appended = client.append('a', event)
    await until(() => expect(client.status().connections).toMatchObject([{ state: 'open', isServing: false }]))
    expect(node.messages('append')).toEqual([])
    node.isServing = true
    node.announce()
    expect(await appended).toEqual({ position: 1n, revision: 0n, revisions: [0n] })
  })
})

describe('retrying', { concurrent: true }, () => {
  it('sends the same bytes to another node in the original order if the first node dies', async ({ world }) => {
    const nodes = await world.nodes(3)
    const client = world.client(nodes)
    await client.append('warm', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    nodes[0].intercept = (message) => message.kind === 'append'
    const appended = Promise.all(Array.from({ length: 256 }, (_, n) => client.append('a', { type: 'T', data: n })))
    await until(() => expect(nodes[0].messages('append').length).toBeGreaterThan(255))
    nodes[0].kill()
    const answers = await appended
    expect(answers.map(({ revision }) => revision)).toEqual(Array.from({ length: 256 }, (_, n) => BigInt(n)))
    const hex = (node: ScriptedNode): string[] =>
      node.messages('append').flatMap(({ writes: [write] }) => (write?.stream === 'a' ? write.records.map(bytesToHex) : []))
    const again = hex(nodes[1]!).length > 0 ? hex(nodes[1]!) : hex(nodes[2]!)
    // The node adds the timestamp to its own copy of a record, so both attempts send exactly the same bytes.
    expect(again).toEqual(hex(nodes[0]))
    expect(client.status().counters).toMatchObject({ retries: 256 })
  })

  it('stores an append once if only the answer was lost', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client(nodes)
    await client.append('warm', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    nodes[0].intercept = (message) => {
      if (message.kind !== 'append') return false
      nodes[0].store.append(message)
      nodes[0].kill()
      return true
    }
    expect(await client.append('a', event, { expected: 'noStream' })).toEqual({ position: 2n, revision: 0n, revisions: [0n] })
    expect(nodes[0].store.stream('a')).toHaveLength(1)
  })

  it('tries another node if a node is unavailable, and the same node if it is busy', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client(nodes)
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'append') connection.refuse(message.request, 'unavailable')
      return message.kind === 'append'
    }
    await client.append('a', event)
    await client.append('a', event)
    expect(nodes[1]!.messages('append')).toHaveLength(2)

    let refusals = 0
    for (const node of nodes) {
      node.intercept = (message, connection) => {
        if (message.kind !== 'append' || refusals === 3) return false
        refusals++
        connection.refuse(message.request, 'busy')
        return true
      }
    }
    // The first client still avoids the leader, but only for a while. A new client stays with the leader.
    const before = nodes[0].messages('append').length
    await world.client([nodes[0]]).append('a', event)
    expect(nodes.map((node) => node.messages('append').length)).toEqual([before + 4, 2])
    expect(nodes[0].store.stream('a')).toHaveLength(3)
  })

  it('tries another node if the leader stays busy', async ({ world }) => {
    const [leader, follower] = await world.nodes(2)
    leader.intercept = (message, connection) => {
      if (message.kind === 'append') connection.refuse(message.request, 'busy')
      return message.kind === 'append'
    }
    await world.client([leader], { appendTimeout: 10_000 }).append('a', event)
    expect(leader.messages('append').length).toBeGreaterThan(3)
    expect(follower!.messages('append')).toHaveLength(1)
  })

  it('avoids a leader that has lost a request, even after reconnecting to it', async ({ world }) => {
    const [leader] = await world.nodes(2)
    leader.intercept = (message, connection) => {
      if (message.kind === 'append') connection.socket.close(1013)
      return message.kind === 'append'
    }
    const client = world.client([leader])
    await client.append('a', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    const { length } = leader.messages('append')
    await client.append('a', event)
    expect(leader.messages('append')).toHaveLength(length)
  })

  it('pings a silent node, and then gives up on it', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client(nodes)
    await client.append('warm', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    // The node reads pings, so that the test can see them, but answers nothing.
    nodes[0].intercept = () => true
    const startedAt = performance.now()
    await client.append('a', event)
    expect(performance.now() - startedAt).toBeGreaterThan(2000)
    expect(nodes[0].messages('ping').length).toBeGreaterThanOrEqual(2)
    expect(client.status().lastProblem).toMatch(/silent/)
  })

  it('gives up on a half-open connection', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client(nodes)
    await client.append('warm', event)
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    nodes[0].hang()
    expect(await client.append('a', event)).toEqual({ position: 2n, revision: 0n, revisions: [0n] })
  })

  it('keeps a connection on which only pongs arrive', async ({ world }) => {
    const [node] = await world.nodes(1)
    const client = world.client([node])
    const held: (() => void)[] = []
    node.intercept = (message, connection) => {
      if (message.kind === 'append') held.push(() => connection.send(node.store.append(message)))
      return message.kind === 'append'
    }
    const appended = client.append('a', event)
    await vi.waitFor(() => expect(node.messages('ping').length).toBeGreaterThanOrEqual(4), { timeout: 10_000 })
    held.forEach((answer) => answer())
    await appended
    expect(node.handshakes).toBe(1)
  })

  it('drops a connection whose frames cannot be decoded, and uses nothing from them', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client(nodes)
    for (const node of nodes) {
      node.intercept = (message, connection) => {
        if (message.kind !== 'append') return false
        for (const each of nodes) each.intercept = undefined
        // A valid answer, followed by a truncated message.
        const writer = nodeFrameWriter()
        writer.add({ kind: 'appended', request: message.request, position: 77, revisions: [77] })
        connection.socket.send(Buffer.concat([writer.take(), Buffer.from([65, 0, 0, 0, 1, 0, 0, 0, 200])]))
        return true
      }
    }
    expect(await client.append('a', event)).toEqual({ position: 1n, revision: 0n, revisions: [0n] })
    expect(client.status().lastProblem).toMatch(/cannot be decoded/)
  })
})

it('fails as busy if the nodes were busy until the time was up', async ({ world, onTestFinished }) => {
  // The append must time out between two attempts, because the outcome of an attempt in flight is unknown.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const [node] = await world.nodes(1)
  const client = world.client([node], { appendTimeout: 600 })
  node.intercept = (message, connection) => {
    if (message.kind === 'append') connection.refuse(message.request, 'busy')
    return message.kind === 'append'
  }
  const failure = rejection(client.append('a', event))
  while (node.messages('append').length < 3 || client.status().connections.some(({ openRequests }) => openRequests > 0)) await sleep(1)
  vi.advanceTimersByTime(1000)
  expect(await failure).toBeInstanceOf(BusyError)
})

describe('when the time is up', { concurrent: true }, () => {
  it('says that nothing was written if nothing was sent', async ({ world }) => {
    const [node] = await world.nodes(1)
    node.kill()
    const client = world.client([node], { appendTimeout: 300 })
    const id = '0190a2b4-0000-7000-8000-00000000abcd'
    const error = await rejection(client.append('a', { ...event, id }))
    expect(error).toBeInstanceOf(UnavailableError)
    expect(error).toMatchObject({ code: 'unavailable', outcomeUnknown: false, eventIds: [id] })
    expect((error as Error).message).toContain('nothing was written')
  })

  it('says that the outcome is unknown if the append was sent, and its ids make a retry safe', async ({ world }) => {
    const [node] = await world.nodes(1)
    const client = world.client([node], { appendTimeout: 300 })
    node.intercept = (message) => {
      if (message.kind === 'append') node.store.append(message)
      return message.kind === 'append'
    }
    const error = await rejection(client.append('a', [event, event]))
    expect(error).toMatchObject({ code: 'unavailable', outcomeUnknown: true })
    const { eventIds } = error as UnavailableError
    expect(eventIds).toEqual(node.store.events.map(({ record }) => decodeRecord(record).id))
    node.intercept = undefined
    const again = await client.append(
      'a',
      eventIds.map((id) => ({ ...event, id })),
      { expected: 'noStream' },
    )
    expect(again).toEqual({ position: 2n, revision: 1n, revisions: [1n] })
    expect(node.store.events).toHaveLength(2)
    // The client has cancelled the first request, so it would ignore the answer.
    expect(node.messages('cancel')).toHaveLength(1)
  })

  it('says that the outcome is unknown if one attempt may have succeeded, even if the nodes were busy afterwards', async ({ world }) => {
    const [node] = await world.nodes(1)
    const client = world.client([node], { appendTimeout: 600 })
    let tries = 0
    node.intercept = (message, connection) => {
      if (message.kind === 'append') connection.refuse(message.request, tries++ === 0 ? 'a_code_of_next_year' : 'busy')
      return message.kind === 'append'
    }
    expect(await rejection(client.append('a', event))).toMatchObject({ code: 'unavailable', outcomeUnknown: true })
    expect(tries).toBeGreaterThan(2)
  })

  it('reports a refusal after an attempt with an unknown outcome only if the refusal is final', async ({ world }) => {
    const [node] = await world.nodes(1)
    const client = world.client([node])
    await client.append('a', [event, event, event])
    const refuseThen = (): void => {
      let tries = 0
      node.intercept = (message, connection) => {
        if (message.kind !== 'append' || tries++ > 0) return false
        connection.refuse(message.request, 'unavailable')
        return true
      }
    }
    // Revisions only grow, so the first attempt cannot succeed later unless the stream is deleted.
    for (const expected of [1n, 'noStream'] as const) {
      refuseThen()
      expect(await rejection(client.append('a', event, { expected }))).toBeInstanceOf(WrongExpectedRevisionError)
    }
    // The stream may still reach the expected state, in which case the first attempt may yet succeed.
    for (const [stream, expected] of [
      ['a', 7n],
      ['b', 'streamExists'],
      ['b', 0n],
    ] as const) {
      refuseThen()
      const error = await rejection(client.append(stream, event, { expected }))
      expect(error).toMatchObject({ code: 'unavailable', outcomeUnknown: true })
      expect((error as Error).cause).toBeInstanceOf(WrongExpectedRevisionError)
    }
  })
})

describe('connections', { concurrent: true }, () => {
  it('that are no longer needed are closed, except for one', { timeout: 60_000 }, async ({ world }) => {
    const nodes = await world.nodes(3)
    const client = world.client([nodes[2]!])
    await client.append('a', event)
    await until(() => expect(client.status().connections).toHaveLength(2))
    await vi.waitFor(() => expect(client.status().connections).toMatchObject([{ node: 'n1', isLeader: true }]), {
      timeout: 30_000,
      interval: 250,
    })
    await until(() => expect(nodes[2]!.connections.size).toBe(0))
    expect(await all(client.readAll())).toHaveLength(1)
    expect(client.status().counters.connectionsLost).toBe(0)
  })
})
