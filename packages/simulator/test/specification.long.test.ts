import { hostProtocol, majority, type Quorums } from '@synod/consensus'
import { protocol } from '@synod/consensus-paxos'
import { LogletCluster } from '@synod/log/loglet-conformance'
import { eventText, modelStates, PaxosModel, replay, TraceRecorder, type SpecificationEvent } from '@synod/simulator/specification'
import { describe, expect, it } from 'vitest'

/** Returns a model in which any majority of the acceptors is a quorum in both phases. */
function majorityModel(acceptors: number, ballots: number, values: number): PaxosModel {
  const isQuorum = (set: number): boolean => set.toString(2).replaceAll('0', '').length * 2 > acceptors
  return new PaxosModel({ acceptors, ballots, values, isPhase1Quorum: isQuorum, isPhase2Quorum: isQuorum })
}

const entry = (text: string): Uint8Array => new TextEncoder().encode(text)

/**
 * Records a run of a cluster whose network loses, duplicates and delays messages, while one node after another crashes.
 */
async function recordedRun(
  mode: 'basic' | 'multi',
  seed: number,
): Promise<{ trace: SpecificationEvent[]; quorums: Quorums; offered: number }> {
  const recorder = new TraceRecorder()
  const cluster = new LogletCluster(() => hostProtocol(recorder.watch(protocol({ mode }))), 3, seed)
  cluster.network.faults.set(
    {},
    { lossRate: 0.15, duplicateRate: 0.3, delayMsMin: 0, delayMsMax: 40, stragglerRate: 0.05, stragglerMsMax: 3_000 },
  )
  await cluster.start()
  await cluster.scheduler.run(3_000)
  let offered = 0
  for (let round = 0; round < 12; round++) {
    const offers = [...cluster.nodes.values()].map(({ id, loglet }) => loglet.offer(entry(`${id}-${round}`)))
    void Promise.all(offers).then((outcomes) => (offered += outcomes.filter((outcome) => outcome === 'offered').length))
    await cluster.scheduler.run(400)
    if (round % 3 === 2) {
      const [id] = [...cluster.nodes.keys()].slice(round % 2)
      await cluster.crash(id!)
      await cluster.scheduler.run(1_500)
      await cluster.startNode(id!)
      await cluster.scheduler.run(2_000)
    }
  }
  await cluster.scheduler.run(5_000)
  await cluster.close()
  return { trace: recorder.trace, quorums: majority(cluster.members), offered }
}

describe('the model of the specification', () => {
  it('has 185,369 states with 3 acceptors, 3 ballots and 2 values, the same number as in TLC and spin', () => {
    const states = modelStates(majorityModel(3, 3, 2))
    expect(states.keys.size).toBe(185_369)
    expect(states.depth).toBe(24)
  })

  it('refines consensus, and has chosen a value once the highest ballot has no steps left', () => {
    const model = majorityModel(3, 2, 2)
    const seen = new Set<string>()
    const open = [model.initial()]
    for (let state = open.pop(); state !== undefined; state = open.pop()) {
      const actions = [...model.actions(state)]
      const chosen = [...model.chosen(state)]
      // When ballot 2, the highest one, has nothing left to do, a value must be chosen.
      if (actions.every(({ ballot }) => ballot < 2)) expect(chosen).toHaveLength(1)
      for (const action of actions) {
        const next = state.slice()
        model.perform(next, action)
        if (chosen.length > 0) expect([...model.chosen(next)]).toEqual(chosen)
        if (seen.has(model.key(next))) continue
        seen.add(model.key(next))
        open.push(next)
      }
    }
    expect(seen.size + 1).toBe(3_921)
  })

  it('chooses two values if some quorums do not intersect', () => {
    const isQuorum = (set: number): boolean => set !== 0
    const model = new PaxosModel({ acceptors: 2, ballots: 2, values: 2, isPhase1Quorum: isQuorum, isPhase2Quorum: isQuorum })
    expect(() => modelStates(model)).toThrow(/two values are chosen/)
  })
})

describe.each(['basic', 'multi'] as const)('a run of %s', (mode) => {
  it.each([1, 2, 3, 4, 5, 6])('is allowed by the specification, seed %i', async (seed) => {
    const { trace, quorums, offered } = await recordedRun(mode, seed)
    const replayed = replay(trace, quorums)
    expect(offered).toBeGreaterThan(10)
    expect(replayed.chosen).toBeGreaterThanOrEqual(offered)
    expect(replayed.steps).toBeGreaterThan(100)
    expect(replayed.ballots).toBeGreaterThan(mode === 'basic' ? 10 : 1)
  })
})

