/** Runs many seeds of every protocol on two threads. `mutants.long.test.ts` shows that the simulator finds faults. */
import { availableParallelism, setPriority } from 'node:os'
import { coreOf, modes, runSeed, runSeeds } from '@synod/simulator'
import { describe, expect, test } from 'vitest'

const seeds = 500
const threads = Math.min(2, availableParallelism())
const hour = 3_600_000
// Tests of real clusters run at the same time and have time limits. So this test lowers its priority, which its threads
// inherit.
setPriority(19)
/**
 * In `.ci/run`, the seeds only get the processor time that the other steps leave unused, so the seeds finish last. This
 * time-out must therefore be well above the duration of the whole CI run. `SeedThread` stops an endless seed much
 * earlier.
 */
const seedsMsMax = 2 * hour

/**
 * Checks that the steps of a Paxos core were replayed through the specification, and that the runs included the
 * expected faults.
 */
function requireReplayed(mode: (typeof modes)[number], counts: Readonly<Record<string, number>>): void {
  const faults = [
    'crash',
    'crashInTurn',
    'pause',
    'wipe',
    'setBack',
    'damage',
    'syncsFailed',
    'writesDropped',
    'framesLost',
    'framesDoubled',
    'framesVeryLate',
    'cuts',
  ]
  expect(faults.filter((fault) => (counts[fault] ?? 0) === 0)).toEqual([])
  const total = (name: string): number => counts[`specification ${name}`] ?? 0
  expect(total('steps')).toBeGreaterThan(200_000)
  expect(total('chosen')).toBeGreaterThan(25 * seeds)
  expect(total('applied')).toBeGreaterThan(total('chosen'))
  expect(total('restarts')).toBeGreaterThan(3 * seeds)
  expect(total('ballots')).toBeGreaterThan(mode === 'basic' ? 25 * seeds : seeds)
}

describe('simulation', () => {
  test(
    '500 seeds and two simulated hours of each protocol have no violation, and one seed in a hundred gives the same trace twice',
    async () => {
      const { figures, failed, text } = await runSeeds({ modes, first: 1, count: seeds, threads })
      console.log(text)
      expect(
        failed.map(
          ({ mode, seed, isShort, violations }) =>
            `pnpm simulate --protocol ${mode} --seed ${seed}${isShort ? ' --short' : ''}: ${violations[0]?.kind} ${violations[0]?.message}`,
        ),
      ).toEqual([])
      for (const mode of modes) {
        const of = figures[mode]
        expect(of?.seeds).toBe(seeds)
        expect(of?.twice).toBe(seeds / 100)
        expect(of?.simulatedMs).toBeGreaterThan(2 * hour)
        if (coreOf(mode).isReplayed) requireReplayed(mode, of?.counts ?? {})
        // A seed that has lost too many disks or all keys skips the final checks. That must stay rare.
        const excused = (of?.counts['clusters without a quorum of disks'] ?? 0) + (of?.counts['clusters without keys'] ?? 0)
        expect(excused).toBeLessThan(seeds / 20)
        // The runs included multi-stream appends, filters and groups.
        for (const what of ['boundary appends appended', 'boundary appends refused', 'queries answered', 'group deliveries'])
          expect(of?.counts[what]).toBeGreaterThan(1_000)
        for (const what of ['boundary appends repeated', 'reservations appended', 'reservations refused'])
          expect(of?.counts[what]).toBeGreaterThan(200)
        // Clients changed retention, and nodes reclaimed space.
        for (const what of ['changes of retention answered', 'hidden events', 'pieces given back'])
          expect(of?.counts[what]).toBeGreaterThan(500)
        expect(of?.counts['changes after the healing']).toBeGreaterThan(150)
        if (mode === 'multi' || mode === 'raft') expect(of?.counts['leadersIsolated']).toBeGreaterThan(100)
        expect(of?.counts['movesAnnounced']).toBeGreaterThan(3)
        expect(of?.counts['mistypedAddresses']).toBeGreaterThan(100)
        expect(of?.counts['upgrades finished']).toBeGreaterThan(20)
      }
    },
    seedsMsMax,
  )

  // These seeds were found in runs of 20,000 seeds per mode. A node's disk had lost its last writes. But those writes
  // had not advanced the decided prefix, so the trace recorder wrongly concluded that they had survived.
  test.each([
    ['multi', 2957],
    ['multi', 7945],
  ] as const)('regression %s %i', async (mode, seed) => {
    expect((await runSeed({ mode, seed })).violations).toEqual([])
  })

  // When Synod's code changes, so does a seed's run. It may then no longer reach the situation in the test's title (see
  // CONTRIBUTING.md).
  test.each([
    ['fast', 9926, 'a node whose removal was under way when the others were healed need not serve'],
    ['multi', 17532, 'a node that was stopping when it was healed is checked once it is back'],
    ['multi', 7003, 'a node without a vote that was paused during an upgrade still runs the old version, and stops'],
    ['basic', 7750, 'a node with a new disk that was paused during an upgrade still runs the old version, and stops'],
    ['raft', 2465, 'a learner that rebuilds its read side is not held up by slow flushes after the healing'],
    ['multi', 11285, 'a learner that rebuilds its read side is not held up by slow flushes after the healing'],
    ['jetstream', 3729, 'a node forgets a key while the same keys arrive from a peer'],
    ['fast', 12518, 'an acknowledgement from an earlier generation does not answer the delivery of a later one'],
    ['fast', 17454, 'a store that was set back holds void entries after a seal that is missing from its chain'],
    ['raft', 20524, 'the simulator does not destroy a majority at a moment when only one of its nodes has applied a seal'],
    ['fast', 29448, 'a late tick hides an event during the final checks, and a group omits it'],
    ['basic', 31491, 'a late append reaches the subscribers during the final checks'],
    ['raft', 73041, 'the operator adds a node whose late removal has overtaken its replacement'],
    ['basic', 74916, 'the final checks end although the log grows while a slow disk is read'],
    ['basic', 50687, 'a node has enough time to join although a slow disk has to read a long log for it'],
    ['jetstream', 245830, 'a node has enough time to join although it waits for keys that no node has'],
  ] as const)('%s %i: %s', async (mode, seed, _why) => {
    expect((await runSeed({ mode, seed, isShort: true })).violations).toEqual([])
  })

  test('the same seed gives the same run, and a different seed a different one', async () => {
    const [first, second, other] = [
      await runSeed({ mode: 'multi', seed: 7 }),
      await runSeed({ mode: 'multi', seed: 7 }),
      await runSeed({ mode: 'multi', seed: 8 }),
    ]
    expect(second.traceHash).toBe(first.traceHash)
    expect(other.traceHash).not.toBe(first.traceHash)
  })
})
