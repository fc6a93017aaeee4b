/** Tests that the explorer finds violations, that its reductions lose nothing, and that clocks do not matter. */
import type { Effect, Input, Protocol, ProtocolDefinition } from '@synod/consensus'
import { protocol as fastPaxos, type FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { protocol as paxos, type PaxosMessage } from '@synod/consensus-paxos'
import { coreOf, modes } from '@synod/simulator'
import { explore, type Bounds } from '@synod/simulator/explorer'
import { describe, expect, it, vi } from 'vitest'

// Each test takes seconds, or minutes on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const small: Bounds = {
  core: 'basic',
  nodes: 3,
  proposers: 3,
  ballots: 2,
  rounds: 1,
  values: 2,
  slots: 1,
  crashes: 0,
  splitsSyncAndSend: false,
  hasSmallQuorum: false,
  statesMax: 2_000_000,
}
const multi: Bounds = { ...small, core: 'multi', proposers: 2 }
const fast: Bounds = { ...small, core: 'fast', nodes: 4, proposers: 2, ballots: 1 }
const raft: Bounds = { ...small, core: 'raft', proposers: 2, values: 0 }

/** Wraps a protocol core, and passes the effects of each step through `change`. */
function changed<M>(
  definition: ProtocolDefinition<M>,
  change: (effects: readonly Effect<M>[], input: Input<M>) => readonly Effect<M>[],
): ProtocolDefinition<M> {
  const wrap = (core: Protocol<M>): Protocol<M> => ({
    step: (input) => change(core.step(input), input),
    fork: () => wrap(core.fork()),
    digest: (rename) => core.digest(rename),
    get decidedHigh() {
      return core.decidedHigh
    },
    codec: core.codec,
  })
  return { ...definition, open: (opened) => wrap(definition.open(opened)) }
}

const changedPaxos =
  (change: (effects: readonly Effect<PaxosMessage>[], input: Input<PaxosMessage>) => readonly Effect<PaxosMessage>[]) =>
  (options: unknown): ProtocolDefinition<PaxosMessage> =>
    changed(paxos(options), change)

describe('single-decree Paxos', () => {
  it('holds in every state with 2 ballots and 2 values, and each state corresponds to one of the specification', async () => {
    const result = await explore(small)
    expect(result.violation).toBeUndefined()
    expect(result.isCut).toBe(false)
    expect(result.states).toBeGreaterThan(3_000)
    // At this size, the specification has 3,921 states. The explorer does not reach all of them, because its proposers
    // are also acceptors.
    expect(result.specification?.coverage?.states).toBe(3_921)
    expect(result.specification?.coverage?.covered).toBeGreaterThan(2_500)
    expect(result.specification?.stepCounts.length).toBeLessThanOrEqual(4)
  })

  it('holds if writing and sending are separate steps with a possible crash in between', async () => {
    const result = await explore({ ...small, ballots: 1, splitsSyncAndSend: true, crashes: 1 })
    expect(result.violation).toBeUndefined()
    expect(result.isCut).toBe(false)
    expect(result.states).toBeGreaterThan(500)
  })

  it('holds if one node begins a second round', async () => {
    const result = await explore({ ...small, proposers: 2, rounds: 2, values: 1 })
    expect(result.violation).toBeUndefined()
    expect(result.isCut).toBe(false)
  })

  it('finds a quorum that is too small, with the shortest trace', async () => {
    const { violation } = await explore({ ...small, hasSmallQuorum: true })
    expect(violation?.what).toMatch(/^agreement: slot 1 was decided as v[12] and as v[12]/)
    // There are two rounds, and each takes three steps: an offer, a prepare and a promise.
    expect(violation?.trace).toHaveLength(6)
  })

  it('reports that the search was cut short', async () => {
    expect(await explore({ ...small, statesMax: 100 })).toMatchObject({ isCut: true, violation: undefined })
  })
})

