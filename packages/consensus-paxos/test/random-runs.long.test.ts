import { expect, test } from 'vitest'
import type { Quorums } from '@synod/consensus'
import { randomRuns } from '@synod/consensus/lab'
import { protocol } from '@synod/consensus-paxos'
import { Oracle } from './oracle.ts'

const first = Number(process.env['SYNOD_PAXOS_SEED'] ?? 1)
const count = Number(process.env['SYNOD_PAXOS_SEEDS'] ?? 1_000)
const timeoutMs = Math.max(300_000, count * 300)

test.each(['multi', 'basic'] as const)(
  '%s: random runs agree, break no promise, read everything delivered, and continue after the faults',
  (mode) => {
    const options = {
      definition: protocol({ mode }),
      tiny: protocol({ mode, windowMax: 4, windowBytesMax: 64, heldMax: 6, heldBytesMax: 96, farBehindMax: 3 }),
      oracle: (quorums: Quorums) => new Oracle(quorums, mode),
    }
    const { decided, reads } = randomRuns(first, count, options)
    // Check that the runs have decided and read enough for the test to be meaningful.
    expect(decided).toBeGreaterThan(count * 10)
    expect(reads).toBeGreaterThan(count * 4)
  },
  timeoutMs,
)
