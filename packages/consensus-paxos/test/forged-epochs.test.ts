/** Anybody can send frames with a member's id. These tests send forged frames of an epoch that no node has begun. */
import { ByteWriter } from '@synod/codec'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { LogCluster } from './log-cluster.ts'

const neverBegun = 4_000_000_000
const hintChannel = 3

let cluster: LogCluster

beforeEach(async () => {
  cluster = await LogCluster.open()
})

afterEach(async () => {
  await cluster.close()
})

async function forge(): Promise<void> {
  for (const id of cluster.members) {
    await cluster.impersonate(id, hintChannel, new ByteWriter().u53(neverBegun).finish())
    await cluster.impersonate(id, 1, new Uint8Array(10), neverBegun)
  }
}

const epochs = (): number[] => cluster.members.map((id) => cluster.node(id).log.status().epoch)
const learners = (): string[] => cluster.members.filter((id) => cluster.node(id).log.status().role === 'learner')

test('a node stays in an epoch until a member shows the seal', async () => {
  const started = new Set(cluster.members.map((id) => cluster.node(id)))
  await forge()
  // A node that had left its epoch would soon restart and vote again, so its role alone would not show the mistake.
  const restarted = cluster.members.filter((id) => !started.has(cluster.node(id)))
  expect(restarted).toEqual([])
  expect(learners()).toEqual([])
  expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered' })
  expect(epochs()).toEqual([1, 1, 1])
})

test('a node stays in an epoch even if it hears of a later one while it starts', async () => {
  await cluster.crash('n3')
  const starting = cluster.start('n3')
  await forge()
  await starting
  expect(learners()).toEqual([])
  await cluster.crash('n2')
  expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered' })
})

test('a node ignores frames of an earlier epoch from a node that only its transport knows', async () => {
  await cluster.crash('n3')
  await cluster.change('n1', { kind: 'remove', node: 'n3' })
  await cluster.converge()
  await cluster.crash('n1')
  await cluster.wait(cluster.start('n1', ['n1', 'n2']))
  cluster.node('n1').transport.connect('n3', ['n3'])
  await cluster.wait(cluster.start('n3'))
  await cluster.scheduler.run(5000)
  expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered' })
})

test('a node that has heard of a forged epoch still follows the others into the real one', async () => {
  await cluster.crash('n3')
  await cluster.change('n1', { kind: 'switch', protocol: 'paxos', protocolOptions: 'basic' })
  await cluster.start('n3')
  await forge()
  await cluster.until(() => cluster.node('n3').log.status().state === 'serving' && cluster.node('n3').log.status().epoch === 2, 2000)
  await cluster.crash('n1')
  expect(await cluster.propose('n2', 'on')).toMatchObject({ kind: 'answered' })
})
