/**
 * Tests the table of executed entries through the log: a node executes an entry at most once, and every node executes
 * the same entries.
 */
import { encodeEntry, type EntryId } from '@synod/log'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { emptyDisks, openNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

function entry({ node = 'n2', boot = 1, number }: Partial<EntryId> & Pick<EntryId, 'number'>): Uint8Array {
  const body = new TextEncoder().encode(`${node} ${boot}/${number}`)
  return encodeEntry({ kind: 'commands', id: { node, boot, nonce: 7, number }, commands: [{ version: 1, principal: '', body, blobs: [] }] })
}

/** Returns the entries that a node executes. */
async function executed(entries: readonly Uint8Array[]): Promise<readonly string[]> {
  const sequencer = new Sequencer()
  for (const each of entries) sequencer.decide(each)
  const { log, machine, failures } = await openNode(sequencer, emptyDisks())
  await log.read()
  await log.close()
  expect(failures).toEqual([])
  return machine.list
}

describe('an entry', () => {
  it('is executed at most once, with the same result on every node, restarted or not', async () => {
    const id = fc.record({
      node: fc.constantFrom('n2', 'n3'),
      boot: fc.integer({ min: 1, max: 3 }),
      number: fc.integer({ min: 1, max: 9 }),
    })
    await fc.assert(
      fc.property(fc.array(id, { minLength: 30, maxLength: 60 }), fc.nat(60), async (ids, restartAt) => {
        const limits = { saveSlotsMax: 4 }
        const sequencer = new Sequencer()
        for (const one of ids) sequencer.decide(entry(one))
        const whole = await openNode(sequencer, emptyDisks(), { limits })
        await whole.log.read()

        const disks = emptyDisks()
        const cut = new Sequencer()
        for (const each of sequencer.entries.slice(0, restartAt)) cut.decide(each)
        const first = await openNode(cut, disks, { limits })
        await first.log.read()
        await first.log.close()
        for (const each of sequencer.entries.slice(restartAt)) cut.decide(each)
        const second = await openNode(cut, disks, { limits })
        await second.log.read()

        expect(new Set(whole.machine.list).size).toBe(whole.machine.list.length)
        expect(second.machine.list).toEqual(whole.machine.list)
        expect(second.log.status().hash).toBe(whole.log.status().hash)
        expect([...whole.failures, ...second.failures]).toEqual([])
        await whole.log.close()
        await second.log.close()
      }),
      { numRuns: 300 },
    )
  })

  it('is executed even if later entries of its node have overtaken it', async () => {
    const numbers = [3, 1, 5, 5, 3, 4, 2, 1, 6]
    expect(await executed(numbers.map((number) => entry({ number })))).toEqual([3, 1, 5, 4, 2, 6].map((number) => `n2 1/${number}`))
  })

  it('is never executed if 64 later ones are missing too', async () => {
    expect(await executed([1, 67, 2, 3, 66].map((number) => entry({ number })))).toEqual(['n2 1/1', 'n2 1/67', 'n2 1/3', 'n2 1/66'])
  })

  it('of an earlier boot is executed only before the first entry of the next boot, whose numbers restart at 1', async () => {
    const ids = [
      { boot: 4, number: 1 },
      { boot: 4, number: 2 },
      { boot: 5, number: 1 },
      { boot: 4, number: 3 },
      { boot: 5, number: 2 },
      { node: 'n3', boot: 4, number: 3 },
    ]
    expect(await executed(ids.map(entry))).toEqual(['n2 4/1', 'n2 4/2', 'n2 5/1', 'n2 5/2', 'n3 4/3'])
  })
})
