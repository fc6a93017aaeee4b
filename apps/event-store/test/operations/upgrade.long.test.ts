/**
 * Upgrades a running cluster under load, one node at a time. The old build is the last commit of the main branch. The
 * new build is the current code, extended with a newer format of every command.
 */
import { join } from 'node:path'
import { checkOutBuild, lastOfMain } from '@synod/other-build'
import { expect, test } from 'vitest'
import { readAll } from '../e2e/client.ts'
import { SteadyClients } from './steady-clients.ts'
import { main, root, ThreeMachines } from './three-machines.ts'

/**
 * Upgrades are supported starting with the first commit on main that has this file. That commit was the last one to
 * change a format without following decision 0062.
 */
const firstSupported = 'packages/log/src/epochs/catch-up.ts'
const nextBuild = join(root, 'apps/event-store/test/fixtures/next-build.ts')

test(
  'a cluster running the last commit of main is upgraded under load, and then begins to use new formats',
  { timeout: 300_000 },
  async ({ signal }) => {
    await using stack = new AsyncDisposableStack()
    const commit = await lastOfMain(firstSupported)
    const former = commit === undefined ? undefined : stack.adopt(await checkOutBuild(commit, signal), (build) => build.remove())
    const machines = stack.use(await ThreeMachines.prepare())
    const formerMain = join(former?.root ?? root, 'apps/event-store/src/main.ts')
    machines.drawIds()
    for (const id of machines.ids) {
      machines.install(id, formerMain)
      expect(await machines.init(id)).toMatchObject({ code: 0 })
      machines.start(id)
    }
    await machines.ready(...machines.ids)

    const formatsAt = async (id: string): Promise<unknown> =>
      ((await (await fetch(`${machines.url(id)}/cluster`)).json()) as { formats: unknown }).formats
    const clients = new SteadyClients(
      machines.ids.map((id) => machines.url(id)),
      4,
      50,
    )
    for (const id of machines.ids) {
      expect(await formatsAt(id)).toEqual({ log: 1, commands: 1 })
      expect(await machines.stop(id)).toBe(0)
      machines.install(id, '--import', nextBuild, main)
      machines.start(id)
      await machines.ready(id)
      const { length } = clients.acknowledged
      await machines.until('appends to go on', () => clients.acknowledged.length > length + 50)
    }
    for (const id of machines.ids)
      await machines.until(`${id} to use the new formats`, async () => JSON.stringify(await formatsAt(id)) === '{"log":1,"commands":2}')
    const { length } = clients.acknowledged
    await machines.until('appends to go on', () => clients.acknowledged.length > length + 50)
    await clients.stop()
    console.log(
      `upgraded from ${commit ?? 'this build, because there is no git history'}: ${clients.acknowledged.length} appends, answers after which clients tried again:`,
      clients.retried,
    )

    const events = await readAll(machines.url('n1'), 'linearizable')
    const positions = new Map(events.map(({ id, position }) => [id, position]))
    for (const { id, position } of clients.acknowledged) expect(positions.get(id)).toBe(position)
    expect(events).toHaveLength(clients.acknowledged.length)
    for (const id of ['n2', 'n3']) expect(await readAll(machines.url(id), 'linearizable')).toEqual(events)

    // The cluster already uses the new format, so a node cannot return to the previous version.
    await machines.stop('n3')
    machines.install('n3', formerMain)
    machines.start('n3')
    expect(await machines.ended('n3')).toBe(78)
    expect(machines.log('n3').at(-1)).toMatchObject({
      event: 'failed',
      code: 'unknown_version',
      msg: expect.stringMatching(/start n3 with the version that the other nodes run/) as string,
    })
  },
)
