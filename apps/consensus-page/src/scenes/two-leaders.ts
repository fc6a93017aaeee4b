import { know, leaders, propose, withDecided, type Scene } from './scene.ts'

export const twoLeaders: Scene = {
  id: 'two-leaders',
  title: 'Two leaders',
  protocol: 'multi',
  nodes: 3,
  prepare: withDecided('tea'),
  parts: [
    { text: 'n1 leads. Soon it will be cut off from the others, but it will not crash. Can two leaders damage the log?' },
    {
      text: 'n1 is cut off, still believes that it leads, and accepts rice in slot 2. It cannot reach a majority, so rice is not chosen, and no service is told that it is. Meanwhile the others hear no heartbeat and elect a new leader.',
      begin: (world) => propose(world.cut('n1', 'n2').cut('n1', 'n3'), 'n1', 'rice'),
      until: (world) => leaders(world).some((id) => id !== 'n1'),
    },
    {
      text: 'For a moment there are two leaders. That does no harm: only the new one has the promises of a majority. It proposes plum, which is decided in slot 2.',
      begin: (world) => propose(world, leaders(world).find((id) => id !== 'n1') ?? 'n2', 'plum'),
      until: (world) => know(world, 'plum', ['n2', 'n3']),
    },
    {
      text: 'The links are restored. n1 learns that a higher ballot was promised, and follows the new leader. Its slot 2 now holds plum. rice was only accepted by n1 and never chosen, so it could be replaced.',
      begin: (world) => world.reconnect('n1', 'n2').reconnect('n1', 'n3'),
      until: (world) => know(world, 'plum') && leaders(world).length === 1,
    },
  ],
}
