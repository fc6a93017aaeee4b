import type { Dice } from '@synod/simulator/dice'
import type { Cluster } from '../machines/cluster.ts'
import type { Machine } from '../machines/machine.ts'

/** Returns a machine that is not the leader. */
export async function follower(cluster: Cluster, dice: Dice): Promise<Machine> {
  const leader = await cluster.leader()
  return dice.pick(cluster.machines.filter((machine) => machine !== leader))
}
