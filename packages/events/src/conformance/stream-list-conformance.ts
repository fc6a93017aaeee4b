/**
 * Tests the two read side queries that are needed to list streams: reading stream names in order, and finding the last
 * event of each stream.
 */
import { expect, test } from 'vitest'
import type { EventRow } from '../read-side/read-side.ts'
import { eventsOf } from './sample-flush.ts'
import type { SideUnderTest } from './side-under-test.ts'

export function streamListConformance(use: SideUnderTest): void {
  test('streams are listed by name, in the order of UTF-8 bytes', async () => {
    // JavaScript sorts `order-😀` before `order-\uffee`, because it compares UTF-16 surrogates. In UTF-8, the order is
    // reversed.
    const names = ['order', 'order-\uffee', 'order-😀', 'orders', 'a', 'order-1', 'Order-1', 'ÿ', 'order-\0']
    const streams = names.map((name, at) => ({ number: at + 1, name }))
    await use.side.flush({ ...use.samples.next([streams.map(({ number }) => number)]), streams })
    const all = streams.toSorted((a, b) => Buffer.compare(Buffer.from(a.name), Buffer.from(b.name)))
    const after = (name: string) => all.slice(all.findIndex((stream) => stream.name === name) + 1)
    const isOrder = ({ name }: { readonly name: string }) => name.startsWith('order-')

    expect(await use.side.streamsWith('', '', 100)).toEqual(all)
    expect(await use.side.streamsWith('', 'order', 3)).toEqual(after('order').slice(0, 3))
    expect(await use.side.streamsWith('order-', '', 100)).toEqual(all.filter(isOrder))
    expect(await use.side.streamsWith('order-', 'a', 2)).toEqual(all.filter(isOrder).slice(0, 2))
    expect(await use.side.streamsWith('order-', 'order-\uffee', 100)).toEqual(streams.filter(({ name }) => name === 'order-😀'))
    expect(await use.side.streamsWith('order-', 'orders', 100)).toEqual([])
    expect(await use.side.streamsWith('b', '', 100)).toEqual([])
  })

  test('the last events of streams are found, also those up to a revision', async () => {
    const slot = Array.from({ length: 700 }, (_, event) => (event % 7 === 3 ? 2 : 1))
    await use.flush([slot, [3]])
    await use.flush([[1, 1], slot])
    const [one, two, three] = [1, 2, 3].map((stream) => eventsOf(use.samples, stream)) as [EventRow[], EventRow[], EventRow[]]
    const last = (...asked: readonly (readonly [number, number])[]): Promise<readonly EventRow[]> =>
      use.side.lastEvents(asked.map(([streamNumber, revisionMax]) => ({ streamNumber, revisionMax })))
    const any = Number.MAX_SAFE_INTEGER

    expect(await last()).toEqual([])
    expect(await last([3, any], [1, any], [2, any], [1, any])).toEqual([three.at(-1), one.at(-1), two.at(-1), one.at(-1)])
    expect(await last([1, 0], [1, 511], [1, 512], [1, 601], [2, 99], [2, 100], [3, 1])).toEqual([
      ...[0, 511, 512, 601].map((revision) => one[revision]),
      two[99],
      two[100],
      three[0],
    ])
    await expect(last([1, any], [4, any])).rejects.toMatchObject({ code: 'damaged' })
  })
}