describe('the replay of a trace', () => {
  const quorums = majority(['n1', 'n2', 'n3'])
  const low = { round: 1, node: 'n1', boot: 1 }
  const high = { round: 2, node: 'n2', boot: 1 }

  it.each(['slot', 'suffix'] as const)('refuses an acceptor that breaks its promise for a %s', (scope) => {
    const perSlot = scope === 'slot' ? { index: 1 } : {}
    const trace: SpecificationEvent[] = [
      { kind: '1a', ballot: low, scope, index: 1 },
      { kind: '1b', node: 'n1', ballot: low, ...perSlot },
      { kind: '1b', node: 'n2', ballot: low, ...perSlot },
      { kind: '2a', ballot: low, index: 1, value: 'aa' },
      { kind: '1a', ballot: high, scope, index: 1 },
      { kind: '1b', node: 'n3', ballot: high, ...perSlot },
    ]
    expect(replay(trace, quorums).steps).toBe(6)
    expect(() => replay([...trace, { kind: '2b', node: 'n3', ballot: low, index: 1, value: 'aa' }], quorums)).toThrow(
      /it has promised 2\.n2\.1/,
    )
    expect(() => replay([...trace, { kind: '1b', node: 'n3', ballot: low, ...perSlot }], quorums)).toThrow(/it has promised 2\.n2\.1/)
    expect(eventText(trace[0]!)).toBe(`1a 1.n1.1 for slot 1${scope === 'slot' ? '' : ' and up'}`)
  })

  it('refuses an accepted entry that does not raise the promise for every slot', () => {
    const trace: SpecificationEvent[] = [
      { kind: '1a', ballot: low, scope: 'suffix', index: 1 },
      { kind: '1b', node: 'n1', ballot: low },
      { kind: '1b', node: 'n2', ballot: low },
      { kind: '2a', ballot: low, index: 1, value: 'aa' },
      { kind: '2b', node: 'n3', ballot: low, index: 1, value: 'aa' },
    ]
    expect(() => replay(trace, quorums)).toThrow(/it has promised nothing/)
    expect(replay(trace.toSpliced(4, 0, { kind: '1b', node: 'n3', ballot: low }), quorums).steps).toBe(6)
  })
})

it('only a node that has learned another decision may acknowledge an old ballot, and that does not count as a vote', () => {
  const quorums = majority(['n1', 'n2', 'n3', 'n4', 'n5'])
  const low = { round: 1, node: 'n1', boot: 1 }
  const high = { round: 2, node: 'n3', boot: 1 }
  const promises = (ballot: typeof low, nodes: readonly string[]): SpecificationEvent[] =>
    nodes.map((node) => ({ kind: '1b', node, ballot }))
  const votes = (ballot: typeof low, value: string, nodes: readonly string[]): SpecificationEvent[] =>
    nodes.map((node) => ({ kind: '2b', node, ballot, index: 1, value }))
  const before: SpecificationEvent[] = [
    { kind: '1a', ballot: low, scope: 'suffix', index: 1 },
    ...promises(low, ['n1', 'n2', 'n4']),
    { kind: '2a', ballot: low, index: 1, value: 'aa' },
    ...votes(low, 'aa', ['n1']),
    { kind: '1a', ballot: high, scope: 'suffix', index: 1 },
    ...promises(high, ['n3', 'n4', 'n5']),
    { kind: '2a', ballot: high, index: 1, value: 'bb' },
    ...votes(high, 'bb', ['n3', 'n4', 'n5']),
  ]
  const learned: SpecificationEvent = { kind: 'learned', node: 'n2', index: 1, value: 'bb' }
  const yes = (node: string): SpecificationEvent => ({ kind: 'says2b', node, ballot: low, index: 1 })
  expect(replay([...before, learned, yes('n2')], quorums)).toMatchObject({ steps: 15, stutters: 1, chosen: 1 })
  expect(() => replay([...before, yes('n2')], quorums)).toThrow(/its vote is not durable, and it does not know the decision/)
  expect(() => replay([...before, learned, yes('n4')], quorums)).toThrow(/it has promised 2\.n3\.1 for every slot/)
})

it('refuses a promise that omits a vote', () => {
  const quorums = majority(['n1', 'n2', 'n3'])
  const first = { round: 1, node: 'n1', boot: 1 }
  const second = { round: 2, node: 'n2', boot: 1 }
  const nothing = { decidedThrough: 0, decided: [], votes: [] }
  const trace: SpecificationEvent[] = [
    { kind: '1a', ballot: first, scope: 'slot', index: 1 },
    { kind: '1b', node: 'n1', ballot: first, report: nothing },
    { kind: '1b', node: 'n2', ballot: first, report: nothing },
    { kind: '2a', ballot: first, index: 1, value: 'aa' },
    { kind: '2b', node: 'n1', ballot: first, index: 1, value: 'aa' },
    { kind: '1a', ballot: second, scope: 'slot', index: 1 },
  ]
  expect(replay(trace, quorums)).toMatchObject({ steps: 6, stutters: 0, chosen: 0 })
  const honest = { ...nothing, votes: [{ index: 1, ballot: first, value: 'aa' }] }
  expect(replay([...trace, { kind: '1b', node: 'n1', ballot: second, report: honest }], quorums).steps).toBe(7)
  expect(() => replay([...trace, { kind: '1b', node: 'n1', ballot: second, report: nothing }], quorums)).toThrow(
    /it voted under 1\.n1\.1, but says otherwise/,
  )
})
