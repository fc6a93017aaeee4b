/**
 * Tests with several epochs and the real core. A seal ends an epoch, and changes the protocol, the members, or both.
 */
import { EpochChain, type Change, type Configuration } from '@synod/log'
import { TransportError } from '@synod/transport'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { command, to, LogCluster } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

const change = (at: string, wanted: Change): Promise<Configuration> => cluster.change(at, wanted)

function durableEpoch(id: string): number {
  const stored = cluster.disks(id).log.copy().epochs.get(0)?.meta.get('chain')
  return stored === undefined ? 1 : EpochChain.decode(stored).current.configuration.epoch
}

test('clusters that were founded with the same id exchange nothing, and both report this', async () => {
  cluster = await LogCluster.open()
  await cluster.propose('n1', 'ours')
  // The new genesis record of n3 names another incarnation of n3, as if a second cluster had been founded from the same
  // config files.
  await cluster.wipe('n3', 'ee'.repeat(16))
  await cluster.scheduler.run(10_000)
  expect(cluster.node('n3').list).toEqual([])
  expect(cluster.node('n3').log.status()).toMatchObject({ applied: 0, decided: 0, state: 'unavailable' })
  expect(cluster.warnings).toContainEqual(expect.stringMatching(/^n3 ignores n1, which belongs to another cluster/))
  expect(cluster.warnings).toContainEqual(expect.stringMatching(/^n1 ignores n3, which belongs to another cluster/))
})