describe('Multi-Paxos', () => {
  it.each<[string, Bounds]>([
    ['2 slots', { ...multi, ballots: 1, slots: 2, values: 1, proposers: 1 }],
    ['1 slot, with a crash and restart', { ...multi, ballots: 1, values: 1, crashes: 1, proposers: 1 }],
  ])('holds in every state of %s', async (_, bounds) => {
    const result = await explore(bounds)
    expect(result.violation).toBeUndefined()
    expect(result.isCut).toBe(false)
    expect(result.states).toBeGreaterThan(2_000)
  })

  it('holds in the first states of 2 slots with a crash and restart', async () => {
    const bounds = { ...multi, ballots: 1, slots: 2, values: 1, crashes: 1, proposers: 1, statesMax: 100_000 }
    expect((await explore(bounds)).violation).toBeUndefined()
  })

  it('bug 2: holds in every state of a leader change with two commands, under any message loss', async () => {
    const result = await explore(multi)
    expect(result.violation).toBeUndefined()
    expect(result.isCut).toBe(false)
    expect(result.states).toBeGreaterThan(20_000)
  })

  it('bug 2: finds a promise that omits decided slots', async () => {
    const definition = changedPaxos((effects) =>
      effects.map((effect) =>
        effect.kind === 'send' && effect.message.kind === 'promise'
          ? { ...effect, message: { ...effect.message, decidedThrough: 0, slots: [] } }
          : effect,
      ),
    )
    expect((await explore(multi, { definition })).violation?.what).toMatch(/no quorum of 1b messages allows this value/)
  })

  it('finds a quorum that is too small', async () => {
    const { violation } = await explore({ ...multi, hasSmallQuorum: true })
    expect(violation?.what).toMatch(/^agreement/)
  })
})

describe('a digest omits only irrelevant state', () => {
  const bounds: readonly (readonly [string, Bounds])[] = [
    ['a second round', { ...small, proposers: 1, rounds: 2 }],
    ['a crash between write and send', { ...small, proposers: 1, ballots: 1, splitsSyncAndSend: true, crashes: 1 }],
    ['a leader change', multi],
    [
      'the first states of a leader that crashes and leads again',
      { ...multi, proposers: 1, rounds: 2, crashes: 1, values: 1, statesMax: 30_000 },
    ],
  ]

  it.each(bounds)(
    '%s: other clocks and seeds lead to the same nodes, and nodes that count as equal behave in the same way',
    async (_, of) => {
      const here = await explore(of, { checksMerged: true })
      const elsewhere = await explore(of, { clockMs: 7_000_000, seed: 99 })
      expect(here.mergedNodes).toBeGreaterThan(0)
      expect(elsewhere.nodesHash).toBe(here.nodesHash)
      expect(elsewhere.states).toBe(here.states)
    },
  )

  /** Replaces the digest of a core. */
  const told =
    (digest: (core: Protocol<PaxosMessage>, now: number) => string) =>
    (options: unknown): ProtocolDefinition<PaxosMessage> => {
      const wrap = (core: Protocol<PaxosMessage>, clock: { now: number }): Protocol<PaxosMessage> => ({
        step: (input) => {
          if (input.kind === 'tick') clock.now = input.now
          return core.step(input)
        },
        fork: () => wrap(core.fork(), { ...clock }),
        digest: () => digest(core, clock.now),
        get decidedHigh() {
          return core.decidedHigh
        },
        codec: core.codec,
      })
      const definition = paxos(options)
      return { ...definition, open: (opened) => wrap(definition.open(opened), { now: 0 }) }
    }
  const tiny: Bounds = { ...small, ballots: 1, splitsSyncAndSend: true }

  it('a digest that includes a time under an unexpected field name is detected', async () => {
    const definition = told((core, now) => `${core.digest()} lastTick:${now}`)
    expect((await explore(tiny, { definition, clockMs: 7_000_000 })).nodesHash).not.toBe((await explore(tiny, { definition })).nodesHash)
  })

  it('a digest that omits relevant state is detected', async () => {
    const definition = told((core) => core.digest().replace(/rounds:Map\{.*?\}\}/, ''))
    await expect(explore({ ...small, values: 1 }, { definition, checksMerged: true })).rejects.toThrow(/two nodes count as the same one/)
  })
})

