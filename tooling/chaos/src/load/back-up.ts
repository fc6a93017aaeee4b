import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../machines/cluster.ts'
import type { History } from './history.ts'

const betweenBackupsMilliseconds = 30_000

/**
 * Takes one backup after another. Each backup is verified immediately, because the next backup would repair any damage
 * in it, and so hide that damage. A backup may fail during a fault. The last backup is taken after the faults are over,
 * so it must succeed.
 */
export async function backUp(
  cluster: Pick<Cluster, 'synod' | 'verify'>,
  folder: string,
  history: History,
  over: AbortSignal,
): Promise<void> {
  for (let isLast = false; !isLast; await sleep(betweenBackupsMilliseconds, undefined, { signal: over }).catch(() => undefined)) {
    isLast = over.aborted
    try {
      await cluster.synod('backup', folder, '--keep', '2')
    } catch (error) {
      if (isLast) throw error
      continue
    }
    await cluster.verify(folder)
    history.backups++
  }
}