describe('a node that has not heard of the previous change yet', () => {
  const addition: Change = { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' }

  async function changeAfter(previous: Change, wanted: Change): Promise<Configuration> {
    cluster = await LogCluster.open()
    await cluster.startEmpty('n4')
    const leader = cluster.node('n1').log.status().leader!
    const slow = cluster.members.find((id) => id !== leader)!
    cluster.writeMs.set(slow, 1500)
    await change(leader, previous)
    cluster.writeMs.delete(slow)
    const { log } = cluster.node(slow)
    expect(log.status()).toMatchObject({ state: 'serving', epoch: 1 })
    return cluster.wait(log.reconfigure(wanted))
  }

  test('can switch back to the earlier protocol', async () => {
    expect(await changeAfter(to('basic'), to('multi'))).toMatchObject({ epoch: 3, protocolOptions: 'multi' })
  })

  test('can remove the new member', async () => {
    const { voters } = await changeAfter(addition, { kind: 'remove', node: 'n4' })
    expect(voters.map(({ node }) => node)).toEqual(['n1', 'n2', 'n3'])
  })

  test('does not refuse to replace the new member', async () => {
    expect(await changeAfter(addition, { kind: 'replace', node: 'n4' })).toMatchObject({ epoch: 2 })
  })
})

describe('switching the protocol', () => {
  test('while commands are proposed executes each command once, in the same order everywhere, and leaves no gap in the slots', async () => {
    cluster = await LogCluster.open()
    const proposed: Promise<unknown>[] = []
    let sequence = 0
    const propose = (): void => {
      sequence++
      for (const id of cluster.members) proposed.push(cluster.node(id).log.propose(command(`${id}/${sequence}`)))
    }
    for (const mode of ['basic', 'multi', 'basic', 'multi']) {
      for (let round = 0; round < 10; round++) {
        propose()
        await cluster.scheduler.run(3)
      }
      const changed = change('n2', to(mode))
      for (let round = 0; round < 10; round++) {
        propose()
        await cluster.scheduler.run(3)
      }
      expect(await changed).toMatchObject({ protocolOptions: mode })
    }
    const outcomes = await cluster.wait(Promise.all(proposed))
    expect(new Set(outcomes.map((outcome) => (outcome as { kind: string }).kind))).toEqual(new Set(['answered']))
    await cluster.converge()
    const { list, log } = cluster.node('n1')
    expect(log.status()).toMatchObject({ epoch: 5, mode: 'multi' })
    expect(list.length).toBe(sequence * 3)
    expect(new Set(list).size).toBe(list.length)
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(list)
    let slot = 0
    for await (const entry of log.entries(1)) expect(entry.slot).toBe(++slot)
    expect(slot).toBe(log.status().applied)
  })

  test('waits for a member that is still checking whether it can run the protocol', async () => {
    cluster = await LogCluster.open()
    cluster.loadMs.set('n3', 6000)
    await expect(cluster.wait(cluster.node('n1').log.reconfigure(to('basic')))).rejects.toThrow('n3 is still checking')
    expect(await change('n1', to('basic'))).toMatchObject({ epoch: 2 })
  })

  test.for([
    { reason: 'it is blocked while it loads the package', faults: { delayMsMin: 2500 } },
    { reason: 'its first answer is lost', faults: { cut: true } },
  ])('is refused by a member that is silent at first, because $reason', async ({ faults }) => {
    cluster = await LogCluster.open()
    cluster.withoutPackages.add('n3')
    cluster.faults.set({ from: 'n3' }, faults)
    cluster.scheduler.at(cluster.scheduler.now() + 500, () => cluster.faults.reconnect('n3'))
    await expect(cluster.wait(cluster.node('n1').log.reconfigure(to('basic')))).rejects.toThrow('n3 cannot run paxos')
    expect(cluster.node('n1').log.configuration()).toMatchObject({ epoch: 1 })
  })

  test('to the one that already runs changes nothing', async () => {
    cluster = await LogCluster.open()
    expect(await change('n1', { kind: 'switch', protocol: 'paxos' })).toMatchObject({ epoch: 1 })
    expect(await change('n1', to('multi'))).toMatchObject({ epoch: 1 })
  })

  test.for(['empty', 'learning'])('is not confirmed by a member that has lost its store and its vote: %s', async (state) => {
    cluster = await LogCluster.open()
    await cluster.wipe('n2')
    await cluster.scheduler.run(5000)
    if (state === 'learning') {
      const interrupt = new AbortController()
      const replaced = cluster.node('n1').log.reconfigure({ kind: 'replace', node: 'n2' }, { signal: interrupt.signal })
      interrupt.abort()
      await expect(cluster.wait(replaced)).rejects.toMatchObject({ code: 'unavailable' })
      await cluster.scheduler.run(5000)
      expect(cluster.node('n2').log.status()).toMatchObject({ role: 'learner', epoch: 1 })
    }
    cluster.loadMs.set('n3', 60_000)
    await expect(cluster.wait(cluster.node('n1').log.reconfigure(to('basic')))).rejects.toThrow('too few have answered')
  })

  test('to a package that does not exist is refused, and changes nothing', async () => {
    cluster = await LogCluster.open()
    await expect(cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'switch', protocol: 'raft' }))).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringMatching(/no package raft/) as string,
    })
    expect(cluster.node('n1').log.configuration()).toMatchObject({ epoch: 1 })
  })

  test('twice while a node is down still lets that node catch up and vote again', async () => {
    cluster = await LogCluster.open()
    await cluster.crash('n3')
    await cluster.proposeNumbers('n1', 1, 20)
    await change('n1', to('basic'))
    await cluster.propose('n1', '21')
    await change('n1', to('multi'))
    await cluster.propose('n1', '22')
    await cluster.start('n3')
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
    await cluster.converge()
    expect(cluster.node('n3').list).toEqual(cluster.node('n1').list)
    await cluster.crash('n1')
    expect(await cluster.propose('n2', '23')).toMatchObject({ kind: 'answered' })
    await cluster.converge()
    expect(cluster.node('n3').list.at(-1)).toBe('23')
  })

  test('while all nodes crash, at any moment, leaves one log that continues', async () => {
    cluster = await LogCluster.open()
    let sequence = 0
    for (let at = 0; at < 40; at++) {
      const mode = at % 2 === 0 ? 'basic' : 'multi'
      await cluster.propose('n1', `${++sequence}`)
      const changed = cluster.node('n2').log.reconfigure(to(mode))
      changed.catch(() => undefined)
      for (let ms = 0; ms < at; ms++) {
        await cluster.scheduler.run(1)
        for (const id of cluster.members) expect(cluster.node(id).log.status().epoch).toBeLessThanOrEqual(durableEpoch(id))
      }
      for (const id of cluster.members) await cluster.crash(id)
      for (const id of cluster.members) await cluster.start(id)
      await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
    }
    await cluster.propose('n3', `${++sequence}`)
    await cluster.converge()
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(Array.from({ length: sequence }, (_, index) => `${index + 1}`))
    expect(cluster.node('n1').log.status().epoch).toBeGreaterThan(5)
  })

  test('during a linearizable read does not hide what the next epoch has acknowledged', async () => {
    cluster = await LogCluster.open({ mode: 'basic' })
    for (let round = 1; round <= 10; round++) {
      const changed = change('n1', to(round % 2 === 0 ? 'basic' : 'multi'))
      for (let step = 0; step < 10; step++) {
        const sequence = round * 10 + step
        const proposed = await cluster.propose('n1', `${sequence}`)
        if (proposed.kind !== 'answered') throw new Error('not answered')
        const slot = await cluster.wait(cluster.node('n3').log.read())
        expect(slot).toBeGreaterThanOrEqual(proposed.slot)
      }
      await changed
    }
  })
})

