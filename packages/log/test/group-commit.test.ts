import { StoreError } from '@synod/log'
import { GroupCommit } from '@synod/log/store-parts'
import { expect, test, vi } from 'vitest'

test('a job does not run if the transaction that it waited for has failed', async () => {
  const failure = new StoreError('unavailable', 'a write got no answer')
  const [begun, answer] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const commit = (): Promise<void> => {
    begun.resolve()
    return answer.promise
  }
  const commits = new GroupCommit<string>({ transactionBytesMax: 10, commit, onCommit: () => {} })
  const written = commits.write(['a'], 1)
  await begun.promise
  const job = vi.fn<() => Promise<void>>(async () => {})
  const outcomes = Promise.allSettled([written, commits.alone(job)])
  answer.reject(failure)
  expect(await outcomes).toMatchObject([{ reason: failure }, { reason: failure }])
  expect(job).not.toHaveBeenCalled()
})
