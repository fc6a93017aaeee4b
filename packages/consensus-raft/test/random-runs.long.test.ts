import type { Quorums } from '@synod/consensus'
import { randomRuns } from '@synod/consensus/lab'
import { protocol } from '@synod/consensus-raft'
import { expect, test } from 'vitest'
import { Oracle } from './oracle.ts'

const first = Number(process.env['SYNOD_RAFT_SEED'] ?? 1)
const count = Number(process.env['SYNOD_RAFT_SEEDS'] ?? 300)
const timeoutMs = Math.max(300_000, count * 300)

test(
  'random runs have one order, matching logs and one vote per term, lose nothing decided, and continue after the faults',
  () => {
    const options = {
      definition: protocol({}),
      tiny: protocol({ windowMax: 4, windowBytesMax: 64, messageBytesMax: 20 }),
      oracle: (quorums: Quorums) => new Oracle(quorums),
    }
    const { decided, reads } = randomRuns(first, count, options)
    // Check that the runs have decided and read enough for the test to be meaningful.
    expect(decided).toBeGreaterThan(count * 10)
    expect(reads).toBeGreaterThan(count * 4)
  },
  timeoutMs,
)
