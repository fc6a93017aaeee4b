/** Compares this build with another commit. */
import { checkOutBuild } from '@synod/other-build'
import { BenchError } from './bench-error.ts'
import {
  compareClusters,
  comparedReport,
  ratioOf,
  type CompareClustersOptions,
  type ComparedCluster,
  type ComparedFigures,
} from './compare-clusters.ts'
import { buildShareMin } from './goals.ts'
import type { StoreKey } from './target.ts'

const thisBuild = 'this build'

/** The stores that can be compared between two builds, and how each is set up. */
const clusters: Partial<Record<StoreKey, Omit<ComparedCluster, 'name'>>> = {
  synod: {},
  'synod-http': { prepare: ([_client, http]) => http! },
  'synod-nats': { store: { transport: 'nats' } },
}

export interface AgainstOptions extends CompareClustersOptions {
  /** The store to measure. The list must have exactly one entry. Default: `synod`. */
  readonly stores?: readonly StoreKey[] | undefined
}

/** Measures appends on both builds, and cleans up afterwards. @throws BenchError, or the signal's reason */
export async function benchAgainst(commit: string, options: AgainstOptions): Promise<ComparedFigures[]> {
  const { stores = ['synod'], report, signal } = options
  const cluster = stores.length === 1 ? clusters[stores[0]!] : undefined
  if (cluster === undefined)
    throw new BenchError(`--against compares one store at a time: give --only one of ${Object.keys(clusters).join(', ')}`)
  report(`checking out ${commit}`)
  const build = await checkOutBuild(commit, signal).catch((error: unknown) => {
    signal.throwIfAborted()
    throw new BenchError((error as Error).message)
  })
  try {
    const other = { ...cluster, name: commit, store: { ...cluster.store, root: build.root } }
    return await compareClusters([other, { ...cluster, name: thisBuild }], options)
  } finally {
    await build.remove()
  }
}

/** Formats the comparison. The report ends with a warning for each load at which this build is clearly slower. */
export function againstReport(commit: string, figures: readonly ComparedFigures[]): string {
  const warnings = figures.flatMap((measured) => {
    const ratio = ratioOf(measured, 'appendsPerSecond')
    if (ratio >= buildShareMin) return []
    return `WARNING    with ${measured.inFlight} in flight, this build reaches only × ${ratio.toFixed(2)} of the appends/s of ${commit}`
  })
  return [comparedReport([commit, thisBuild], figures), ...warnings].join('\n')
}
