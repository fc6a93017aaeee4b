import { know, leaders, propose, restart, withDecided, type Scene } from './scene.ts'

export const election: Scene = {
  id: 'election',
  title: 'An election',
  protocol: 'raft',
  nodes: 5,
  prepare: withDecided('tea', 'rice'),
  parts: [
    {
      text: 'Five nodes run Raft. Time is divided into terms, and each term has at most one leader. n1 leads term 1, and sends heartbeats. A new leader begins with an entry that does nothing, called a no-op. Here it is in slot 1.',
    },
    {
      text: 'n1 crashes. Each follower waits for a random time. The first one to time out asks whether the others have lost the leader too. Then it enters the next term and asks for their votes. A node votes once in a term, and only for a node whose log is at least as complete as its own.',
      begin: (world) => world.crash('n1'),
      until: (world) => leaders(world).length > 0,
    },
    {
      text: 'Three of five votes are enough. The new leader begins with a no-op, too. When that is decided, so is everything before it. Then the leader adds plum.',
      begin: (world) => propose(world, leaders(world)[0] ?? 'n2', 'plum'),
      until: (world) => know(world, 'plum'),
    },
    {
      text: 'n1 restarts. It learns of the new term, becomes a follower, and gets the entries that it missed.',
      begin: (world) => restart(world, 'n1'),
      until: (world) => know(world, 'plum'),
    },
  ],
}
