/**
 * Measures the cost of security. Compares appends on two clusters: one that uses TLS everywhere and requires a token
 * from its clients, and one that does neither.
 */
import { compareClusters, comparedReport, type CompareClustersOptions, type ComparedFigures } from './compare-clusters.ts'
import { securityGoals } from './goals.ts'
import { multiPaxos } from './synod-protocols.ts'

const names = ['open', 'secured'] as const
/** Makes the cluster reachable from other machines, which causes `synod start` to turn on TLS and tokens. */
const reachable = { ...multiPaxos, arguments: ['--host', '0.0.0.0'] }

/** @throws BenchError, or the signal's reason */
export function benchSecurity(options: CompareClustersOptions): Promise<ComparedFigures[]> {
  return compareClusters([{ name: names[0] }, { name: names[1], store: { protocol: reachable } }], options)
}

export function securityReport(figures: readonly ComparedFigures[]): string {
  return comparedReport(names, figures, securityGoals)
}
