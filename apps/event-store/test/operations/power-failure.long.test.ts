/** Whatever is reported as done must survive a power failure that comes immediately afterwards. */
import fs, {
  chmodSync,
  chownSync,
  mkdirSync,
  promises,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { CertificateFolder } from '@synod/certificates'
import { keyFolder } from '@synod/events'
import { memoryReadSideStorage } from '@synod/events/memory'
import { freePort, reservePortBlock, startPostgres } from '@synod/local-servers'
import { EpochChain, fileSnapshots } from '@synod/log'
import { syncFolder } from '@synod/durable-files'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { journaledLogStore } from '@synod/log-journal'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { CheckpointFile } from '../../src/command-line/read/checkpoint-file.ts'
import { backUp } from '../../src/node/back-up.ts'
import { ScheduledBackups } from '../../src/node/scheduled-backups.ts'
import { SupervisedNats } from '../../src/supervisor/supervised-nats.ts'
import { Supervisor } from '../../src/supervisor/supervisor.ts'
import { runSynodHere } from '../command-line/run-synod-here.ts'
import { appendEvent, openSoloNode, soloGenesis, type SoloNode } from '../fixtures/solo-node.ts'
import { watchFolder, wrap, type WatchedFolder } from '../fixtures/watched-folder.ts'

const cluster = '5e'.repeat(16)
let disk: WatchedFolder
beforeEach(async () => {
  disk = await watchFolder()
})

/** Returns what was at risk just before the first change to a file whose name matches. */
const atRiskBefore = (name: RegExp): readonly string[] => disk.changes.find((change) => name.test(change.name))!.atRisk

describe('the watcher', () => {
  test('reports a file that was renamed before its content was synced, even if it is synced later', async () => {
    writeFileSync(disk.path('a.new'), 'text')
    renameSync(disk.path('a.new'), disk.path('a'))
    await syncFolder(disk.path())
    expect(disk.atRisk()).toContain('the content of a')
    writeFileSync(disk.path('a'), 'text', { flush: true })
    expect(disk.atRisk()).toEqual(['the content of a, which was renamed before it was synced'])
  })

  test('reports a new, replaced or removed name until its folder is synced', async () => {
    for (const name of ['replaced', 'removed']) writeFileSync(disk.path(name), 'text')
    disk.settle()
    for (const name of ['new', 'next']) await promises.writeFile(disk.path(name), 'text', { flush: true })
    await promises.rename(disk.path('next'), disk.path('replaced'))
    rmSync(disk.path('removed'))
    expect(disk.atRisk()).toEqual(['the name of new', 'the name of replaced', 'the removal of removed'])
    await syncFolder(disk.path())
    expect(disk.atRisk()).toEqual([])
  })

  test('reports every level of a new folder until its parent is synced', async () => {
    mkdirSync(disk.path('a/b/c'), { recursive: true })
    await syncFolder(disk.path('a/b/c'))
    expect(disk.atRisk()).toEqual(['the name of a', 'the name of a/b', 'the name of a/b/c'])
    for (const parent of ['a/b', '']) await syncFolder(disk.path(parent))
    expect(disk.atRisk()).toEqual(['the name of a/b'])
  })
})

describe('a command', () => {
  beforeEach(() => {
    const deployed = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), 'utf8')) as object
    const store = { package: join(import.meta.dirname, '../fixtures/memory-adapters.ts'), options: { disk: disk.path() } }
    writeFileSync(disk.path('node.json'), JSON.stringify({ ...deployed, id: 'n1', cluster, store }))
    disk.settle()
  })

  async function expectDurable(...given: readonly string[]): Promise<void> {
    expect(await runSynodHere([...given, '--config', disk.path('node.json')], [])).toMatchObject({ code: 0 })
    expect.soft(disk.atRisk(), given.join(' ')).toEqual([])
  }

  test('grants and revokes access durably, and the nodes can still read the file', async () => {
    await expectDurable('access', 'grant', 'orders', '--all')
    chmodSync(disk.path('access.json'), 0o640)
    disk.settle()
    await expectDurable('access', 'revoke', 'orders')
    expect(statSync(disk.path('access.json')).mode & 0o777).toBe(0o640)
  })

  test('creates and renews certificates durably, and the nodes can still read them', async () => {
    await expectDurable('certificates', 'authority')
    expect.soft(atRiskBefore(/authority.pem$/)).not.toContain('the name of certificates/authority-key.pem')
    await expectDurable('certificates', 'node', 'n1')
    chmodSync(disk.path('certificates/node-n1.pem'), 0o640)
    disk.settle()
    await expectDurable('certificates', 'node', 'n1')
    expect(statSync(disk.path('certificates/node-n1.pem')).mode & 0o777).toBe(0o640)
  })

  test('prints the new token even if it lacks permission to read the folder, and so cannot sync it', async () => {
    wrap(promises, 'open', (call, [path]: [string]) => {
      if (path === disk.path()) throw Object.assign(new Error('permission denied'), { code: 'EACCES', syscall: 'open' })
      return call()
    })
    const granted = await runSynodHere(['access', 'grant', 'orders', '--all', '--config', disk.path('node.json')], [])
    expect(granted).toMatchObject({ code: 0, out: expect.stringMatching(/^[\w-]{43}\n$/) })
    expect(disk.atRisk()).toContain('the name of access.json')
  })

  test('writes the ids of a new cluster durably', () => expectDurable('init', '--new'))

  test('prints the ids of a new cluster if the store has them, but the config file cannot be replaced', async () => {
    let written = ''
    wrap(promises, 'rename', (_call, [temporary]: [string]) => {
      written = readFileSync(temporary, 'utf8')
      throw new Error('EBUSY: resource busy or locked')
    })
    const { code, err } = await runSynodHere(['init', '--new', '--config', disk.path('node.json')], [])
    expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining('EBUSY') as string })
    expect(written.match(/[0-9a-f]{32}/g)).toHaveLength(4)
    expect(err.match(/[0-9a-f]{32}/g)?.toSorted()).toEqual(written.match(/[0-9a-f]{32}/g)?.toSorted())
  })

  test.runIf(process.getuid?.() === 0)('run as root keeps the config file readable by the service', async () => {
    const umask = process.umask(0o077)
    onTestFinished(() => void process.umask(umask))
    chownSync(disk.path('node.json'), 1234, 5678)
    chmodSync(disk.path('node.json'), 0o644)
    disk.settle()
    await expectDurable('init', '--new')
    expect(statSync(disk.path('node.json'))).toMatchObject({ uid: 1234, gid: 5678, mode: 0o100644 })
  })

  test('changes the file that a link points to, because other nodes may read that file', async () => {
    await expectDurable('access', 'grant', 'orders', '--all')
    mkdirSync(disk.path('shared'))
    for (const name of ['node.json', 'access.json']) {
      renameSync(disk.path(name), disk.path(`shared/${name}`))
      symlinkSync(`shared/${name}`, disk.path(name))
    }
    for (const given of [
      ['access', 'revoke', 'orders'],
      ['init', '--new'],
    ])
      expect(await runSynodHere([...given, '--config', disk.path('node.json')], [])).toMatchObject({ code: 0 })
    expect.soft(readFileSync(disk.path('shared/access.json'), 'utf8')).not.toContain('orders')
    expect.soft(readFileSync(disk.path('shared/node.json'), 'utf8')).not.toContain(cluster)
  })

  test('does not replace a link to the access file if the disk fails while the link is followed', async () => {
    await expectDurable('access', 'grant', 'orders', '--all')
    renameSync(disk.path('access.json'), disk.path('shared.json'))
    symlinkSync('shared.json', disk.path('access.json'))
    // `existsSync` turns every error into false.
    wrap(fs, 'existsSync', (call, [path]: [string]) => path !== disk.path('access.json') && call())
    wrap(fs, 'realpathSync', (call, [path]: [string]) => {
      if (path === disk.path('access.json')) throw Object.assign(new Error('EIO: i/o error'), { code: 'EIO', syscall: 'lstat' })
      return call()
    })
    const revoked = await runSynodHere(['access', 'revoke', 'orders', '--config', disk.path('node.json')], [])
    expect(revoked).toMatchObject({ code: 1, err: expect.stringContaining('EIO') as string })
    expect(fs.lstatSync(disk.path('access.json')).isSymbolicLink()).toBe(true)
  })

  test('says why it has failed, even if it cannot remove its lock either', async () => {
    const failure = (syscall: string): Error => Object.assign(new Error(`EROFS: ${syscall}`), { code: 'EROFS', syscall })
    wrap(promises, 'rename', () => Promise.reject(failure('rename')))
    wrap(fs, 'rmSync', (call, [path]: [string]) => {
      if (path.endsWith('.lock')) throw failure('unlink')
      return call()
    })
    const granted = await runSynodHere(['access', 'grant', 'orders', '--all', '--config', disk.path('node.json')], [])
    expect(granted).toMatchObject({ code: 1, err: expect.stringContaining('EROFS: rename') as string })
    expect(fs.readdirSync(disk.path())).toContain('access.json.lock')
  })

  test('saves a checkpoint durably', async () => {
    await (await CheckpointFile.open(disk.path('checkpoint'), undefined, undefined)).save('17')
    expect(disk.atRisk()).toEqual([])
  })
})

