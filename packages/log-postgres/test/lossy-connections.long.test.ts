/**
 * Writes, reclaims, repairs and reopens a store at random, through a proxy that loses statements and answers, and
 * delivers statements late. Whatever happens, every acknowledged part of an entry must remain readable, unless a
 * reclaim was asked to discard it. The seed chooses the steps and the faults. The speed of the machine only decides how
 * late a late statement is.
 */
import { Readable } from 'node:stream'
import { seededIntegers } from '@synod/codec'
import { testDatabase } from '@synod/local-servers'
import { StoreError, type KeptSlot, type LogStore, type Piece } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { expect, it, onTestFinished } from 'vitest'
import { postgresProxy } from './postgres-proxy.ts'
import { run, slot } from './store-fixture.ts'

const steps = 30
const faults = ['lostStatement', 'lostAnswer', 'lateStatement'] as const
const partBytes = 100
const offsets = [0, 100, 200, 300]
const textOf = (index: number): string => offsets.map((offset) => `${index} at ${offset}`.padEnd(partBytes)).join('')
const entryOf = (index: number): Buffer => Buffer.from(textOf(index))

/** Returns false if the call was refused because a connection was lost. Any other error is passed on. */
async function succeeds(call: Promise<unknown>): Promise<boolean> {
  try {
    await call
    return true
  } catch (error) {
    if (error instanceof StoreError && error.code === 'unavailable') return false
    throw error
  }
}

it.each([7, 8])('seed %i: nothing that was acknowledged is lost', async (seed) => {
  const [random, faultRandom] = [seededIntegers(seed), seededIntegers(-seed)]
  await using database = await testDatabase()
  let isLossy = false
  let faultCount = 0
  let delivery: NodeJS.Timeout | undefined
  const proxy = await postgresProxy(database, (message) => {
    const text = message.toString('latin1')
    // Only statements get faults. Statements that make a change final get faults more often.
    if (!isLossy || !/^[QPB]/.test(text) || faultRandom(text.includes('commit\0') || text.includes('delete') ? 4 : 100) > 0)
      return undefined
    faultCount++
    const fault = faults[faultRandom(faults.length)]
    if (fault === 'lateStatement') {
      clearTimeout(delivery)
      delivery = setTimeout(() => void proxy.deliverLate(), 200)
    }
    return fault
  })
  const options = { connectionString: proxy.connectionString, pieceBytes: 1200 }
  let store: LogStore = postgresLogStore(options)
  onTestFinished(() => store.close().finally(() => proxy.close()))
  await store.open('n1')
  await run(database.connectionString, `create function damaged() returns trigger language plpgsql as 'begin raise data_corrupted; end'`)

  /** The last slot. All slots are decided. */
  let last = 0
  const givenUp = new Set<string>()
  const partsOf = (index: number): number[] => offsets.filter((offset) => !givenUp.has(`${index} ${offset}`))
  const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, at) => from + at)

  const check = async (): Promise<void> => {
    const asked = range(1, last).flatMap((index) => partsOf(index).map((offset) => ({ epoch: 1, index, offset, length: partBytes })))
    const found = (await store.slices(asked)).map((part) => part && Buffer.from(part).toString().trim())
    expect(found).toEqual(asked.map(({ index, offset }) => `${index} at ${offset}`))
  }
  const reopen = async (possible = [last]): Promise<void> => {
    await store.close()
    store = postgresLogStore(options)
    const opening = store.open('n1')
    if (!(await succeeds(opening))) return reopen(possible)
    last = (await opening).epochs[0]?.decidedThrough ?? 0
    expect(possible).toContain(last)
  }
  const write = async (): Promise<void> => {
    const slots = range(last + 1, (last += 2 + random(3))).map((index) => slot(index, textOf(index)))
    await store.write([...slots, { op: 'decidedThrough', epoch: 1, index: last }])
  }
  const tryToReclaim = (piece: Piece): Promise<boolean> => {
    const keep = range(piece.from, piece.to).map((index): KeptSlot => {
      givenUp.add(`${index} ${offsets[random(offsets.length)]}`)
      return { index, parts: partsOf(index).map((offset) => ({ offset, length: partBytes })) }
    })
    return succeeds(store.reclaim(1, piece, Readable.from([keep])))
  }
  const reclaim = async (): Promise<void> => {
    const pieces = store.pieces(1, last - 1)
    const piece = random(4) > 0 ? pieces.find(({ keptBytes }) => keptBytes === undefined) : pieces[random(pieces.length)]
    if (piece === undefined) return write()
    if (!(await tryToReclaim(piece))) await reclaim()
  }
  /** Reclaims the first slot of the last piece, and then writes to the rest of that piece. */
  const split = async (): Promise<void> => {
    const from = (store.pieces(1, last).at(-1)?.to ?? 0) + 1
    if (from >= last) return write()
    await tryToReclaim({ from, to: from })
    await write()
  }
  /** Makes the last piece appear damaged to a repair or a write, so that the piece is moved to another table. */
  const damage = async (): Promise<void> => {
    const isRepair = random(3) > 0
    const [piece] = await run(database.connectionString, 'select slots from synod_log.pieces order by from_index desc limit 1')
    await run(
      database.connectionString,
      `create or replace trigger damaged before ${isRepair ? 'update' : 'insert'} on synod_log.slots_${String(piece?.['slots'])}
        for each row execute function damaged()`,
    )
    if (isRepair) await succeeds(store.repair(1, [{ index: last, header: new Uint8Array(0), entry: entryOf(last) }]))
    await write()
  }
  const writeKept = async (): Promise<void> => {
    const [from, to] = [last + 1, last + 2]
    const entries = range(from, to).map((index) => ({ index, parts: [{ offset: 0, bytes: entryOf(index) }] }))
    if (await succeeds(store.writeKept(1, { from, to }, entries))) last = to
    else await reopen([last, to])
    await write()
  }

  await write()
  isLossy = true
  const kinds = [write, damage, reclaim, reclaim, reclaim, reclaim, damage, damage, writeKept, reopen, split, split]
  for (let step = 0; step < steps; step++) {
    await kinds[random(kinds.length)]!()
    await check()
  }
  expect(faultCount).toBeGreaterThan(0)
  isLossy = false
  await proxy.deliverLate()
  await reopen()
  await check()
})