describe('a planted fault is found', () => {
  it('a promise that is sent before it is durable', async () => {
    const definition = changedPaxos((effects) =>
      effects.map((effect) => (effect.kind === 'send' && effect.message.kind === 'promise' ? { ...effect, reveals: 'nothing' } : effect)),
    )
    expect((await explore({ ...small, splitsSyncAndSend: true }, { definition })).violation?.what).toMatch(
      /promise .* leaves before it is on disk/,
    )
  })

  it('a vote that is not persisted', async () => {
    const definition = changedPaxos((effects, input) =>
      input.kind === 'message' && input.message.kind === 'accept' ? effects.filter(({ kind }) => kind !== 'persist') : effects,
    )
    expect((await explore(small, { definition })).violation?.what).toMatch(/vote .* leaves before it is on disk/)
  })

  it('a promise that does not report the vote', async () => {
    const definition = changedPaxos((effects) =>
      effects.map((effect) =>
        effect.kind === 'send' && effect.message.kind === 'promise' ? { ...effect, message: { ...effect.message, slots: [] } } : effect,
      ),
    )
    expect((await explore(small, { definition })).violation?.what).toMatch(/no quorum of 1b messages allows this value/)
  })

  it('two values under one ballot', async () => {
    const definition = changedPaxos((effects) =>
      effects.flatMap((effect) => {
        if (effect.kind !== 'send' || effect.message.kind !== 'accept') return [effect]
        const other = effect.message.slots.map(({ index }) => ({ index, entry: new TextEncoder().encode('v2') }))
        return [effect, { ...effect, message: { ...effect.message, slots: other } }]
      }),
    )
    expect((await explore(small, { definition })).violation?.what).toMatch(/one value per ballot|another one was proposed/)
  })
})

describe('any core', () => {
  it.each<[string, Bounds, readonly string[]]>([
    ['Paxos, 2 rounds of each node', { ...small, proposers: 2, rounds: 2 }, ['slot 1 = v1', 'slot 1 = v2']],
    [
      'Paxos, a crash between write and send',
      { ...small, proposers: 2, ballots: 1, crashes: 1, splitsSyncAndSend: true },
      ['slot 1 = v1', 'slot 1 = v2'],
    ],
    ['Fast Paxos, a collision of 4 nodes and a classic round', fast, ['slot 1 = v1', 'slot 1 = v2']],
    ['Raft, two leaders', { ...raft, rounds: 2 }, ['slot 1 = noop']],
  ])('%s: holds in every state', async (_, bounds, decisions) => {
    const { violation, isCut, decisions: seen } = await explore(bounds)
    expect(violation).toBeUndefined()
    expect(isCut).toBe(false)
    expect(seen).toEqual(decisions)
  })

  it.each<[string, Bounds]>([
    ['basic', { ...small, proposers: 2, ballots: 1 }],
    ['fast', { ...fast, nodes: 3 }],
    ['fast, nodes exchanged', { ...fast, nodes: 5, ballots: 0 }],
    ['raft', { ...raft, ballots: 1 }],
  ])('%s: the reduced search reaches every message and decision that the full search reaches', async (_, bounds) => {
    const reduced = await explore(bounds)
    const whole = await explore(bounds, { isReduced: false })
    expect(reduced.messageSets).toBe(whole.messageSets)
    expect(reduced.decisions).toEqual(whole.decisions)
    expect(reduced.states).toBeLessThan(whole.states / 2)
  })
})

describe('a fault in any core is found', () => {
  it.each(modes.filter((mode) => coreOf(mode).explored !== undefined))(
    '%s: too small a quorum, within the default bounds',
    async (core) => {
      const { violation } = await explore({ ...small, ...coreOf(core).explored?.bounds, core, hasSmallQuorum: true })
      expect(violation?.what).toMatch(/^agreement/)
    },
  )

  it('a recovery that does not learn the votes of the fast round', async () => {
    const hide = (effect: Effect<FastPaxosMessage>): Effect<FastPaxosMessage> =>
      effect.kind === 'send' && effect.message.kind === 'promise'
        ? { ...effect, message: { ...effect.message, accepted: { round: 0, node: '', boot: 0 } } }
        : effect
    const definition = (options: unknown): ProtocolDefinition<FastPaxosMessage> =>
      changed(fastPaxos(options), (effects) => effects.map(hide))
    expect((await explore(fast, { definition })).violation?.what).toMatch(/^agreement/)
  })

  it('a node that decides an entry that it never wrote', async () => {
    const forget = (effect: Effect<FastPaxosMessage>): Effect<FastPaxosMessage> =>
      effect.kind === 'persist' ? { ...effect, operations: [] } : effect
    const definition = (options: unknown): ProtocolDefinition<FastPaxosMessage> => {
      const sound = fastPaxos(options)
      const forgetful = changed(sound, (effects) => effects.map(forget))
      return { ...sound, open: (opened) => (opened.self === 'n3' ? forgetful : sound).open(opened) }
    }
    const { violation } = await explore({ ...fast, nodes: 3 }, { definition })
    expect(violation?.what).toBe('n3: it decides index 1 with an entry that it never wrote there')
  })
})