describe('changing the members', () => {
  test('a wiped node learns with a new incarnation, and gets its vote back', async () => {
    cluster = await LogCluster.open()
    await cluster.proposeNumbers('n1', 1, 30)
    await cluster.wipe('n3')
    const changed = await change('n1', { kind: 'replace', node: 'n3' })
    expect(changed.voters.map(({ node }) => node)).toEqual(['n1', 'n2', 'n3'])
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
    await cluster.crash('n2')
    expect(await cluster.propose('n1', '31')).toMatchObject({ kind: 'answered' })
    await cluster.converge()
    expect(cluster.node('n3').list.length).toBe(31)
    expect(await change('n1', { kind: 'replace', node: 'n3' })).toMatchObject({ epoch: 2 })
  })

  test('a wiped node whose disk fails when it is asked to learn can be asked again', async () => {
    cluster = await LogCluster.open()
    await cluster.wipe('n3')
    const replace = (): Promise<Configuration> => cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'replace', node: 'n3' }))
    cluster.disks('n3').log.fail('unavailable')
    await expect(replace()).rejects.toMatchObject({ code: 'refused', message: expect.stringMatching(/disk is failing/) as string })
    cluster.disks('n3').log.repair()
    expect(await replace()).toMatchObject({ epoch: 2 })
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
  })

  test('a node that cannot load the consensus package is not added', async () => {
    cluster = await LogCluster.open()
    for (const node of ['n2', 'n3']) await change('n1', { kind: 'remove', node })
    cluster.withoutPackages.add('n4')
    await cluster.startEmpty('n4')
    const add: Change = { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' }
    const refusal = await cluster.wait(cluster.node('n1').log.reconfigure(add)).catch((error: unknown) => error)
    await cluster.scheduler.run(10_000)
    expect(cluster.node('n1').log.status()).toMatchObject({ state: 'serving', epoch: 3 })
    expect(refusal).toMatchObject({ code: 'refused', message: 'n4 says: no package paxos' })
    cluster.withoutPackages.clear()
    expect(await change('n1', add)).toMatchObject({ epoch: 4 })
  })

  test.each([0, 3])('a new node gets no vote before it has restarted, even if the log has only %i commands', async (commands) => {
    cluster = await LogCluster.open()
    await cluster.proposeNumbers('n1', 1, commands)
    await cluster.startEmpty('n4')
    const added = cluster.node('n1').log.reconfigure({ kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' })
    // The node has answered the request to join, and dies before it restarts.
    await cluster.scheduler.run(50)
    await cluster.crash('n4')
    await cluster.crash('n3')
    await cluster.scheduler.run(5000)
    expect(cluster.node('n1').log.status()).toMatchObject({ state: 'serving', epoch: 1 })
    await cluster.wait(cluster.start('n4'))
    expect(cluster.node('n4').log.status().why).toMatch(/as far as it knows.*being added.*wait/)
    expect(await cluster.wait(added)).toMatchObject({ epoch: 2 })
  })

  test('all three members are replaced by others, one after another', async () => {
    cluster = await LogCluster.open()
    let sequence = 0
    for (const [at, node] of ['n4', 'n5', 'n6'].entries()) {
      await cluster.startEmpty(node)
      const old = `n${at + 1}`
      const by = `n${at + 2}`
      await change(by, { kind: 'add', node, address: node, url: `http://${node}` })
      await cluster.propose(by, `${++sequence}`)
      await change(by, { kind: 'remove', node: old })
      await cluster.crash(old)
      await cluster.propose(by, `${++sequence}`)
    }
    expect(
      cluster
        .node('n5')
        .log.configuration()!
        .voters.map(({ node }) => node),
    ).toEqual(['n4', 'n5', 'n6'])
    await cluster.converge()
    for (const id of ['n4', 'n5', 'n6']) expect(cluster.node(id).list).toEqual(['1', '2', '3', '4', '5', '6'])
    // The founding members are no longer needed, even when the new members restart.
    for (const id of ['n4', 'n5', 'n6']) await cluster.crash(id)
    for (const id of ['n4', 'n5', 'n6']) await cluster.start(id)
    expect(await cluster.propose('n6', '7')).toMatchObject({ kind: 'answered' })
  })

  test.each(['n1', 'n3'])('adding a member again changes its address and does not duplicate it (asked at %s)', async (at) => {
    cluster = await LogCluster.open()
    const moved: Change = { kind: 'add', node: 'n3', address: 'n3', url: 'http://elsewhere' }
    const { epoch, voters } = await change(at, moved)
    expect({ epoch, moved: voters.map(({ node, url }) => `${node} ${url}`) }).toEqual({
      epoch: 2,
      moved: ['n1 undefined', 'n2 undefined', 'n3 http://elsewhere'],
    })
    expect(await change('n2', moved)).toMatchObject({ epoch: 2 })
  })

  test('a member that was added with a wrong address is still found at its real one', async () => {
    cluster = await LogCluster.open()
    const leader = cluster.node('n1').log.status().leader!
    const [one, other] = cluster.members.filter((id) => id !== leader)
    const stop = new AbortController()
    const moved = { kind: 'add', node: one!, address: 'nowhere', url: 'http://nowhere' } as const
    const changed = cluster.node(leader).log.reconfigure(moved, { signal: stop.signal })
    await cluster.scheduler.run(1500)
    stop.abort()
    await expect(cluster.wait(changed)).rejects.toMatchObject({ message: expect.stringMatching(/is its address right/) as string })
    await cluster.crash(other!)
    await cluster.until(() => cluster.node(one!).log.status().state === 'serving', 5000)
    expect(await cluster.propose(one!, 'on')).toMatchObject({ kind: 'answered' })
  })

  describe('while a new address is being tried', () => {
    const add = (node: string, address: string, signal?: AbortSignal): Promise<Configuration> => {
      const changed = cluster.node('n1').log.reconfigure({ kind: 'add', node, address, url: `http://${address}` }, signal && { signal })
      changed.catch(() => undefined)
      return changed
    }
    const addressOf = (id: string): string | undefined =>
      cluster
        .node('n1')
        .log.configuration()
        ?.voters.find(({ node }) => node === id)?.address
    const failToAdd = async (node: string, address: string): Promise<void> => {
      const stop = new AbortController()
      const changed = add(node, address, stop.signal)
      stop.abort()
      await expect(cluster.wait(changed)).rejects.toMatchObject({ code: 'unavailable' })
    }

    test.each([
      ['another epoch begins', () => change('n2', to('basic'))],
      ['a request for another node fails', () => failToAdd('n44', 'nowhere')],
      ['another request for the same address is abandoned', () => failToAdd('n3', 'moved')],
    ])('the moved member is found even if %s', async (_name, interfere) => {
      cluster = await LogCluster.open()
      await cluster.crash('n3')
      cluster.addresses.set('n3', 'moved')
      const changed = add('n3', 'moved')
      await interfere()
      await cluster.converge()
      await cluster.start('n3')
      await cluster.wait(changed)
      expect(addressOf('n3')).toBe('moved')
    })

    test.each([
      ['a request for another node fails', () => failToAdd('n44', 'elsewhere')],
      ['another request for the same address is abandoned', () => failToAdd('n3', 'nowhere')],
    ])('a wrong address is not recorded even if %s', async (_name, interfere) => {
      cluster = await LogCluster.open()
      const stop = new AbortController()
      const changed = add('n3', 'nowhere', stop.signal)
      await interfere()
      await cluster.scheduler.run(5000)
      stop.abort()
      await expect(cluster.wait(changed)).rejects.toMatchObject({ code: 'unavailable' })
      expect(addressOf('n3')).toBeUndefined()
    })

    test('a request with another address waits for its turn, so the node cannot answer the first request there', async () => {
      cluster = await LogCluster.open()
      const stop = new AbortController()
      const [mistyped, corrected] = [add('n3', 'nowhere', stop.signal), add('n3', 'n3')]
      await cluster.scheduler.run(5000)
      expect(addressOf('n3')).toBeUndefined()
      stop.abort()
      await expect(cluster.wait(mistyped)).rejects.toThrow('is its address right')
      // The mistyped command is repeated at once, but the corrected one has waited longer.
      void add('n3', 'nowhere')
      await cluster.wait(corrected)
      expect(addressOf('n3')).toBe('n3')
    })

    test('a request that times out while it waits for its turn names the other address', async () => {
      cluster = await LogCluster.open()
      void add('n3', 'nowhere')
      const stop = new AbortController()
      const waiting = add('n3', 'n3', stop.signal)
      stop.abort()
      await expect(cluster.wait(waiting)).rejects.toMatchObject({
        code: 'unavailable',
        message: 'another request is trying to reach n3 at nowhere: stop it if that address is wrong',
      })
    })

    test.each([
      ['a new node', 'n44', 'n4'],
      ['a new node', 'n44', 'n3'],
      ['a member', 'n2', 'n4'],
    ])('%s that does not answer (%s) does not hold up a request for %s', async (_name, silent, node) => {
      cluster = await LogCluster.open()
      await cluster.startEmpty('n4')
      void add(silent, 'nowhere')
      await cluster.wait(add(node, node))
      expect(addressOf(node)).toBe(node)
    })

    // The NATS transport allows only one node at an address.
    test.each<[string, readonly (readonly [node: string, address: string])[]]>([
      ['a member is given the address of another', [['n3', 'n2']]],
      ['a new node is given the address of a member', [['n4', 'n2']]],
      [
        'the wrong address of the second member is corrected',
        [
          ['n3', 'n2'],
          ['n3', 'n3'],
        ],
      ],
      [
        'two members are given the addresses of each other',
        [
          ['n3', 'n2'],
          ['n2', 'n3'],
        ],
      ],
    ])('the address of a member stays reserved for it if %s', async (_name, later) => {
      cluster = await LogCluster.open()
      const { transport } = cluster.node('n1')
      const connect = transport.connect.bind(transport)
      const tried = new Map(cluster.members.map((node) => [node, node]))
      const stolen: string[] = []
      transport.connect = (peer, addresses) => {
        if ([...tried].some(([other, address]) => other !== peer && addresses.includes(address)))
          throw new TransportError('invalid_options', 'the address is taken')
        stolen.push(...addresses.filter((address) => address !== peer && cluster.members.includes(address)))
        tried.set(peer, addresses[0]!)
        connect(peer, addresses)
      }
      const requests = [['n2', 'nowhere'] as const, ...later].map(([node, address]) => {
        const stop = new AbortController()
        void add(node, address, stop.signal)
        return stop
      })
      for (const stop of requests) {
        await cluster.scheduler.run(1500)
        stop.abort()
      }
      await cluster.scheduler.run(5000)
      expect(stolen).toEqual([])
      expect(Object.fromEntries(tried)).toEqual({ n1: 'n1', n2: 'n2', n3: 'n3' })
    })

    test('the address in the config is used again after a request that changes nothing', async () => {
      cluster = await LogCluster.open()
      await cluster.wait(add('n3', 'n3'))
      await cluster.converge()
      await cluster.crash('n1')
      cluster.addresses.set('n3', 'moved')
      await cluster.wait(cluster.start('n1'))
      await cluster.scheduler.run(5000)
      using connect = vi.spyOn(cluster.node('n1').transport, 'connect')
      await cluster.wait(add('n3', 'n3'))
      expect(connect.mock.calls.findLast(([peer]) => peer === 'n3')).toEqual(['n3', ['moved', 'n3']])
    })

    test('the known addresses are used again if the request fails after the node has answered', async () => {
      cluster = await LogCluster.open()
      await cluster.crash('n3')
      cluster.addresses.set('n3', 'moved')
      await cluster.start('n3')
      // The epoch cannot be sealed, because n1 cannot write.
      cluster.writeMs.set('n1', 20_000)
      using connect = vi.spyOn(cluster.node('n1').transport, 'connect')
      const stop = new AbortController()
      const changed = add('n3', 'moved', stop.signal)
      await cluster.crash('n2')
      await cluster.scheduler.run(500)
      stop.abort()
      await expect(cluster.wait(changed)).rejects.toMatchObject({ code: 'unavailable' })
      expect(connect.mock.calls.findLast(([peer]) => peer === 'n3')).toEqual(['n3', ['n3']])
    })

    /** Whether a frame from n1 reaches the node. */
    const isReached = async (node: string): Promise<boolean> => {
      const { transport } = cluster.node('n1')
      await cluster.scheduler.run(100)
      const before = transport.counters()['droppedUnreachable']!
      transport.send(node, new Uint8Array(1))
      await cluster.scheduler.run(100)
      return transport.counters()['droppedUnreachable'] === before
    }
    /** Adds and removes n4, which is not in the config of n1. */
    const addAndRemove = async (): Promise<void> => {
      await cluster.startEmpty('n4')
      await cluster.wait(add('n4', 'n4'))
      await change('n1', { kind: 'remove', node: 'n4' })
    }
    /** Lets n4 answer a request to join. The request then fails, because it is cancelled before n4 has caught up. */
    const beginToAdd = async (): Promise<void> => {
      await cluster.startEmpty('n4')
      await cluster.proposeNumbers('n1', 1, 100)
      const stop = new AbortController()
      const changed = add('n4', 'n4', stop.signal)
      await cluster.until(() => cluster.node('n4').log.configuration() !== undefined)
      stop.abort()
      await expect(cluster.wait(changed)).rejects.toMatchObject({ code: 'unavailable' })
    }

    test.each([
      ['a removed node that is in the config', 'n3', () => change('n1', { kind: 'remove', node: 'n3' })],
      ['a removed node that is only in the log', 'n4', addAndRemove],
      ['a learner that is in neither the config nor the log', 'n4', beginToAdd],
    ])('%s is reached again after a wrong address was tried', async (_name, node, prepare) => {
      cluster = await LogCluster.open()
      await prepare()
      expect(await isReached(node)).toBe(true)
      await failToAdd(node, 'nowhere')
      expect(await isReached(node)).toBe(true)
    })

    test('a learner continues to catch up if the request ends while the learner is loading the protocol', async () => {
      cluster = await LogCluster.open()
      await cluster.startEmpty('n4')
      cluster.loadMs.set('n4', 200)
      const stop = new AbortController()
      const changed = add('n4', 'n4', stop.signal)
      await cluster.scheduler.run(100)
      stop.abort()
      await expect(cluster.wait(changed)).rejects.toMatchObject({ code: 'unavailable' })
      await cluster.proposeNumbers('n1', 1, 20)
      await cluster.until(() => cluster.node('n4').list.length === 20)
    })

    test('a removed founding member that is not in the config is disconnected after a wrong address was tried', async () => {
      cluster = await LogCluster.open()
      await cluster.crash('n3')
      await cluster.crash('n1')
      await cluster.wait(cluster.start('n1', ['n1', 'n2']))
      await change('n1', { kind: 'remove', node: 'n3' })
      await failToAdd('n3', 'nowhere')
      expect(() => cluster.node('n1').transport.send('n3', new Uint8Array(1))).toThrow('has no address here')
    })

    test('the address of a removed node stays reserved for it', async () => {
      cluster = await LogCluster.open()
      await addAndRemove()
      void add('n4', 'nowhere')
      const stop = new AbortController()
      const waiting = add('n5', 'n4', stop.signal)
      stop.abort()
      await expect(cluster.wait(waiting)).rejects.toThrow('another request is trying to reach n4 at nowhere')
    })
  })

  test('a node that never answered is no longer a peer after the last request to add it has ended', async () => {
    cluster = await LogCluster.open()
    const send = (): void => cluster.node('n1').transport.send('n44', new Uint8Array(1))
    const mistyped: Change = { kind: 'add', node: 'n44', address: 'n4', url: 'http://n4' }
    const requests = [new AbortController(), new AbortController()].map((stop) => ({
      stop,
      changed: cluster.node('n1').log.reconfigure(mistyped, { signal: stop.signal }),
    }))
    for (const { stop, changed } of requests) {
      await cluster.scheduler.run(1500)
      expect(send).not.toThrow()
      stop.abort()
      await expect(cluster.wait(changed)).rejects.toMatchObject({
        code: 'unavailable',
        message: expect.stringMatching(/its log says why/) as string,
      })
    }
    expect(send).toThrow(/has no address here/)
    await cluster.scheduler.run(10_000)
    expect(cluster.warnings).toEqual([])
  })

  test('a member does not record an invalid address for itself', async () => {
    cluster = await LogCluster.open()
    await cluster.startEmpty('n4')
    await change('n1', { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' })
    await cluster.until(() => cluster.node('n4').log.status().state === 'serving')
    cluster.invalidAddresses.add('no port')
    const moved = cluster.node('n4').log.reconfigure({ kind: 'add', node: 'n4', address: 'no port', url: 'http://n4' })
    const refusal = await cluster.wait(moved).catch((error: unknown) => error)
    expect(cluster.members.flatMap((id) => cluster.node(id).failures)).toEqual([])
    expect(refusal).toMatchObject({ code: 'invalid_options' })
    expect(cluster.node('n4').log.configuration()).toMatchObject({ epoch: 2 })
  })

  test('a member does not record an address for itself at which it does not listen', async () => {
    cluster = await LogCluster.open()
    await cluster.startEmpty('n4')
    await change('n1', { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' })
    for (const node of ['n2', 'n3']) await change('n1', { kind: 'remove', node })
    await cluster.converge()
    const moved = cluster.node('n4').log.reconfigure({ kind: 'add', node: 'n4', address: 'nowhere', url: 'http://n4' })
    const refusal = await cluster.wait(moved).catch((error: unknown) => error)
    await cluster.scheduler.run(10_000)
    expect(cluster.node('n1').log.status()).toMatchObject({ state: 'serving', epoch: 4 })
    expect(refusal).toMatchObject({ code: 'refused', message: expect.stringMatching(/send the request to another member/) as string })
  })

  test('an address in the log that the transport refuses stops no node', async () => {
    cluster = await LogCluster.open()
    await cluster.startEmpty('n4')
    await change('n1', { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' })
    await cluster.converge()
    await cluster.crash('n4')
    // n4's address becomes invalid, as it would if the cluster moved to a transport with a different address format.
    cluster.invalidAddresses.add('n4')
    await cluster.crash('n3')
    await cluster.wait(cluster.start('n3', ['n1', 'n2', 'n3']))
    expect(await change('n1', to('basic'))).toMatchObject({ epoch: 3 })
    expect(await change('n3', { kind: 'remove', node: 'n4' })).toMatchObject({ epoch: 4 })
    expect(cluster.warnings).toContain('n3 cannot connect to n4: the address of n4 is invalid. Correct the peers in the config of n3')
  })

  test('a node that is removed while it prepares a change gives up on that change', async () => {
    cluster = await LogCluster.open()
    cluster.loadMs.set('n3', 500)
    const changed = cluster.node('n3').log.reconfigure({ kind: 'remove', node: 'n2' })
    changed.catch(() => undefined)
    await change('n1', { kind: 'remove', node: 'n3' })
    await expect(cluster.wait(changed)).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringMatching(/n3 was removed/) as string,
    })
  })

  test('a node that is removed while it handles a request to add itself does not ask itself to join', async () => {
    cluster = await LogCluster.open()
    cluster.loadMs.set('n3', 500)
    const added = cluster.node('n3').log.reconfigure({ kind: 'add', node: 'n3', address: 'n3', url: 'http://n3' })
    added.catch(() => undefined)
    await change('n1', { kind: 'remove', node: 'n3' })
    await expect(cluster.wait(added)).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringMatching(/n3 was removed/) as string,
    })
  })

  test('a removed node does not count towards a quorum, and reports that it was removed', async () => {
    cluster = await LogCluster.open()
    await change('n1', { kind: 'remove', node: 'n3' })
    await cluster.until(() => cluster.node('n3').log.status().state === 'unavailable')
    expect(cluster.node('n3').log.status()).toMatchObject({ role: 'learner', why: expect.stringMatching(/not a member/) as string })
    await cluster.crash('n2')
    const lost = cluster.node('n1').log.propose(command('alone'), { signal: AbortSignal.timeout(1) })
    await cluster.scheduler.run(10_000)
    expect(cluster.node('n1').log.status().state).toBe('unavailable')
    expect(cluster.node('n1').list).toEqual([])
    await cluster.start('n2')
    await lost
  })

  test.each(['crash', 'wipe'] as const)('a member is not removed if the others would have no quorum: %s', async (fault) => {
    cluster = await LogCluster.open()
    await cluster[fault]('n3')
    await cluster.propose('n1', 'before')
    const refusal = await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'remove', node: 'n2' })).catch((error: unknown) => error)
    expect(cluster.node('n1').log.configuration()).toMatchObject({ epoch: 1 })
    expect(refusal).toMatchObject({ code: 'unavailable', message: expect.stringMatching(/no quorum.*n3/) as string })
    expect(await cluster.propose('n1', 'after')).toMatchObject({ kind: 'answered' })
    expect(await change('n1', { kind: 'remove', node: 'n3' })).toMatchObject({ epoch: 2 })
  })

  test('a removal needs a majority of the remaining members, even if the protocol could continue without one', async () => {
    cluster = await LogCluster.openFive()
    await change('n1', { kind: 'switch', protocol: 'external', protocolOptions: 'multi', acceptDurability: 'external' })
    await cluster.converge()
    await cluster.crash('n4')
    await cluster.crash('n5')
    const removal = cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'remove', node: 'n2' }))
    await expect(removal).rejects.toThrow(/no quorum.*n4, n5.*force n1 --without n2 n3 n4 n5$/)
    expect(cluster.node('n1').log.status().epoch).toBe(4)
  })

  test('with external durability, a node gets its vote back only if it can run the protocol', async () => {
    cluster = await LogCluster.open()
    await change('n1', { kind: 'switch', protocol: 'external', protocolOptions: 'multi', acceptDurability: 'external' })
    await cluster.converge()
    await cluster.crash('n3')
    cluster.disks('n3').log.setBack(cluster.disks('n3').log.copy(), 'a copy was restored')
    cluster.withoutPackages.add('n3')
    await cluster.wait(cluster.start('n3'))
    await cluster.scheduler.run(20_000)
    expect(cluster.node('n1').log.status().epoch).toBe(2)
    expect(cluster.warnings).toEqual(['n3 cannot get its vote back: n3 says: no package external'])
    cluster.withoutPackages.clear()
    await cluster.until(() => cluster.node('n3').log.status().state === 'serving')
  })

  test('a node warns once for each member that refuses to give its vote back', async () => {
    cluster = await LogCluster.open()
    await cluster.crash('n3')
    cluster.disks('n3').log.setBack(cluster.disks('n3').log.copy(), 'a copy was restored')
    for (const id of ['n1', 'n2']) cluster.withoutPackages.add(id)
    await cluster.wait(cluster.start('n3'))
    await cluster.scheduler.run(20_000)
    expect(cluster.warnings).toHaveLength(2)
  })

  test('a removal does not wait for a member that is down if the others are a quorum', async () => {
    cluster = await LogCluster.openFive()
    await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
    const leader = cluster.node('n1').log.status().leader!
    const [down, removed] = cluster.members.filter((id) => id !== leader)
    await cluster.crash(down!)
    expect(await cluster.wait(cluster.node(leader).log.reconfigure({ kind: 'remove', node: removed! }), 900)).toMatchObject({ epoch: 4 })
  })

  test('the last member cannot be removed, and a non-member cannot be replaced', async () => {
    cluster = await LogCluster.open()
    await expect(cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'replace', node: 'n9' }))).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringContaining('n9 is not a member') as string,
    })
    await change('n1', { kind: 'remove', node: 'n3' })
    await change('n1', { kind: 'remove', node: 'n2' })
    await expect(cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'remove', node: 'n1' }))).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringContaining('n1 is the only member') as string,
    })
  })

  test('a removal can be repeated, but a misspelt name is refused', async () => {
    cluster = await LogCluster.open()
    const remove = (node: string) => cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'remove', node }))
    const force = (...without: string[]) => cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without }))
    await change('n1', { kind: 'remove', node: 'n3' })
    expect([await remove('n3'), await force('n3')]).toMatchObject([{ epoch: 2 }, { epoch: 2 }])
    const refusal = { code: 'refused', message: expect.stringContaining('n22 has never been a member') as string }
    await expect(remove('n22')).rejects.toMatchObject(refusal)
    await expect(force('n3', 'n22')).rejects.toMatchObject(refusal)
  })

  test('a forced end is refused if the cluster has a quorum, unless the requested result is in place', async () => {
    cluster = await LogCluster.open()
    const force = (wanted: Omit<Extract<Change, { kind: 'force' }>, 'kind'>) =>
      cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', ...wanted }))
    const notForced = (why: string) => ({ code: 'refused', message: expect.stringContaining(`nothing was forced, and ${why}`) as string })
    await expect(force({ without: ['n2', 'n3'] })).rejects.toMatchObject(notForced('n2 is still a member'))
    await expect(force({ to: { protocol: 'trio' } })).rejects.toMatchObject(notForced('it still runs paxos multi'))
    await expect(force({ to: { protocol: 'paxos', protocolOptions: 'basic' } })).rejects.toMatchObject(notForced('it still runs'))
    expect(await force({ to: { protocol: 'paxos' } })).toMatchObject({ epoch: 1 })

    await cluster.wipe('n2')
    await cluster.wipe('n3')
    await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
    // n1 has never heard of n4, but it may have missed the addition of n4. The request can be repeated.
    const lost = { without: ['n2', 'n3', 'n4'] }
    expect([await force(lost), await force(lost)]).toMatchObject([{ epoch: 2 }, { epoch: 2 }])
    await expect(force({ without: ['n11'] })).rejects.toMatchObject(notForced('n11 has never been a member'))
  })

  test('after a majority loses its stores, a forced end lets the remaining node continue and the others rejoin', async () => {
    cluster = await LogCluster.open()
    await cluster.proposeNumbers('n1', 1, 5)
    await cluster.converge()
    const force = (at: string, without?: readonly string[]): Promise<Configuration> =>
      cluster.wait(cluster.node(at).log.reconfigure({ kind: 'force', ...(without && { without }) }))
    expect(await force('n1')).toMatchObject({ epoch: 1 })
    await cluster.wipe('n2')
    await cluster.wipe('n3')
    await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
    await expect(force('n1')).rejects.toMatchObject({ code: 'refused', message: expect.stringMatching(/n2 does not answer/) as string })
    await expect(force('n1', ['n2'])).rejects.toThrow('add n3 to --without')
    const hasNoLog = { code: 'refused', message: expect.stringContaining('a member that still has its store') as string }
    await expect(force('n2', ['n1', 'n3'])).rejects.toMatchObject(hasNoLog)
    expect(await force('n1', ['n2', 'n3'])).toMatchObject({ epoch: 2, voters: [{ node: 'n1' }] })
    expect(await cluster.propose('n1', '6')).toMatchObject({ kind: 'answered', output: 6 })
    for (const node of ['n2', 'n3']) await change('n1', { kind: 'add', node, address: node, url: `http://${node}` })
    await cluster.crash('n1')
    expect(await cluster.propose('n2', '7')).toMatchObject({ kind: 'answered', output: 7 })
  })

  test('an end forced with the current protocol keeps its options', async () => {
    cluster = await LogCluster.open()
    await cluster.wipe('n2')
    await cluster.wipe('n3')
    await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
    const forced = cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3'], to: { protocol: 'paxos' } })
    expect(await cluster.wait(forced)).toMatchObject({ epoch: 2, protocol: 'paxos', protocolOptions: 'multi' })
  })

  test('a forced end is refused while a member that it does not exclude is unreachable', async () => {
    cluster = await LogCluster.open()
    await cluster.crash('n3')
    await cluster.propose('n1', 'late')
    await cluster.converge()
    await cluster.crash('n2')
    await cluster.start('n3')
    // n1 and n3 would be a quorum, so n1 crashes too. That leaves only n3, which lacks an entry.
    await cluster.crash('n1')
    await cluster.until(() => cluster.node('n3').log.status().state === 'unavailable')
    await expect(cluster.wait(cluster.node('n3').log.reconfigure({ kind: 'force' }))).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringMatching(/n[12] does not answer/) as string,
    })
    expect(cluster.node('n3').log.configuration()).toMatchObject({ epoch: 1 })
  })
})

test('a state machine learns that a peer was removed, and that it was added again', async () => {
  cluster = await LogCluster.open()
  const peers = cluster.node('n1').machine.peers!
  const removed = (): readonly string[] => peers.nodes().filter((node) => peers.isRemoved(node))
  await cluster.change('n1', { kind: 'remove', node: 'n3' })
  expect(removed()).toEqual(['n3'])
  await cluster.change('n1', { kind: 'add', node: 'n3', address: 'n3', url: 'http://n3' })
  expect(removed()).toEqual([])
})

test('a member whose check of the new protocol hangs delays a switch, but does not prevent it', async () => {
  cluster = await LogCluster.open()
  cluster.loadMs.set('n3', 1e9)
  const begunAt = cluster.scheduler.now()
  // Only the check hangs. After the switch, n3 can load the package.
  cluster.node('n1').log.onStatus(() => cluster.node('n1').log.status().epoch === 2 && cluster.loadMs.delete('n3'))
  expect(await cluster.change('n1', to('basic'))).toMatchObject({ protocolOptions: 'basic' })
  expect(cluster.scheduler.now() - begunAt).toBeLessThan(60_000)
})
