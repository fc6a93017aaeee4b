import { queryObjects } from 'node:v8'
import { expect, test } from 'vitest'
import { emptyDisks, openNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

class Command {
  readonly version = 1
  readonly principal = ''
  readonly body = Uint8Array.of(1)
  readonly blobs = []
}

test('a node that cannot apply entries does not keep the commands whose callers have given up', async () => {
  const { log, machine } = await openNode(new Sequencer(), emptyDisks())
  const stall = Promise.withResolvers<void>()
  machine.prefetch = () => stall.promise
  for (let left = 20; left > 0; left--) await log.propose(new Command(), { signal: AbortSignal.timeout(10) })
  // The last few commands may still be referenced by local variables.
  expect(queryObjects(Command, { format: 'count' })).toBeLessThan(5)
  stall.resolve()
  await log.close()
})
