import { backUp, History } from '@synod/chaos'
import { expect, test } from 'vitest'

const succeed = (): Promise<string> => Promise.resolve('')
const fail = (message: string) => (): Promise<string> => Promise.reject(new Error(message))

/**
 * Runs `backUp`, with faults that end after the first attempt at a backup. Returns the number of successful backups.
 */
async function backups(first: typeof succeed, last: typeof succeed, verify: typeof succeed): Promise<number> {
  const history = new History()
  const faults = new AbortController()
  const synod = (): Promise<string> => (faults.signal.aborted ? last() : first()).finally(() => faults.abort())
  await backUp({ synod, verify }, 'backups', history, faults.signal)
  return history.backups
}

test('a backup may fail during the faults, but not after them', async () => {
  expect(await backups(fail('no node'), succeed, succeed)).toBe(1)
  await expect(backups(succeed, fail('no node'), succeed)).rejects.toThrow('no node')
})

test('a backup that was reported as taken must not be damaged', async () => {
  await expect(backups(succeed, succeed, fail('is damaged'))).rejects.toThrow('is damaged')
})
