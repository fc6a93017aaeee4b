import { connect, type NatsConnection } from '@nats-io/transport-node'
import { startNats, type NatsServer } from '@synod/local-servers'
import type { Transport } from '@synod/transport'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { encodeAnswer, encodeBye, encodeFrames, encodeHello } from '../src/message.ts'
import { addressesAt, counted, echoed, Nodes, subjectOf } from './nodes.ts'

let server: NatsServer
let stranger: NatsConnection
let nodes: Nodes
let n1: Transport
let n2: Transport
let warned: string[]
let subject: string

beforeAll(async () => {
  server = await startNats()
  stranger = await connect({ servers: server.url })
}, 180_000)
afterAll(async () => {
  await stranger?.close()
  await server?.stop()
})
beforeEach(async () => {
  warned = []
  nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
  subject = subjectOf(nodes.addresses, 'n2')
  n1 = await nodes.open('n1')
  n2 = await nodes.openEcho('n2', { warn: (message) => warned.push(message) })
  await echoed(n1, 'n2')
  // `echoed` may have sent further frames. They have all arrived once this last frame is back.
  await new Promise<void>((resolve) => {
    n1.onFrame((_, frame) => frame.length === 1 && resolve())
    n1.send('n2', Uint8Array.of(0))
  })
})
afterEach(() => nodes.close())

const head = { from: 'n1', to: 'n2', instance: 1, connection: 1 }

describe('a stranger that publishes on the subject of a node', () => {
  test('20,000 invalid messages are counted and reported once, and the link continues', async () => {
    const noise = new Uint8Array(100)
    for (let number = 0; number < 20_000; number++) {
      crypto.getRandomValues(noise)
      stranger.publish(subject, noise.subarray(0, number % 100))
    }
    await counted(n2, { messagesMalformed: 20_000 })
    await echoed(n1, 'n2')
    expect(warned).toEqual([expect.stringMatching(/n2 got a message on .* that is not from a node .*: another program publishes there/)])
    expect(n2.counters()).toMatchObject({ linksClosed: 0, connectionsClosed: 0 })
  })

  test('a message of another version is counted and reported', async () => {
    const other = encodeBye(head).slice()
    other[4] = 9
    stranger.publish(subject, other)
    await counted(n2, { messagesOfOtherVersion: 1 })
    expect(warned).toEqual([expect.stringMatching(/a different version/)])
  })

  test('frames for another node, or from a node that is not a peer, are not delivered', async () => {
    const heard: string[] = []
    n2.onFrame((from) => heard.push(from))
    stranger.publish(subject, encodeFrames({ ...head, to: 'n7' }, [Uint8Array.of(1)]))
    stranger.publish(subject, encodeFrames({ ...head, from: 'n7' }, [Uint8Array.of(1)]))
    stranger.publish(subject, encodeFrames({ ...head, from: 'n2' }, [Uint8Array.of(1)]))
    await counted(n2, { messagesMisaddressed: 1, messagesFromStrangers: 2 })
    expect(heard).toEqual([])
    expect(warned).toHaveLength(2)
  })

  test('a flood of greetings from strangers gets at most sixteen answers between two ticks', async () => {
    let answers = 0
    const inbox = `${subject}-answers`
    const listening = stranger.subscribe(inbox, {
      callback: () => {
        answers++
      },
    })
    const ticks = performance.now()
    for (let number = 0; number < 5000; number++) stranger.publish(subject, encodeHello({ ...head, from: 'n7' }, inbox))
    await counted(n2, { messagesFromStrangers: 5000 })
    await stranger.flush()
    expect(answers).toBeGreaterThan(0)
    expect(answers).toBeLessThanOrEqual(16 * (2 + Math.ceil((performance.now() - ticks) / 1000)))
    listening.unsubscribe()
    await echoed(n1, 'n2')
  })

  test('a forged refusal does not hide the warning about a real refusal with another reason', async () => {
    stranger.publish(subject, encodeAnswer({ ...head, from: 'n7' }, 'wrongAddress', 'n1'))
    await counted(n2, { linksMisdirected: 1 })
    n1.disconnect('n2')
    await counted(n2, { linksMisdirected: 2 })
    expect(warned).toEqual([expect.stringMatching(/n7 answered instead/), expect.stringMatching(/n1 does not know n2/)])
  })

  test('a forged goodbye or answer in the name of a connected peer does no lasting harm', async () => {
    for (let instance = 0; instance < 100; instance++) {
      stranger.publish(subject, encodeAnswer({ ...head, from: 'n7' }, 'notAPeer', 'n1'))
      stranger.publish(subject, encodeAnswer({ ...head, instance }, 'welcome', 'n2'))
      stranger.publish(subject, encodeBye({ ...head, instance }))
    }
    await counted(n2, { linksMisdirected: 100, linksClosed: 1 })
    // The frame comes back on the link from n2 to n1.
    await echoed(n1, 'n2')
  })
})

describe('a frame of an earlier connection', () => {
  test('is dropped if it arrives after a frame of a later connection from the same peer process', async () => {
    const heard: number[] = []
    n2.onFrame((_, frame) => heard.push(frame[0]!))
    const publish = (instance: number, connection: number, number: number): void =>
      stranger.publish(subject, encodeFrames({ ...head, instance, connection }, [Uint8Array.of(number)]))
    publish(10, 1, 1)
    publish(10, 2, 2)
    publish(10, 1, 3)
    publish(11, 1, 4)
    publish(10, 2, 5)
    publish(10, 3, 6)
    await expect.poll(() => heard).toEqual([1, 2, 4, 5, 6])
    expect(n2.counters()).toMatchObject({ droppedStale: 1 })
  })
})