describe('a backup', () => {
  let node: SoloNode
  let taken = 0
  beforeEach(async () => {
    node = await openSoloNode({ disk: new MemoryDisk(), storage: memoryReadSideStorage() })
    return () => node[Symbol.asyncDispose]()
  })

  async function take(path: string, keep?: number, takenAt = new Date(1000 * ++taken), chain?: EpochChain): ReturnType<typeof backUp> {
    const source = node.source(chain)
    const ask = async (request: Uint8Array): Promise<Uint8Array> => (await source.answer(request))!
    try {
      return await backUp({ path, keep }, (takeFrom) => takeFrom({ ask, node: 'n1', now: () => takenAt }))
    } finally {
      await source.close()
    }
  }

  const otherCluster = EpochChain.begin({ ...soloGenesis.configuration, cluster: 'ef'.repeat(16) })

  test('of another cluster is neither counted nor deleted', async () => {
    await appendEvent(node)
    await take(disk.path(), undefined, undefined, otherCluster)
    await appendEvent(node)
    await take(disk.path())
    await take(disk.path(), undefined, undefined, otherCluster)
    expect(await take(disk.path(), 2)).toMatchObject({ deleted: 0 })
    expect(await take(disk.path(), 1)).toMatchObject({ deleted: 2 })
    const { code, out } = await runSynodHere(['verify', disk.path()], [])
    expect({ code, positions: out.match(/\d+$/gm) }).toEqual({ code: 0, positions: ['1', '2', '2'] })
  })

  test('is durable in a folder that exists, and its pages are durable before its manifest appears', async () => {
    await appendEvent(node)
    await take(disk.path())
    expect(disk.atRisk()).toEqual([])
    expect(atRiskBefore(/\.backup$/).filter((risk) => risk.includes('pages'))).toEqual([])
  })

  test('creates a folder that other users cannot read, because it contains all events and keys', async () => {
    await appendEvent(node)
    await take(disk.path('backups/orders'))
    expect(statSync(disk.path('backups/orders')).mode & 0o777).toBe(0o700)
  })

  /** Writes a config file, and returns a function that restores the folder `backups` as a new cluster. */
  function prepareRestore(): (...more: readonly string[]) => ReturnType<typeof runSynodHere> {
    const deployed = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), 'utf8')) as object
    const store = { package: join(import.meta.dirname, '../fixtures/memory-adapters.ts'), options: { disk: disk.path() } }
    const peers = { n1: { address: '127.0.0.1:1', url: 'http://127.0.0.1:1' } }
    writeFileSync(
      disk.path('node.json'),
      JSON.stringify({ ...deployed, id: 'n1', peers, store, readSide: { package: store.package }, journal: 'none' }),
    )
    return (...more) => runSynodHere(['restore', disk.path('backups'), '--new', '--config', disk.path('node.json'), ...more], [])
  }

  test('can be restored as a new cluster by repeating the command after an interrupted attempt', async () => {
    await appendEvent(node)
    await take(disk.path('backups'))
    const restore = prepareRestore()
    renameSync(disk.path('backups/pages'), disk.path('away'))
    expect(await restore()).toMatchObject({ code: 1, err: expect.stringMatching(/which is missing/) as string })
    renameSync(disk.path('away'), disk.path('backups/pages'))
    expect(await restore()).toMatchObject({ code: 0, err: expect.stringMatching(/restored the events up to position 1/) as string })
    expect(fs.readdirSync(disk.path()).toSorted()).toEqual(['backups', 'node.json'])
  })

  test('can be restored by repeating the command if the first attempt was killed just before it wrote the config file', async () => {
    await appendEvent(node)
    await take(disk.path('backups'))
    const restore = prepareRestore()
    const before = readFileSync(disk.path('node.json'))
    expect(await restore()).toMatchObject({ code: 0 })
    const after = readFileSync(disk.path('node.json'), 'utf8')
    writeFileSync(disk.path('node.json'), before)
    writeFileSync(disk.path('node.json.restoring'), (JSON.parse(after) as { cluster: string }).cluster)
    expect(await restore()).toMatchObject({ code: 0, err: expect.stringMatching(/restored the events up to position 1/) as string })
    expect(readFileSync(disk.path('node.json'), 'utf8')).toBe(after)
    expect(fs.readdirSync(disk.path()).toSorted()).toEqual(['backups', 'node.json'])
  })

  test('leaves no file behind if its restore is refused', async () => {
    await appendEvent(node)
    await take(disk.path('backups'))
    const restore = prepareRestore()
    expect(await restore('--to-position', '2')).toMatchObject({ code: 1, err: expect.stringMatching(/ends at position 1/) as string })
    expect.soft(fs.readdirSync(disk.path()).toSorted()).toEqual(['backups', 'node.json'])
    expect(await restore()).toMatchObject({ code: 0 })
    expect(await restore()).toMatchObject({ code: 1, err: expect.stringMatching(/use an empty one/) as string })
    expect(fs.readdirSync(disk.path()).toSorted()).toEqual(['backups', 'node.json'])
  })

  test('must be restored by name if it is dated in the future, because another one may be newer', async () => {
    await appendEvent(node)
    const { file } = await take(disk.path('backups'), undefined, new Date('2999-01-01'))
    await appendEvent(node)
    await take(disk.path('backups'))
    const restore = prepareRestore()
    expect(await restore()).toMatchObject({ code: 1, err: expect.stringMatching(/dated in the future.*--backup/) as string })
    expect(await restore('--backup', file)).toMatchObject({ code: 0 })
  })

  test('is not displaced by newer backups from a lagging node', async () => {
    await appendEvent(node)
    await appendEvent(node)
    const { file } = await take(disk.path('backups'))
    await using _ahead = node
    node = await openSoloNode({ disk: new MemoryDisk(), storage: memoryReadSideStorage() })
    await appendEvent(node)
    expect(await take(disk.path('backups'), 1)).toMatchObject({ deleted: 0 })
    expect(await take(disk.path('backups'), 1)).toMatchObject({ deleted: 1 })
    const restore = prepareRestore()
    expect(await restore()).toMatchObject({ code: 1, err: expect.stringContaining(`--backup ${file}`) as string })
    expect(await restore('--backup', file)).toMatchObject({ code: 0, err: expect.stringContaining('up to position 2') as string })
    await appendEvent(node)
    expect(await take(disk.path('backups'), 1)).toMatchObject({ deleted: 2 })
  })

  test.for([/pages/, /\.backup$/])('fails and deletes nothing if another machine takes its lock while it writes %s', async (moment) => {
    await appendEvent(node)
    await take(disk.path())
    await appendEvent(node)
    const before = fs.readdirSync(disk.path(), { recursive: true, encoding: 'utf8' })
    wrap(promises, 'rename', (call, [, to]: [string, string]) => {
      if (moment.test(to)) writeFileSync(disk.path('synod-backup.lock'), '1 1\tanother machine\n')
      return call()
    })
    await expect(take(disk.path(), 1)).rejects.toMatchObject({ code: 'data_folder_in_use' })
    expect(fs.readdirSync(disk.path(), { recursive: true })).toEqual(expect.arrayContaining(before))
  })

  test('must be restored by name if the folder has backups of several clusters', async () => {
    await appendEvent(node)
    const { file } = await take(disk.path('backups'))
    await take(disk.path('backups'), undefined, undefined, otherCluster)
    const restore = prepareRestore()
    expect(await restore()).toMatchObject({ code: 1, err: expect.stringMatching(/several clusters.*--backup.*cdcd.*efef/s) as string })
    expect(await restore('--backup', file)).toMatchObject({ code: 0 })
  })

  test('deletes only its own files from a folder that already has a folder named pages', async () => {
    await appendEvent(node)
    fs.mkdirSync(disk.path('pages/01'), { recursive: true })
    for (const name of ['index.html', `${'01'.repeat(32)}.synod-tmp`]) writeFileSync(disk.path(`pages/01/${name}`), '')
    await take(disk.path(), 1)
    expect(fs.readdirSync(disk.path('pages/01')).filter((name) => name.includes('.'))).toEqual(['index.html'])
  })

  test('is listed and deleted although macOS has left a file next to it', async () => {
    await appendEvent(node)
    const { file } = await take(disk.path())
    writeFileSync(disk.path(`._${file}`), 'attributes')
    expect(await take(disk.path(), 1)).toMatchObject({ deleted: 1 })
  })

  test('reuses the unchanged pages of an earlier one', async () => {
    await appendEvent(node)
    const { bytes } = await take(disk.path())
    expect((await take(disk.path())).bytes).toBeLessThan(bytes)
  })

  test('is durable in a new folder', async () => {
    await appendEvent(node)
    await take(disk.path('backups/orders'))
    expect(disk.atRisk()).toEqual([])
  })

  test('is durable if it uses a page that an interrupted backup has left', async () => {
    await appendEvent(node)
    let isInterrupted = false
    wrap(promises, 'open', (call, [path]: [string]) => {
      if (isInterrupted || !/pages\/..$/.test(path)) return call()
      isInterrupted = true
      throw new Error('the process is killed before it syncs the name of its first page')
    })
    await expect(take(disk.path())).rejects.toThrow('killed')
    await take(disk.path())
    expect(disk.atRisk()).toEqual([])
  })

  test('is durably deleted before its pages, which are then durably deleted too', async () => {
    await appendEvent(node)
    const { file } = await take(disk.path())
    await appendEvent(node)
    expect(await take(disk.path(), 1)).toMatchObject({ deleted: 1 })
    const next = disk.changes[disk.changes.findLastIndex(({ name }) => name === file) + 1]
    expect.soft(next).toEqual({ name: expect.stringMatching(/^pages/), atRisk: [] })
    expect(disk.atRisk()).toEqual([])
  })

  test('deletes old backups although another program has left a file among the pages', async () => {
    await appendEvent(node)
    await take(disk.path())
    writeFileSync(disk.path('pages/.DS_Store'), '')
    expect(await take(disk.path(), 1)).toMatchObject({ deleted: 1 })
  })

  test('deletes old backups although another program has left a folder next to a page', async () => {
    await appendEvent(node)
    await take(disk.path())
    fs.mkdirSync(disk.path(`pages/${fs.readdirSync(disk.path('pages'))[0]}/@eaDir`))
    expect(await take(disk.path(), 1)).toMatchObject({ deleted: 1 })
  })

  test('is kept when it has just been taken, even if an earlier one is dated in the future', async () => {
    await appendEvent(node)
    await take(disk.path(), undefined, new Date('2999-01-01'))
    await appendEvent(node)
    const { file } = await take(disk.path(), 1)
    expect(fs.readdirSync(disk.path()).filter((name) => name.endsWith('.backup'))).toEqual([file])
  })

  /** Runs scheduled backups until the first attempt has ended with `outcome`. Returns the failure that they report. */
  async function takeOnSchedule(outcome: string): Promise<string | undefined> {
    const source = node.source()
    const events: string[] = []
    const backups = new ScheduledBackups(
      { folder: disk.path(), everyMinutes: 60, keep: 2, mebibytesPerSecondMax: 32 },
      '/node.json',
      { id: 'n1', cluster: soloGenesis.configuration.cluster, answerSnapshot: (request) => source.answer(request) },
      { event: (event) => void events.push(event) },
      0,
    )
    try {
      await expect.poll(() => events).toEqual([outcome])
      await expect.poll(() => backups.status.ageSeconds).toBeGreaterThanOrEqual(0)
    } finally {
      await backups.stop()
      await source.close()
    }
    return backups.status.failure
  }

  test('is taken on schedule, even if an earlier one is dated in the future', async () => {
    await appendEvent(node)
    await take(disk.path(), undefined, new Date('2999-01-01'))
    expect(await takeOnSchedule('backupTaken')).toBeUndefined()
  })

  test('that cannot delete the old ones is reported as failed, but still counts as the newest', async () => {
    await appendEvent(node)
    fs.writeFileSync(join(disk.path(), 'renamed.backup'), '')
    expect(await takeOnSchedule('backupFailed')).toMatch(/was it renamed/)
  })
})

