import { holds, know, leaders, propose, restart, withDecided, type Scene } from './scene.ts'

export const leaderDies: Scene = {
  id: 'leader-dies',
  title: 'The leader dies',
  protocol: 'multi',
  nodes: 3,
  prepare: withDecided('tea'),
  parts: [
    {
      text: 'Multi-Paxos has a leader, here n1. Each of the others has given it a single promise that covers all slots. This is what Synod uses by default.',
    },
    {
      text: 'So an entry needs only one round trip: n1 asks the others to accept rice, and when one of them has it on disk, a majority has it. Then n1 tells the others that it is decided.',
      begin: (world) => propose(world, 'n1', 'rice'),
      until: (world) => know(world, 'rice'),
    },
    {
      text: 'The link to n3 breaks, and n1 proposes plum. Only n2 receives it, and writes it to its disk. Its answer is on the way to n1.',
      begin: (world) => propose(world.cut('n1', 'n3'), 'n1', 'plum'),
      until: (world) => holds(world, 'plum', 'n2'),
    },
    {
      text: 'Kill the leader: n1 crashes before the answer arrives. The others hear no more heartbeats. After a random time, one of them asks for promises for all later slots, and learns which entries were accepted. n2 has plum, so the new leader gets plum decided under its own ballot.',
      begin: (world) => world.crash('n1'),
      until: (world) => leaders(world).length > 0 && know(world, 'plum'),
    },
    {
      text: 'n1 restarts, follows the new leader and repairs its log. Nothing that was decided is lost, and no service had to do anything.',
      begin: (world) => restart(world.reconnect('n1', 'n3'), 'n1'),
      until: (world) => know(world, 'plum'),
    },
  ],
}
