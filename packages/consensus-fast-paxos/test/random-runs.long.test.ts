import { expect, test } from 'vitest'
import { randomRuns } from '@synod/consensus/lab'
import { protocol } from '@synod/consensus-fast-paxos'
import { Oracle } from './oracle.ts'

const first = Number(process.env['SYNOD_FAST_PAXOS_SEED'] ?? 1)
const count = Number(process.env['SYNOD_FAST_PAXOS_SEEDS'] ?? 300)
const timeoutMs = Math.max(300_000, count * 300)

test(
  'random runs agree, break no promise, read everything delivered, and continue after the faults',
  () => {
    const options = {
      definition: protocol({}),
      tiny: protocol({ windowMax: 4, windowBytesMax: 64, heldMax: 6, heldBytesMax: 96, repairsMax: 2 }),
      oracle: ({ members }: { readonly members: readonly string[] }) => new Oracle(members),
    }
    const { decided, reads } = randomRuns(first, count, options)
    // Check that the runs have decided and read enough for the test to be meaningful.
    expect(decided).toBeGreaterThan(count * 10)
    expect(reads).toBeGreaterThan(count * 4)
  },
  timeoutMs,
)
