import { cpSync, mkdtempDisposableSync, readFileSync, renameSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { keyFolder } from '@synod/events'
import { BackupFolder } from '@synod/log/backup'
import { journaledLogStore } from '@synod/log-journal'
import { expect, test } from 'vitest'
import { composeNode } from '../../src/node/compose-node.ts'
import { readNodeConfig } from '../../src/config/read-node-config.ts'
import { checkUp } from '../../src/node/check-up.ts'
import { store as memoryStore } from '../fixtures/memory-adapters.ts'
import { adapters } from '../fixtures/solo-config.ts'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'
import { runSynodHere } from './run-synod-here.ts'

/** Writes a config with an empty store. All configs in one folder have the same journal. */
async function configIn(folder: string): Promise<string> {
  const store = { package: adapters, options: { disk: crypto.randomUUID() } }
  return (await writeSoloConfig(folder, { store, journal: { folder: 'journal' } })).file
}

async function runUntil(state: string, file: string): Promise<void> {
  const node = await composeNode(readNodeConfig(file), file, { onFailure: () => {}, warn: () => {} })
  try {
    await expect.poll(() => node.log.status().state, { timeout: 20_000 }).toBe(state)
    await node.events?.subjects.forget('somebody') // any write gives the journal a record
  } finally {
    await node.close()
  }
}

test.for(['init', 'init --new', 'restore --new'])('%s refuses an empty store beside the journal of another store', async (command) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
  const old = await configIn(folder.path)
  await runSynodHere(['init', '--config', old], [])
  await runUntil('serving', old)
  expect(await runSynodHere(['init', '--config', old], [])).toMatchObject({ code: 0 })

  const backups = join(folder.path, 'backups')
  await new BackupFolder(backups).add(Buffer.from('manifest'), 'n1', new Date())
  const file = await configIn(folder.path)
  const before = readFileSync(file, 'utf8')
  const given = [...command.split(' '), ...(command.startsWith('restore') ? [backups] : []), '--config', file]
  const { code, err } = await runSynodHere(given, [])
  expect(err).toContain(`${join(folder.path, 'journal')} contains the journal of another store`)
  expect(code).toBe(1)
  expect(readFileSync(file, 'utf8')).toBe(before)
  await runUntil('wiped', file)
})

test('a new store is refused beside the keys of another store, even if the journal has no records', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
  await keyFolder(join(folder.path, 'journal/keys')).save('0', new Uint8Array(32))
  const refused = await runSynodHere(['init', '--config', await configIn(folder.path)], [])
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining('may contain keys for personal data') as string })
})

test('a new store is refused if the journal folder is a link to a disk that is not mounted', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
  symlinkSync(join(folder.path, 'disk/journal'), join(folder.path, 'journal'))
  const refused = await runSynodHere(['init', '--config', await configIn(folder.path)], [])
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining(join(folder.path, 'journal')) as string })
})

test('init accepts the journal of a node that was started too early, because that journal has no records', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
  const file = await configIn(folder.path)
  await runUntil('wiped', file)
  expect(await runSynodHere(['init', '--config', file], [])).toMatchObject({ code: 0 })
  await runUntil('serving', file)
})

test('an idle node tells the doctor that its journal folder was replaced by a copy', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
  const file = await configIn(folder.path)
  await runSynodHere(['init', '--config', file], [])
  const config = readNodeConfig(file)
  const node = await composeNode(config, file, { onFailure: () => {}, warn: () => {} })
  try {
    await expect.poll(() => node.log.status().state, { timeout: 20_000 }).toBe('serving')
    expect((await checkUp(config, node, undefined)).storeProblem).toBeUndefined()
    const [journal, moved] = [join(folder.path, 'journal'), join(folder.path, 'moved')]
    renameSync(journal, moved)
    cpSync(moved, journal, { recursive: true })
    const { storeProblem } = await checkUp(config, node, undefined)
    // Put the folder back, because the node writes when it closes.
    renameSync(journal, join(folder.path, 'copy'))
    renameSync(moved, journal)
    expect(storeProblem).toMatch(/journal folder .* replaced by a copy/)
  } finally {
    await node.close()
  }
})

test.for(['none', { folder: 'mistyped' }, { folder: 'stale' }])(
  'a single node refuses to start with the journal %j, and so keeps its own',
  async (journal) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
    const store = { package: adapters, options: { disk: crypto.randomUUID() } }
    const configure = async (wanted: unknown): Promise<string> => (await writeSoloConfig(folder.path, { store, journal: wanted })).file
    const start = (file: string, keepsHistory: boolean) =>
      composeNode(readNodeConfig(file), file, { onFailure: () => {}, warn: () => {}, keepsHistory })
    await runSynodHere(['init', '--config', await configure({ folder: 'journal' })], [])
    await runUntil('serving', await configure({ folder: 'journal' }))
    cpSync(join(folder.path, 'journal'), join(folder.path, 'stale'), { recursive: true })
    await runUntil('serving', await configure({ folder: 'journal' }))
    await expect(start(await configure(journal), false)).rejects.toThrow(/Start n1 with its journal again.* --keep-history/)
    await runUntil('serving', await configure({ folder: 'journal' }))
    const confirmed = await start(await configure(journal), true)
    await expect.poll(() => confirmed.log.status().state, { timeout: 20_000 }).toBe('serving')
    await confirmed.close()
  },
)

test.for([
  { members: 2, outcome: /Start n1 with its journal again/ },
  { members: 3, outcome: /^recovering$/ },
])('a node whose journal was turned off does not vote in a cluster of $members', async ({ members, outcome }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-journal-'))
  const options = { disk: crypto.randomUUID() }
  const peerOf = (number: number) => ({
    address: `n${number}`,
    url: `http://127.0.0.1:${number}`,
    incarnation: crypto.randomUUID().replaceAll('-', ''),
  })
  const peers = Object.fromEntries(Array.from({ length: members }, (_, at) => [`n${at + 1}`, peerOf(at + 1)]))
  const { file } = await writeSoloConfig(folder.path, { store: { package: adapters, options }, peers })
  expect(await runSynodHere(['init', '--config', file], [])).toMatchObject({ err: '', code: 0 })
  const journaled = journaledLogStore(memoryStore.create({ options }), { folder: join(folder.path, 'journal') })
  await journaled.open('n1')
  await journaled.write([{ op: 'meta', epoch: 1, key: 'any', value: Uint8Array.of(1) }])
  await journaled.close()
  const started = composeNode(readNodeConfig(file), file, { onFailure: () => {}, warn: () => {} }).then(async (node) => {
    const { state } = node.log.status()
    await node.close()
    return state
  })
  expect(await started.catch(String)).toMatch(outcome)
})
