import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { connect as connectSocket, createServer, type AddressInfo, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import { jetstreamManager, type JetStreamManager } from '@nats-io/jetstream'
import { connect, headers } from '@nats-io/transport-node'
import { loglet } from '@synod/consensus-jetstream'
import { freePort, startNats } from '@synod/local-servers'
import type { LogletFactory } from '@synod/log'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { readStream } from '../src/jetstream-reading.ts'
import { JetstreamStream, streamName } from '../src/jetstream-stream.ts'
import { LogletNodes } from './loglet-nodes.ts'
import { RestartableNats } from './restartable-nats.ts'

let nats: RestartableNats
let nodes: LogletNodes

afterEach(async () => {
  await nodes?.close()
  vi.unstubAllEnvs()
})

/**
 * Gives each test of a suite three new servers. Servers that an earlier test has killed or stopped may need more than a
 * minute to recover.
 */
function useThreeServers(): void {
  beforeEach(async () => void (nats = await RestartableNats.start(3)), 180_000)
  afterEach(() => nats?.stop())
}

/** Returns a loglet factory for these servers. The package reads NATS_URL when the loglet is created. */
function logletAt({ servers }: RestartableNats, options: object = {}): LogletFactory {
  vi.stubEnv('NATS_URL', servers.map((server) => `nats://${server}`).join())
  return loglet(options)
}

async function open(options: Readonly<Record<string, unknown>> = {}): Promise<LogletNodes> {
  nodes = new LogletNodes(logletAt(nats, options))
  await nodes.start()
  await nodes.available()
  return nodes
}

function numbers(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${at}`)
}

describe('three NATS servers', () => {
  useThreeServers()

  test('all nodes deliver the same order, and a barrier covers everything decided before it', async () => {
    await open()
    const tries = await Promise.all(numbers(300).map((text, at) => nodes.decide(`n${(at % 3) + 1}`, text)))
    expect(await nodes.node('n3').loglet.barrier()).toBeGreaterThanOrEqual(300)
    await nodes.agree(numbers(300))
    const { delivered } = nodes.node('n1')
    expect(delivered.map(({ index }) => index)).toEqual(delivered.map((_, at) => at + 1))
    // On a busy machine, a server may answer too late. The entry is then offered again, and may be decided twice.
    expect(delivered.length).toBeLessThanOrEqual(tries.reduce((sum, count) => sum + count))
  })

  test('a barrier with durability external adds a message to the stream', async () => {
    await open({ durability: 'external' })
    for (const text of numbers(10)) {
      await nodes.decide('n1', text)
      expect(await nodes.node('n2').loglet.barrier()).toBe(Number(text) + 1)
    }
    await nodes.agree(numbers(10))
  })

  test('large entries of several nodes are decided although their parts interleave', async () => {
    await open()
    const large = nodes.members.map((_, at) => new Uint8Array(12 * 1024 * 1024 - at).fill(at + 1))
    await Promise.all(large.map((entry, at) => nodes.decide(`n${at + 1}`, entry)))
    await nodes.decide('n1', 'small')
    await vi.waitFor(
      () => expect([...nodes.nodes.values()].map(({ delivered }) => delivered.at(-1)?.entry.length)).toEqual([5, 5, 5]),
      20_000,
    )
    for (const { delivered } of nodes.nodes.values())
      for (const entry of large) expect(delivered.some((one) => Buffer.from(one.entry).equals(entry))).toBe(true)
  })

  test('the cluster continues while a node is down, and the node catches up when it is back', async () => {
    await open()
    await nodes.decide('n1', '0')
    await nodes.crash('n3')
    for (const text of numbers(100).slice(1)) await nodes.decide('n2', text)
    await nodes.start('n3')
    await nodes.agree(numbers(100))
    for (const id of nodes.members) await nodes.crash(id)
    await nodes.start()
    await nodes.decide('n3', '100')
    await nodes.agree(numbers(101))
  })

  test('every node can append while each server is killed and restarted', async () => {
    await open()
    const texts: string[] = []
    let isOver = false
    const append = async (id: string): Promise<void> => {
      for (let at = 0; !isOver; at++) {
        texts.push(`${id} ${at}`)
        await nodes.decide(id, `${id} ${at}`)
      }
    }
    const appending = Promise.all(nodes.members.map(append))
    for (let at = 0; at < nats.size; at++) {
      await nats.kill(at)
      await progress()
      await nats.startOne(at)
      await nats.healthy()
      await progress()
    }
    isOver = true
    await appending
    await nodes.agree(texts)
  }, 180_000)

  test('the nodes notice a stopped server and switch to another', async () => {
    await open()
    // n1 is connected to the first server.
    nats.signal(0, 'SIGSTOP')
    const stoppedAt = performance.now()
    await vi.waitFor(() => expect(nodes.node('n1').loglet.status().available).toBe(false), { timeout: 10_000, interval: 10 })
    // This should take about three seconds. A busy test machine gets more time.
    expect(performance.now() - stoppedAt).toBeLessThan(5000)
    await nodes.decide('n1', 'again')
    nats.signal(0, 'SIGCONT')
    await nodes.agree(['again'])
  })

  /** Waits until every node has received more entries. */
  async function progress(): Promise<void> {
    const counts = new Map([...nodes.nodes].map(([id, { delivered }]) => [id, delivered.length]))
    const check = (): void => {
      for (const [id, { delivered }] of nodes.nodes) expect(delivered.length).toBeGreaterThan(counts.get(id)! + 20)
    }
    await vi.waitFor(check, { timeout: 60_000, interval: 20 })
  }
})

describe('the stream', () => {
  useThreeServers()

  test('is created by all nodes at once, keeps everything, and forbids deletion', async () => {
    const factories = numbers(3).map(() => logletAt(nats))
    const { configuration } = new LogletNodes(factories[0]!)
    await Promise.all(factories.map((factory) => factory.prepare!(configuration)))
    await factories[0]!.prepare!(configuration)
    const { manager, close } = await connected()
    const name = streamName(configuration)
    expect((await manager.streams.info(name)).config).toMatchObject({
      num_replicas: 3,
      storage: 'file',
      max_age: 0,
      max_msgs: -1,
      max_bytes: -1,
    })
    expect((await manager.streams.info(name)).state.last_seq).toBe(0)
    await expect(manager.streams.purge(name)).rejects.toThrow(/purge/)
    await expect(manager.streams.deleteMessage(name, 1)).rejects.toThrow(/delete/)
    await close()
  })

  test('is created as soon as the servers have elected a leader', async () => {
    for (let at = 0; at < nats.size; at++) await nats.kill(at)
    for (let at = 0; at < nats.size; at++) await nats.startOne(at)
    const factory = logletAt(nats)
    await factory.prepare!(new LogletNodes(factory).configuration)
  }, 60_000)

  test('is deleted and created again while it is in use: every node reports that the epoch is broken', async () => {
    await open()
    await nodes.decide('n1', 'a')
    await nodes.agree(['a'])
    const { manager, close } = await connected()
    const name = streamName(nodes.configuration)
    const { config } = await manager.streams.info(name)
    await manager.streams.delete(name)
    await manager.streams.add(config)
    await close()
    const statuses = (): unknown => nodes.members.map((id) => nodes.node(id).loglet.status().why)
    await vi.waitFor(() => expect(statuses()).toEqual(nodes.members.map((id) => expect.stringMatching(`epoch 1 is broken at ${id}`))), {
      timeout: 25_000,
    })
    await nodes.agree(['a'])
  })

  test('is not used if its limits have been changed', async () => {
    await open()
    const { manager, close } = await connected()
    const name = streamName(nodes.configuration)
    await manager.streams.update(name, { max_msgs: 1000 })
    const why = `the stream ${name} may lose messages: correct the setting max_msgs`
    await vi.waitFor(() => expect(nodes.node('n1').loglet.status()).toMatchObject({ available: false, why }), { timeout: 10_000 })
    await manager.streams.update(name, { max_msgs: -1 })
    await close()
    await nodes.available()
  })
})

describe('a NATS server that is not authoritative for the stream', () => {
  useThreeServers()
  beforeEach(async () => {
    await open()
    await nodes.decide('n1', 'a')
    await nodes.agree(['a'])
  }, 180_000)

  test('a replica that is behind does not break the epoch while the stream has no leader', async () => {
    const behind = (await followers())[0]!
    const others = [0, 1, 2].filter((at) => at !== behind)
    await nats.kill(behind)
    await nodes.decide('n3', 'b')
    await nodes.agree(['a', 'b'])
    for (const at of others) nats.signal(at, 'SIGSTOP')
    const reasons = [...nodes.nodes.values()].map(({ loglet: one }) => {
      const seen = new Set<string | undefined>()
      one.onStatus(() => seen.add(one.status().why))
      return seen
    })
    // The only server that answers has missed the second entry. After ten seconds, it reports the length of its own
    // copy of the stream.
    await nats.startOne(behind)
    for (const seen of reasons) await expect.poll(() => [...seen].join(), { timeout: 60_000 }).toMatch(/has no leader/)
    for (const at of others) nats.signal(at, 'SIGCONT')
    await nodes.decide('n1', 'c')
    await nodes.agree(['a', 'b', 'c'])
  }, 180_000)

  test('a replica that is cut off and cannot open its copy does not break the epoch, and the node switches servers', async () => {
    const damaged = (await followers())[0]!
    const name = streamName(nodes.configuration)
    await nats.kill(damaged)
    nats.damage(damaged, name)
    await nats.startOne(damaged, { isCutOff: true })
    await using connection = await connect({ servers: [nats.servers[damaged]!] })
    const manager = await jetstreamManager(connection, { checkAPI: false, timeout: 1000 })
    await expect.poll(() => manager.streams.info(name).catch(String), { timeout: 60_000 }).toMatch(/stream not found/)
    await expect(new JetstreamStream(connection, name, 3, 1000).newest(1)).rejects.toMatchObject({ code: 'unavailable' })
    // After a restart, `members[i]` first connects to `servers[i]`.
    const id = nodes.members[damaged]!
    await nodes.crash(id)
    await nodes.start(id)
    await nodes.decide(id, 'b')
    await nodes.agree(['a', 'b'])
  }, 180_000)

  test('a leader that has lost its majority is not trusted if it reports too few messages', async () => {
    const name = streamName(nodes.configuration)
    const others = await followers()
    await using connection = await connect({ servers: nats.servers.filter((_, at) => !others.includes(at)) })
    const stream = new JetstreamStream(connection, name, 3, 1000)
    await expect.poll(() => stream.newest(1000).catch(String), { timeout: 60_000 }).toBeTypeOf('number')
    for (const at of others) nats.signal(at, 'SIGSTOP')
    // After four seconds, the others could have elected a new leader. The old leader still acts as the leader for at
    // least ten seconds.
    await sleep(4000)
    await expect(stream.newest(1000)).rejects.toMatchObject({ code: 'unavailable' })
  }, 180_000)

  /** Returns the numbers of the servers that do not lead the stream, counted from 0. */
  async function followers(): Promise<number[]> {
    const { manager, close } = await connected()
    const { cluster } = await manager.streams.info(streamName(nodes.configuration))
    await close()
    return nats.names.flatMap((name, at) => (name === cluster?.leader ? [] : [at]))
  }
})

describe('one NATS server', () => {
  let one: RestartableNats
  beforeAll(async () => void (one = await RestartableNats.start(1)), 180_000)
  afterAll(() => one?.stop())

  test('stores one replica on request, and says that it cannot store three', async () => {
    nodes = new LogletNodes(logletAt(one, { replicas: 1 }))
    await expect(logletAt(one).prepare!(nodes.configuration)).rejects.toThrow(/it needs 3 NATS servers in one cluster/)
    await nodes.start()
    await nodes.available()
    await nodes.decide('n1', 'a')
    await one.kill(0)
    await vi.waitFor(() => expect(nodes.node('n1').loglet.status().available).toBe(false), 10_000)
    expect(await nodes.node('n1').loglet.offer(new Uint8Array(1))).toBe('refused')
    await one.startOne(0)
    await nodes.decide('n2', 'b')
    await nodes.agree(['a', 'b'])
  })

  test('that has had no leader for a while can still have a short outage without failing the creation of the stream', async () => {
    const [port, routePort] = [await freePort(), await freePort()]
    const cluster = { name: 'synod', port: routePort, routes: [`nats://127.0.0.1:${routePort}`] }
    await using leaderless = await startNats({ port, jetstream: true, cluster })
    vi.stubEnv('NATS_URL', leaderless.url)
    const factory = loglet({ replicas: 1 })
    const outcome = factory.prepare!(new LogletNodes(factory).configuration).then(() => 'created', String)
    await sleep(5500)
    await leaderless.kill()
    await using _working = await startNats({ port, jetstream: true })
    expect(await outcome).toBe('created')
  })

  test('that has no leader makes an aborted prepare reject with its last error', async () => {
    const [port, routePort] = [await freePort(), await freePort()]
    const cluster = { name: 'synod', port: routePort, routes: [`nats://127.0.0.1:${routePort}`] }
    await using leaderless = await startNats({ port, jetstream: true, cluster })
    vi.stubEnv('NATS_URL', leaderless.url)
    const factory = loglet({ replicas: 1 })
    const outcome = factory.prepare!(new LogletNodes(factory).configuration, AbortSignal.timeout(1000)).catch((error: unknown) => error)
    expect(await Promise.race([outcome, sleep(20_000, 'still trying', { ref: false })])).toMatchObject({ name: 'SequencerError' })
  })

  test('behind a slow link delivers a large entry, if the options allow for that link', async () => {
    const sockets: Socket[] = []
    const bytesPerMs = 300
    await using proxy = createServer((client) => {
      const server = connectSocket(Number(one.servers[0]!.split(':')[1]), '127.0.0.1')
      for (const socket of [client, server]) sockets.push(socket.on('error', () => {}))
      client.pipe(server)
      server.on('data', (chunk: Buffer) => {
        server.pause()
        void sleep(chunk.length / bytesPerMs).then(() => client.write(chunk, () => server.resume()))
      })
    })
    using _ = { [Symbol.dispose]: () => sockets.forEach((socket) => socket.destroy()) }
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    vi.stubEnv('NATS_URL', `nats://127.0.0.1:${(proxy.address() as AddressInfo).port}`)
    nodes = new LogletNodes(loglet({ replicas: 1, answerMsMax: 20_000, offerMsMax: 60_000 }), 1)
    await nodes.start()
    await nodes.available()
    expect(await nodes.node('n1').loglet.offer(new Uint8Array(1_000_000))).toBe('offered')
    await nodes.close()
  })

  test('that runs without JetStream is skipped in favour of the next server', async () => {
    await using plain = await startNats()
    vi.stubEnv('NATS_URL', `${plain.url},nats://${one.servers[0]}`)
    nodes = new LogletNodes(loglet({ replicas: 1 }), 1)
    await nodes.start()
    await nodes.decide('n1', 'a', 30_000)
  })

  test.each([
    ['does not offer TLS', 'tls', {}],
    ['only accepts messages of up to 100 bytes', 'nats', { payloadBytesMax: 100 }],
  ])('that %s is not used with a %s:// URL', async (why, scheme, options) => {
    await using unfit = await startNats({ jetstream: true, ...options })
    vi.stubEnv('NATS_URL', `${scheme}://${unfit.host}:${unfit.port}`)
    nodes = new LogletNodes(loglet({ replicas: 1 }), 1)
    await nodes.start()
    await expect.poll(() => nodes.node('n1').loglet.status().why).toContain(why)
  })

  test('that does not let the user subscribe to answers is reported with the missing permission', async () => {
    await using strict = await startNats({ jetstream: true, credentials: { user: 'u', password: 'p', subjects: ['$JS.>'] } })
    vi.stubEnv('NATS_URL', `nats://u:p@${strict.host}:${strict.port}`)
    const factory = loglet({ replicas: 1 })
    nodes = new LogletNodes(factory)
    await expect(factory.prepare!(nodes.configuration)).rejects.toThrow(/Permissions Violation for Subscription to "_INBOX/)
  })

  test.each([
    ['read the stream', ['$JS.API.STREAM.>', '_INBOX.>', '*'], /Permissions Violation for Publish to "\$JS\.API\.CONSUMER\./],
    [
      'list streams',
      ['$JS.API.STREAM.INFO.*', '$JS.API.STREAM.CREATE.*', '$JS.API.CONSUMER.>', '_INBOX.>', '*'],
      /"\$JS\.API\.STREAM\.NAMES"/,
    ],
    ['publish to the stream', ['$JS.>', '_INBOX.>'], /Permissions Violation for Publish to "synod-/],
  ])('that does not let the user %s is refused before the epoch begins', async (_, subjects, why) => {
    await using strict = await startNats({ jetstream: true, credentials: { user: 'u', password: 'p', subjects } })
    vi.stubEnv('NATS_URL', `nats://u:p@${strict.host}:${strict.port}`)
    const factory = loglet({ replicas: 1 })
    await expect(factory.prepare!(new LogletNodes(factory).configuration)).rejects.toThrow(why)
  })

  test('a stream from an earlier attempt is refused if it has too few replicas', async () => {
    const factory = logletAt(one, { replicas: 1 })
    const { configuration } = new LogletNodes(factory)
    await factory.prepare!(configuration)
    await expect(logletAt(one).prepare!(configuration)).rejects.toThrow(/already exists with 1 of 3 replicas/)
  })

  test('a failed attempt to read leaves nothing in memory', async () => {
    await using connection = await connect({ servers: [...one.servers] })
    const stream = new JetstreamStream(connection, 'missing', 1, 30_000)
    const before = queryObjects(Promise, { format: 'count' })
    for (let tries = 0; tries < 500; tries++) {
      const failure = await Array.fromAsync(readStream(connection, stream, 1, new AbortController().signal)).catch(String)
      expect(failure).toMatch(/stream not found/)
    }
    expect(queryObjects(Promise, { format: 'count' }) - before).toBeLessThan(250)
  })

  test('an empty message with headers from another program is skipped', async () => {
    nodes = new LogletNodes(logletAt(one, { replicas: 1 }))
    await nodes.start()
    await nodes.available()
    await using stranger = await connect({ servers: [...one.servers] })
    const traced = headers()
    traced.set('traceparent', '1')
    await stranger.request(streamName(nodes.configuration), '', { headers: traced, timeout: 30_000 })
    await nodes.decide('n1', 'a', 20_000)
    await nodes.agree(['a'])
  })

  test.each(['not JSON', 'null'])('another program that answers published messages with %j does no harm', async (answer) => {
    nodes = new LogletNodes(logletAt(one, { replicas: 1 }))
    await nodes.start()
    await nodes.available()
    await using stranger = await connect({ servers: [...one.servers] })
    const answering = stranger.subscribe(streamName(nodes.configuration), { callback: (_, message) => void message.respond(answer) })
    await stranger.flush()
    for (const text of numbers(5)) await nodes.decide('n1', text)
    await nodes.agree(numbers(5))
    expect(answering.getProcessed()).toBeGreaterThanOrEqual(5)
    expect(nodes.node('n1').loglet.counters()['natsConnectionsOpened']).toBe(1)
  })

  test('that does not let the user publish to the stream is reported with the missing permission', async () => {
    await using strict = await startNats({ jetstream: true, credentials: { user: 'u', password: 'p', subjects: ['$JS.>', '_INBOX.>'] } })
    vi.stubEnv('NATS_URL', `nats://u:p@${strict.host}:${strict.port}`)
    nodes = new LogletNodes(loglet({ replicas: 1 }), 1)
    await nodes.start()
    await nodes.available()
    const { loglet: n1 } = nodes.node('n1')
    await expect
      .poll(() => n1.offer(new Uint8Array(1)).then(() => n1.status().why ?? ''))
      .toMatch(/the stream refuses messages: Permissions Violation for Publish to "synod-/)
  })

  test('can grant the permission for answers to a connected node, which then reports refused messages', async () => {
    const credentials = { user: 'u', password: 'p', subjects: ['$JS.>', '*'] }
    await using strict = await startNats({ name: 'strict', jetstream: true, credentials })
    vi.stubEnv('NATS_URL', `nats://u:p@${strict.host}:${strict.port}`)
    nodes = new LogletNodes(loglet({ replicas: 1 }), 1)
    await nodes.start()
    const { loglet: n1 } = nodes.node('n1')
    await expect.poll(() => n1.status().why).toMatch(/Permissions Violation for Subscription/)
    // The server reloads the file only if it repeats the name and the folder from the command line.
    const unchanged = `server_name: strict, jetstream: { store_dir: "${strict.dataDir}" }`
    writeFileSync(join(strict.dataDir, 'nats.conf'), `${unchanged}, authorization: { users: [{ user: u, password: p }] }`)
    process.kill(strict.pid, 'SIGHUP')
    await nodes.available()
    // A sealed stream refuses every message, as a full one does.
    await using admin = await connect({ servers: strict.url, user: 'u', pass: 'p' })
    const { streams } = await jetstreamManager(admin)
    const { config } = await streams.info(streamName(nodes.configuration))
    config.sealed = true
    await streams.update(config.name, config)
    await n1.offer(new Uint8Array(1))
    await expect.poll(() => n1.status().why).toMatch(/the stream refuses messages: .*sealed/)
  })

  test('that does not let the user answer flow control is reported with the missing permission', async () => {
    const subjects = ['$JS.API.>', '_INBOX.>', '*']
    await using strict = await startNats({ jetstream: true, credentials: { user: 'u', password: 'p', subjects } })
    vi.stubEnv('NATS_URL', `nats://u:p@${strict.host}:${strict.port}`)
    nodes = new LogletNodes(loglet({ replicas: 1 }), 1)
    await nodes.start()
    await nodes.available()
    const { loglet: n1 } = nodes.node('n1')
    const reasons = new Set<string | undefined>()
    n1.onStatus(() => reasons.add(n1.status().why))
    void n1.offer(new Uint8Array(8 * 1024 * 1024))
    await expect.poll(() => [...reasons].join()).toMatch(/the stream cannot be read: Permissions Violation for Publish to "\$JS\.FC\./)
  })

  test('closing does not wait for a stopped server', async () => {
    nodes = new LogletNodes(logletAt(one, { replicas: 1 }))
    await nodes.start()
    await nodes.available()
    const offers = nodes.members.map((id) => nodes.node(id).loglet.offer(new Uint8Array(8 * 1024 * 1024)))
    one.signal(0, 'SIGSTOP')
    const startedAt = performance.now()
    await nodes.close()
    expect(performance.now() - startedAt).toBeLessThan(3000)
    one.signal(0, 'SIGCONT')
    for (const outcome of await Promise.all(offers)) expect(outcome).toBe('abandoned')
  })
})

async function connected(): Promise<{ readonly manager: JetStreamManager; readonly close: () => Promise<void> }> {
  const connection = await connect({ servers: [...nats.servers] })
  return { manager: await jetstreamManager(connection, { timeout: 30_000 }), close: () => connection.close() }
}
