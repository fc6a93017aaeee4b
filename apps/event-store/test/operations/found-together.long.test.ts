/**
 * Tests real nodes that are started with `--found` instead of being set up with `synod init`. The founding protocol
 * itself is tested elsewhere, in virtual time.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ThreeMachines } from './three-machines.ts'

let machines: ThreeMachines
beforeAll(async () => void (machines = await ThreeMachines.prepare()), 60_000)
afterAll(() => machines?.[Symbol.asyncDispose](), 60_000)

test('nodes with empty databases found a cluster once all are running, and never a second one', { timeout: 120_000 }, async () => {
  machines.drawIds()
  for (const id of ['n1', 'n2']) machines.start(id, '--found')
  const reason = async (): Promise<string> => (await fetch(`${machines.url('n1')}/health/ready`)).text()
  await machines.until('n1 to wait for n3', async () => (await reason()).includes('n3 does not answer'))
  machines.start('n3', '--found')
  await machines.ready(...machines.ids)
  expect(machines.log('n1').map(({ event }) => event)).toContain('founding')
  expect(machines.ids.flatMap(errorsOf)).toEqual([])
  const append = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '[{"type":"Opened","data":{}}]' }
  expect((await fetch(`${machines.url('n2')}/streams/course-1`, append)).status).toBe(201)
  await Promise.all(machines.ids.map((id) => machines.stop(id)))
  for (const id of machines.ids) machines.start(id, '--found')
  await machines.ready(...machines.ids)
  expect(await (await fetch(`${machines.url('n3')}/streams/course-1`)).text()).toContain('Opened')

  // With a wrong connection string, a node seems to have an empty database. But its journal shows that it had a
  // different database before.
  await Promise.all(machines.ids.map((id) => machines.stop(id)))
  for (const id of machines.ids) {
    await machines.loseDatabase(id)
    machines.start(id, '--found')
  }
  for (const id of machines.ids)
    await machines.until(`${id} to found nothing`, async () =>
      (await (await fetch(`${machines.url(id)}/health/ready`)).text()).includes(
        `${id} will not found a new cluster, because it has lost its store`,
      ),
    )
  // These nodes are not waiting to found a cluster, so they report the error at once.
  await machines.until('all nodes to log an error', () => machines.ids.every((id) => errorsOf(id).includes('takesNoPart')), 30_000)
})

function errorsOf(id: string): readonly (string | undefined)[] {
  return machines.log(id).flatMap(({ level, event }) => (level === 'error' ? [event] : []))
}