describe('a node', () => {
  async function writeToJournal(folder: string): Promise<void> {
    const store = journaledLogStore(memoryLogStore(new MemoryDisk()), { folder, segmentBytes: 16 * 1024 })
    await store.writeGenesis(soloGenesis)
    await store.open(soloGenesis.node)
    await store.write([{ op: 'slot', epoch: 1, index: 1, header: Uint8Array.of(1), entry: Uint8Array.of(2) }])
    // The journal prepares its next segment in the background, and no write depends on that file yet.
    const atRisk = disk.atRisk().filter((risk) => !/(\.synod-tmp|-2\.segment)$/.test(risk))
    await store.close()
    expect(atRisk).toEqual([])
  }

  test('acknowledges a write only when the new folder of its journal is durable', () => writeToJournal(disk.path('n1/journal')))

  test('also syncs a journal folder that a killed process has just created', async () => {
    mkdirSync(disk.path('n1/journal'), { recursive: true })
    await writeToJournal(disk.path('n1/journal'))
  })

  test('starts even if it lacks permission to read a parent folder', async () => {
    // Simulate the error, because real permissions have no effect if the test runs as root.
    const refuse = (call: () => unknown, [path]: [string]): unknown => {
      if (path === dirname(disk.path())) throw Object.assign(new Error('permission denied'), { code: 'EACCES', syscall: 'open' })
      return call()
    }
    wrap(promises, 'open', refuse)
    wrap(fs, 'openSync', refuse)
    await new CertificateFolder({ folder: disk.path('n1/certificates'), cluster }).createAuthority(1)
    await writeToJournal(disk.path('n1/journal'))
  })

  test('saves and removes keys durably', async () => {
    const keys = keyFolder(disk.path('journal/keys'))
    await keys.save('a-0', Uint8Array.of(1))
    expect(disk.atRisk()).toEqual([])
    await keys.remove('a-0')
    expect(disk.atRisk()).toEqual([])
  })

  test('makes keys saved by a killed process durable before it relies on them', async () => {
    mkdirSync(disk.path('keys'))
    writeFileSync(disk.path('keys/a-0.keys'), 'keys', { flush: true })
    await keyFolder(disk.path('keys')).load()
    expect(disk.atRisk()).toEqual([])
  })

  test('restores the file of a state machine durably', async () => {
    const copy = (to: string): Promise<number> => promises.writeFile(to, 'state').then(() => 1)
    const snapshot = await fileSnapshots({ file: disk.path('from'), copy }).take(async () => undefined)
    const page = await snapshot.page(0)
    await snapshot.release()
    disk.settle()
    const restoration = await fileSnapshots({ file: disk.path('n2/state'), copy }).restore('ab', snapshot.header)
    await restoration.add(page)
    await restoration.finish()
    expect(disk.atRisk()).toEqual([])
  })
})

