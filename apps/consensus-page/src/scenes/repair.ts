import { know, propose, restart, withDecided, type Scene } from './scene.ts'

/**
 * This scene shows the problem that originally motivated Synod. `packages/consensus-paxos/test/article.test.ts` tests
 * the same problem packet by packet.
 */
export const repair: Scene = {
  id: 'repair',
  title: 'The lost decision',
  protocol: 'basic',
  nodes: 3,
  prepare: withDecided('tea', 'rice'),
  parts: [
    {
      text: 'Three nodes keep the same list: the log. An entry is chosen when a majority, here two of three nodes, has accepted it. Then its slot can never change again. A node that knows this marks the slot as decided, like slots 1 and 2.',
    },
    {
      text: 'n1 is cut off and misses what follows. n3 proposes plum for slot 3. It first asks for promises, and then asks the others to accept plum. n2 accepts it. Together with n3, that is a majority, so plum is chosen. So far, only n3 knows.',
      begin: (world) => propose(world.cut('n1', 'n2').cut('n1', 'n3'), 'n3', 'plum'),
      until: (world) => know(world, 'plum', ['n3']),
    },
    {
      text: 'n3 crashes before it can tell anybody. n1 has nothing in slot 3. n2 has accepted plum, but cannot know that it was chosen. The only node that knew is dead. Is plum lost?',
      begin: (world) => world.crash('n3').reconnect('n1', 'n2'),
    },
    {
      text: 'n1 is back and wants salt in slot 3. It has to ask for promises first. When its ballot is high enough, n2 promises, and reports that it has accepted plum. So plum may have been chosen, and n1 must finish it before its own entry. salt gets slot 4.',
      begin: (world) => propose(world, 'n1', 'salt'),
      until: (world) => know(world, 'plum') && know(world, 'salt'),
    },
    {
      text: 'n3 restarts with what is on its disk, and gets what it missed. All three logs are identical, and plum was never lost. This always works, because any two majorities have a node in common, and that node remembers.',
      begin: (world) => restart(world.reconnect('n1', 'n3'), 'n3'),
      until: (world) => know(world, 'salt'),
    },
  ],
}
