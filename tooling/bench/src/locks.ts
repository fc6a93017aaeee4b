/**
 * Measures what security costs: appends on a cluster that uses TLS everywhere and asks its clients for a token, compared
 * with those on an open one.
 */
import { compareClusters, comparedReport, type CompareClustersOptions, type ComparedFigures } from './compare-clusters.ts'
import { lockGoals } from './goals.ts'
import { multiPaxos } from './synod-protocols.ts'

const names = ['open', 'locked'] as const
/** `synod start` turns on TLS and tokens if other machines can reach the cluster. */
const reachable = { ...multiPaxos, arguments: ['--host', '0.0.0.0'] }

/** @throws BenchError, or the signal's reason */
export function benchLocks(options: CompareClustersOptions): Promise<ComparedFigures[]> {
  return compareClusters(
    [
      { name: names[0], store: { transport: 'tcp', protocol: multiPaxos } },
      { name: names[1], store: { transport: 'tcp', protocol: reachable } },
    ],
    options,
  )
}

export function locksReport(figures: readonly ComparedFigures[]): string {
  return comparedReport(names, figures, lockGoals)
}
