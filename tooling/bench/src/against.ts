/** Compares this build with another commit. */
import { checkOutBuild } from '@synod/other-build'
import { BenchError } from './bench-error.ts'
import { compareClusters, comparedReport, ratioOf, type CompareClustersOptions, type ComparedFigures } from './compare-clusters.ts'
import { buildShareMin } from './goals.ts'

const thisBuild = 'this build'

/** Measures appends on both builds, and cleans up afterwards. @throws BenchError, or the signal's reason */
export async function benchAgainst(commit: string, options: CompareClustersOptions): Promise<ComparedFigures[]> {
  const { report, signal } = options
  report(`checking out ${commit}`)
  const build = await checkOutBuild(commit, signal).catch((error: unknown) => {
    signal.throwIfAborted()
    throw new BenchError((error as Error).message)
  })
  try {
    return await compareClusters([{ name: commit, store: { root: build.root } }, { name: thisBuild }], options)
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
