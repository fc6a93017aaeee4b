import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync, StatementSync } from 'node:sqlite'
import { seededIntegers } from '@synod/codec'
import type { Genesis, LogStore, Recovered, StoreOperation } from '@synod/log'
import { sqliteLogStore } from '@synod/log-sqlite'
import { afterAll, beforeEach, expect, it, vi } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'synod-log-sqlite-'))
const file = join(folder, 'log.db')
const damaged = { name: 'StoreError', code: 'damaged' }
const slot = (index: number, text = 'first', epoch = 1): StoreOperation => ({
  op: 'slot',
  epoch,
  index,
  header: Buffer.of(1),
  entry: Buffer.from(text),
})
const decided = (index: number, epoch = 1): StoreOperation => ({ op: 'decidedThrough', epoch, index })
const promise = (ballot: number, epoch = 1): StoreOperation => ({ op: 'meta', epoch, key: 'promised', value: Buffer.of(ballot) })

async function boot(work?: (store: LogStore) => Promise<unknown>): Promise<Recovered> {
  const store = sqliteLogStore({ file, pieceBytes: 10 })
  try {
    const recovered = await store.open('n1')
    await work?.(store)
    return recovered
  } finally {
    await store.close()
  }
}

/** Lets `change` modify the only page of a table or an index, and returns the page. */
function page(name: string, change?: (bytes: Buffer) => unknown): Buffer {
  const database = new DatabaseSync(file)
  const { rootpage } = database.prepare('SELECT rootpage FROM sqlite_schema WHERE name = ?').get(name) as { rootpage: number }
  database.close()
  const whole = readFileSync(file)
  const bytes = whole.subarray((rootpage - 1) * 4096, rootpage * 4096)
  change?.(bytes)
  writeFileSync(file, whole)
  return bytes
}

/** Writes the operations, and then restores one page, as if the disk had lost its write. */
async function loseWrite(name: string, operations: StoreOperation[]): Promise<void> {
  const old = page(name)
  await boot((store) => store.write(operations))
  page(name, (bytes) => old.copy(bytes))
}

/** The fifth byte of a page is the low byte of the page's row count. */
const dropRow = (bytes: Buffer): number => bytes[4]!--

beforeEach(async () => {
  rmSync(file, { force: true })
  await boot(async (store) => {
    await store.writeGenesis({ node: 'n1', incarnation: 'life', configuration: { cluster: 'c' } } as Genesis)
    await store.write([promise(1), slot(1), slot(2), slot(3), decided(1)])
  })
})
afterAll(() => rmSync(folder, { recursive: true }))

it('a vanished vote sets the store back until something is written', async () => {
  await loseWrite('sqlite_autoindex_slot_1', [slot(4)])
  expect((await boot((store) => store.write([]))).setBack).toMatch(/not decided yet/)
  expect((await boot((store) => store.write([promise(2)]))).setBack).toMatch(/not decided yet/)
  expect((await boot()).setBack).toBeUndefined()
})

it('a vote whose key has turned into a blob sets the store back', async () => {
  // These bytes are the index entry of slot 3: the size of its header, three types, the slot and the id.
  page('sqlite_autoindex_slot_1', (bytes) => (bytes[bytes.indexOf(Buffer.of(4, 9, 1, 1, 3, 3)) + 2] = 14))
  expect((await boot()).setBack).toMatch(/not decided yet/)
})

it('later writes do not hide a vote that vanished while the store was open', async () => {
  await boot(async (store) => {
    using database = new DatabaseSync(file)
    database.exec('DELETE FROM slot WHERE slot = 3')
    await store.write([slot(4), decided(2)])
  })
  expect((await boot()).setBack).toMatch(/not decided yet/)
})

it.each(['node', 'epoch', 'value', 'piece'])('a file is refused if its table %s has lost a row', async (table) => {
  page(table, dropRow)
  await expect(boot()).rejects.toMatchObject(damaged)
})

it.each(['node', 'epoch', 'value', 'piece'])('a file is refused if its table %s has lost a write', async (table) => {
  await loseWrite(table, [promise(2), slot(4), slot(5), decided(2)])
  await expect(boot()).rejects.toMatchObject(damaged)
})

it.each(['{"node', 'n1', 'life'])('a genesis record with a flipped bit in %s is refused', async (text) => {
  page('node', (bytes) => (bytes[bytes.indexOf(text, bytes.readUInt16BE(8))]! ^= 1))
  await expect(boot()).rejects.toMatchObject(damaged)
})

it('a truncated entry is not returned as decided', async () => {
  await loseWrite('slot', [{ op: 'truncateFrom', epoch: 1, index: 3 }, slot(3, 'again'), decided(3)])
  await expect(boot((store) => Array.fromAsync(store.read(1, 3, 3)))).rejects.toMatchObject(damaged)
})

it('a slot whose entry has turned into text is damaged', async () => {
  // In the header of a row, 14 and 22 stand for blobs of 1 and 5 bytes, and 23 stands for a text of 5 bytes.
  page('slot', (bytes) => (bytes[bytes.lastIndexOf(Buffer.of(14, 22)) + 1] = 23))
  await expect(boot((store) => store.slices([{ epoch: 1, index: 1, offset: 0, length: 1 }]))).rejects.toMatchObject(damaged)
})

it('no mix of operations on a healthy file raises a false alarm', async () => {
  const below = seededIntegers(1)
  const through = [0, 1, 0, 0]
  const step = async (store: LogStore): Promise<void> => {
    const epoch = 1 + below(3)
    const from = through[epoch]! + 1
    const index = from + below(6)
    const pieces = store.pieces(epoch, from - 2)
    const piece = pieces[below(pieces.length + 1)]
    const choices: (() => unknown)[] = [
      () => store.write([slot(index, 'one', epoch), slot(from, '', epoch), promise(below(9), below(4))]),
      () => store.write([{ op: 'truncateFrom', epoch, index }, slot(index + 1, 'a longer one', epoch)]),
      () => store.write([decided((through[epoch] = index), epoch), slot(from, 'late', epoch), decided(0, epoch)]),
      () => store.writeKept(epoch, { from, to: (through[epoch] = index) }, [{ index, parts: [{ offset: 0, bytes: Buffer.of(1) }] }]),
      () => piece && store.reclaim(epoch, piece, (async function* () {})()),
      () => piece && (piece.keptBytes ?? store.repair(epoch, [{ index: piece.to, header: Buffer.of(), entry: Buffer.of(2) }])),
      async () => {
        using database = new DatabaseSync(file)
        database.exec('VACUUM')
      },
    ]
    await choices[below(choices.length)]!()
  }
  for (let boots = 0; boots < 30; boots++) {
    const { setBack } = await boot(async (store) => {
      for (let steps = 0; steps < 6; steps++) await step(store)
    })
    expect(setBack).toBeUndefined()
  }
})

it('a store closes a file that it cannot use', async () => {
  await boot()
  const database = new DatabaseSync(file)
  database.exec('PRAGMA user_version = 999')
  database.close()
  await expect(boot()).rejects.toMatchObject({ code: 'unknown_version' })
  // SQLite removes its write-ahead log when the last connection is closed.
  expect(existsSync(`${file}-wal`)).toBe(false)
})

it('a store returns its other counters if the size of the file cannot be read', async () => {
  await boot(async (store) => {
    await store.write([slot(1)])
    using _failing = vi.spyOn(StatementSync.prototype, 'get').mockImplementation(() => {
      throw new Error('disk I/O error')
    })
    expect(store.counters()).toMatchObject({ writes: 1 })
  })
})
