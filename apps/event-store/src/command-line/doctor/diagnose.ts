import { findingSeverities, type Finding } from './finding.ts'
import { groupFindings } from './group-findings.ts'
import { linkFindings } from './link-findings.ts'
import { nodeFindings } from './node-findings.ts'
import type { ObservedCluster } from './observe-cluster.ts'
import { quorumFindings } from './quorum-findings.ts'
import { Site } from './site.ts'
import { storeFindings } from './store-findings.ts'

/** Returns everything that is wrong with a cluster, errors first. `configFile` is the doctor's `--config` option. */
export function diagnose(cluster: ObservedCluster, configFile?: string): readonly Finding[] {
  const site = new Site(cluster, configFile)
  const links = linkFindings(cluster, site)
  // If a node is not serving because it cannot reach its peers, a restart would not help. So report only the connection
  // problem.
  const stores = storeFindings(cluster, site).filter(
    ({ name, about }) => name !== 'notServing' || links.every((link) => link.about !== about),
  )
  const found = [...quorumFindings(cluster, site), ...stores, ...links, ...nodeFindings(cluster, site), ...groupFindings(cluster, site)]
  const isWarning = ({ name }: Finding): number => Number(findingSeverities[name] === 'warning')
  return found.toSorted((a, b) => isWarning(a) - isWarning(b))
}
