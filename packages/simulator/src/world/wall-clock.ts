/**
 * Wall clocks, each of which is slightly wrong. The first node's clock may be wrong by years, sometimes by a different
 * amount at each reading. In some seeds, the clocks of all nodes but the last one jump together and later return to the
 * right time, like the clocks of machines that share an NTP server.
 */
import type { Random } from './random.ts'
import type { NodeEnvironment } from './node-environment.ts'

/** Milliseconds since 1970 at the start of a run. */
export const wallStartMs = 1_700_000_000_000

/** How long a clock stays wrong after a jump, as a fraction of the time between two jumps. */
const jumpShare = 0.2

export interface WallOptions {
  /** The speed of the clock relative to true time. At 1, the clock does not drift. */
  readonly rate: number
  /** The index of the node among the members. */
  readonly at: number
  readonly random: Random
}

export function drawWall({ world, plan }: Pick<NodeEnvironment, 'world' | 'plan'>, { rate, at, random }: WallOptions): () => number {
  const { clockMsMax, outlierMs, redrawsOutlier, jumpMs, jumpEveryMs } = plan.retention
  const offset = random.between(-clockMsMax, clockMsMax)
  const isOutlier = at === 0 && outlierMs !== 0
  const jumps = at === 0 || at < plan.nodes - 1
  return () => {
    const right = wallStartMs + world.now * rate + offset
    const jump = Math.ceil(world.now / jumpEveryMs)
    // Each jump is larger than the one before. A node may have accepted the wrong time during an earlier jump, and a
    // second jump of the same size would then have no effect on that node.
    if (jumps && jump * jumpEveryMs - world.now < jumpEveryMs * jumpShare) return right + jump * jumpMs
    return isOutlier ? right + outlierMs * (redrawsOutlier ? random.between(-1, 1) : 1) : right
  }
}
