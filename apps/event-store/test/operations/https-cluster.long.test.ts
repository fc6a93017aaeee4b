import { expect, test } from 'vitest'
import { ThreeMachines } from './three-machines.ts'

test('with HTTPS, nodes and commands need only the config file to trust each other', { timeout: 180_000 }, async () => {
  await using machines = await ThreeMachines.prepare()
  machines.drawIds()
  machines.useHttps()
  for (const what of ['authority', 'node']) expect(await machines.run('n1', 'certificates', what)).toMatchObject({ code: 0 })
  for (const id of machines.ids) {
    expect(await machines.init(id)).toMatchObject({ code: 0 })
    machines.start(id)
  }
  // If a node cannot ask another one for its state, it reports that node as unreachable.
  await machines.until('the nodes to see each other', async () => {
    const { printed } = await machines.run('n1', 'members', 'list', '--json', '--timeout', '60')
    return printed.match(/"state":"serving"/g)?.length === 3
  })
  expect(await machines.run('n2', 'append', 'course-1', 'CourseOpened')).toMatchObject({
    code: 0,
    printed: expect.stringContaining('position 1') as string,
  })
  expect(await machines.run('n3', 'compare', machines.url('n1'), machines.url('n2'))).toMatchObject({ code: 0 })
})
