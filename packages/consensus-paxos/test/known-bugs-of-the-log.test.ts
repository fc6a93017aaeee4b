/**
 * Tests for known bugs of real systems that appear only in the log above the core. The numbers are the same as in
 * known-bugs.test.ts.
 */
import { afterEach, describe, expect, test } from 'vitest'
import { command, LogCluster } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

test.each(['disk_full', 'unavailable'] as const)(
  'bug 6: a leader whose disk fails (%s) stops and never acknowledges again, even if the disk recovers, and the others continue',
  async (code) => {
    cluster = await LogCluster.open()
    const broken = cluster.node('n1').log.status().leader!
    const [other] = cluster.members.filter((id) => id !== broken)
    cluster.disks(broken).log.fail(code)
    const lost = await cluster.wait(cluster.node(broken).log.propose(command('unsure')))
    expect(lost).toEqual({ kind: 'unknown', why: 'closed' })
    expect(cluster.node(broken).failures).toMatchObject([{ name: 'StoreError', code }])
    cluster.disks(broken).log.repair()
    await cluster.scheduler.run(10_000)
    expect(cluster.node(broken).log.status().state).toBe('stopped')
    expect(await cluster.node(broken).log.propose(command('never'))).toEqual({ kind: 'never', why: 'notServing' })
    expect(cluster.node(broken).failures).toHaveLength(1)
    await cluster.propose(other!, 'without it')
    expect(cluster.node(other!).list).toContain('without it')
    expect(cluster.node(other!).log.status().leader).not.toBe(broken)
    expect(cluster.node(broken).list).toEqual([])
  },
)

describe.each(['multi', 'basic'] as const)('bug 7: a wiped node does not vote (%s)', (mode) => {
  test('bug 7: with one node down, a wiped node does not complete the quorum, and nothing acknowledged is lost', async () => {
    cluster = await LogCluster.open({ mode })
    // n2 and n3 acknowledge this entry while n1 is down, so n1 does not have it.
    await cluster.crash('n1')
    expect(await cluster.propose('n2', 'acknowledged')).toMatchObject({ kind: 'answered', output: 1 })
    await cluster.wipe('n3')
    await cluster.crash('n2')
    await cluster.start('n1')
    await cluster.scheduler.run(20_000)
    expect(cluster.node('n3').log.status()).toMatchObject({ state: 'wiped', applied: 0 })
    expect(cluster.node('n1').log.status().state).toBe('unavailable')
    expect(cluster.node('n1').list).toEqual([])
    expect(await cluster.node('n1').log.propose(command('too early'))).toEqual({ kind: 'never', why: 'notServing' })
    expect(await cluster.node('n3').log.propose(command('too early'))).toEqual({ kind: 'never', why: 'notServing' })
    await expect(cluster.node('n3').log.read()).rejects.toMatchObject({ code: 'unavailable' })
    // n2, which also has the entry, returns, so there is a quorum again.
    await cluster.start('n2')
    expect(await cluster.propose('n1', 'later')).toMatchObject({ kind: 'answered', output: 2 })
    expect(cluster.node('n1').list).toEqual(['acknowledged', 'later'])
    expect(cluster.node('n3').log.status()).toMatchObject({ state: 'wiped', applied: 0 })
  })

  test('bug 7: a wiped node that is founded again has a different incarnation, and the others ignore it', async () => {
    cluster = await LogCluster.open({ mode })
    await cluster.crash('n2')
    await cluster.wipe('n3', 'ef'.repeat(16))
    await cluster.scheduler.run(20_000)
    expect(cluster.node('n1').log.status().state).toBe('unavailable')
    expect(cluster.node('n1').log.counters()['dropped_cluster']).toBeGreaterThan(10)
    expect(await cluster.node('n1').log.propose(command('too early'))).toEqual({ kind: 'never', why: 'notServing' })
    expect(cluster.node('n1').list).toEqual([])
  })

  test('bug 7: two wiped nodes do not form a new cluster', async () => {
    cluster = await LogCluster.open({ mode })
    for (const id of ['n1', 'n2']) await cluster.wipe(id)
    await cluster.scheduler.run(20_000)
    for (const id of ['n1', 'n2']) {
      expect(cluster.node(id).log.status().state).toBe('wiped')
      expect(await cluster.node(id).log.propose(command('too early'))).toEqual({ kind: 'never', why: 'notServing' })
    }
    expect(cluster.node('n3').log.status().state).toBe('unavailable')
  })
})

describe('bug 16: a command is executed at most once', () => {
  /**
   * The delays between the proposal and the crash, in milliseconds. They place the crash before any message, between
   * the phases, after the decision, and after the answer.
   */
  const moments = [0, 1, 2, 3, 4, 5, 8, 40]
  const cases = moments.flatMap((ms) => (['multi', 'basic'] as const).map((mode) => ({ mode, ms })))

  test.each(cases)('bug 16: $mode, when the leader crashes after $ms ms and it is offered again', async ({ mode, ms }) => {
    cluster = await LogCluster.open({ mode })
    await cluster.propose('n1', 'before')
    const leader = cluster.node('n1').log.status().leader ?? 'n1'
    const [proposer] = cluster.members.filter((id) => id !== leader)
    const answered = cluster.node(proposer!).log.propose(command('again'))
    await cluster.scheduler.run(ms)
    await cluster.crash(leader)
    expect(await cluster.wait(answered)).toMatchObject({ kind: 'answered', output: 2 })
    await cluster.start(leader)
    await cluster.converge()
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(['before', 'again'])
  })

  test.each(cases)('bug 16: $mode, when its proposer crashes after $ms ms and then proposes other commands', async ({ mode, ms }) => {
    cluster = await LogCluster.open({ mode })
    const proposer = cluster.node('n1').log.status().leader ?? 'n1'
    for (const body of ['1', '2', '3']) await cluster.propose(proposer, body)
    const lost = cluster.node(proposer).log.propose(command('unsure'))
    await cluster.scheduler.run(ms)
    await cluster.crash(proposer)
    const { kind } = await lost
    await cluster.start(proposer)
    for (const body of ['4', '5']) expect(await cluster.propose(proposer, body)).toMatchObject({ kind: 'answered' })
    await cluster.converge()
    const { list } = cluster.node(proposer)
    expect(list.filter((body) => body !== 'unsure')).toEqual(['1', '2', '3', '4', '5'])
    expect(list.filter((body) => body === 'unsure').length).toBeOneOf(kind === 'answered' ? [1] : kind === 'never' ? [0] : [0, 1])
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(list)
  })
})

describe('bug 17: the log, not a clock, determines whether a command was already executed', () => {
  /** The clock of n2 is a day ahead and runs a tenth too fast. The clock of n3 runs a tenth too slow. */
  const clocks = { n1: { rate: 1, offsetMs: 0 }, n2: { rate: 1.1, offsetMs: 86_400_000 }, n3: { rate: 0.9, offsetMs: 0 } }

  test('bug 17: replicas with different clocks, one of them restarted, execute the same commands after a long pause', async () => {
    cluster = await LogCluster.open({ clocks })
    for (const id of cluster.members) await cluster.propose(id, `early ${id}`)
    await cluster.scheduler.run(300_000)
    await cluster.crash('n3')
    await cluster.scheduler.run(60_000)
    await cluster.start('n3')
    for (const id of cluster.members) expect(await cluster.propose(id, `late ${id}`)).toMatchObject({ kind: 'answered' })
    await cluster.converge()
    const all = ['early n1', 'early n2', 'early n3', 'late n1', 'late n2', 'late n3']
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(all)
  })
})
