/**
 * Tests how real nodes recognize each other when a copy of a node runs elsewhere, and when all addresses change at
 * once.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ThreeMachines } from './three-machines.ts'

let machines: ThreeMachines
beforeAll(async () => {
  machines = await ThreeMachines.prepare()
  machines.drawIds()
  for (const { code } of await Promise.all(machines.ids.map((id) => machines.init(id)))) expect(code).toBe(0)
  for (const id of machines.ids) machines.start(id)
  await machines.ready(...machines.ids)
  // Write the addresses into the log as well.
  await machines.addAgain(...machines.ids)
}, 300_000)
afterAll(() => machines?.[Symbol.asyncDispose](), 60_000)

const readiness = async (id: string): Promise<string> => (await fetch(`${machines.url(id)}/health/ready`)).text()

test('a copy of a node that runs elsewhere is refused and says why, and the original keeps running', async () => {
  expect(await machines.stop('n3')).toBe(0)
  await machines.copy('n3')
  machines.start('n3')
  await machines.ready('n3')
  machines.start('copy')
  await machines.until('the copy to say what it is', async () => /another process at the address of n3/.test(await readiness('copy')))
  const leader = await machines.leader()
  expect(await machines.stop(leader)).toBe(0)
  machines.start(leader)
  await machines.ready(...machines.ids)
  expect(await readiness('copy')).toMatch(/another process at the address of n3/)
  // The process keeps running, and stops normally.
  expect(await machines.stop('copy')).toBe(0)
  for (const id of machines.ids) expect(machines.log(id).filter(({ event }) => event === 'failed')).toEqual([])
}, 300_000)

test('after all addresses change, the config files are sufficient, and `members add` corrects the log', async () => {
  await Promise.all(machines.ids.map((id) => machines.stop(id)))
  await machines.move(...machines.ids)
  for (const id of machines.ids) machines.start(id)
  await machines.ready(...machines.ids)
  await machines.addAgain(...machines.ids)
  await machines.ready(...machines.ids)
  // A node looks for a peer at the addresses in its config file and in the log, so an outdated one would be listed too.
  await expect
    .poll(async (): Promise<unknown> => (await fetch(`${machines.url('n1')}/node/checkup`)).json())
    .toMatchObject({ links: ['n2', 'n3'].map((peer) => ({ peer, addresses: [machines.address(peer)] })) })
}, 300_000)