test('the folders, certificates and token of `start` are durable before any store is founded', async () => {
  const ports = await reservePortBlock()
  vi.stubEnv('NATS_URL', process.env.NATS_URL) // the supervisor changes it
  const supervisor = new Supervisor({
    data: disk.path('synod/data'),
    host: '0.0.0.0',
    port: ports.port,
    nodes: 1,
    consensus: {},
    transport: '@synod/transport-tcp',
    restarts: false,
    report(message) {
      if (message.startsWith('starting Postgres')) throw new Error('this is far enough')
    },
  })
  onTestFinished(async () => {
    await supervisor.stop()
    ports.release()
    vi.unstubAllEnvs()
  })
  await expect(supervisor.start()).rejects.toThrow('far enough')
  expect(disk.atRisk()).toEqual([])
  // No token is created if the access file exists, so the token has to be durable first.
  expect(atRiskBefore(/access.json$/).filter((risk) => risk.includes('admin-token'))).toEqual([])
  for (const secret of ['admin-token', 'access.json']) expect(statSync(disk.path('synod/data', secret)).mode & 0o777).toBe(0o600)
})

// The servers sync their own files, which the watcher cannot see.
describe('a server run by `start`', () => {
  test('Postgres has a durable folder, and its password is durable', async () => {
    const server = await startPostgres({ dataDir: disk.path('postgres') })
    await server.stop()
    expect(disk.atRisk().filter((risk) => /( postgres|synod-server\.json)$/.test(risk))).toEqual([])
  })

  test('JetStream has a durable folder', async () => {
    const nats = new SupervisedNats({
      folder: disk.path('nats'),
      port: await freePort(),
      jetstream: true,
      restarts: false,
      report() {},
      signal: new AbortController().signal,
    })
    await nats.start()
    await nats.stop()
    expect(disk.atRisk().filter((risk) => risk.endsWith(' nats'))).toEqual([])
  })
})
