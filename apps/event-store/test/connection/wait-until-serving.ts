import { setTimeout as sleep } from 'node:timers/promises'
import type { NodeFacade } from '../../src/node/node-facade.ts'

/** Polls, because a log does not announce every change of its state. */
export async function waitUntilServing(life: NodeFacade): Promise<void> {
  while (life.status().state !== 'serving') await sleep(5)
}
