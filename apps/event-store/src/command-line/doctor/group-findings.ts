import { counted } from '../../counted.ts'
import { quoteForShell } from '../../quote-for-shell.ts'
import { step, type Finding } from './finding.ts'
import type { ObservedCluster } from './observe-cluster.ts'
import type { Site } from './site.ts'

/**
 * Says which consumer groups the doctor could not see, if the token's rights do not cover all groups. This is not a
 * finding, because it says nothing about the health of the cluster.
 */
export function uncheckedGroupsNote({ caller }: ObservedCluster): string | undefined {
  if (caller === undefined || (caller.groups.includes('') && caller.read.includes(''))) return undefined
  return `consumer groups that ${caller.name} may not use were not checked: to check all of them, the token needs the rights "groups" and "read" for all names`
}

/** Finds consumer groups that are behind and have no consumer, and groups that have parked events. */
export function groupFindings({ groups, nodes }: ObservedCluster, site: Site): readonly Finding[] {
  // Report a missing list of groups only if all nodes answer and at least one is serving. Otherwise, other findings
  // already explain why the list is missing.
  const isUp = nodes.every(({ checkup }) => checkup !== undefined) && nodes.some(({ state }) => state === 'serving')
  if (groups === undefined) return isUp ? [unchecked(site)] : []
  return groups.flatMap(({ group, consumers, lag, parked, why }) => {
    const findings: Finding[] = []
    const name = quoteForShell(group)
    if (consumers.length === 0 && lag > 0)
      findings.push({
        name: 'groupWithoutConsumer',
        about: group,
        what: `The group ${group} has no consumer, and is ${counted(lag, 'position')} behind.`,
        meaning:
          'The service that handles its events is not running, or cannot reach the cluster. The events wait for it, unless retention hides them first.',
        steps: [
          step('Start that service. Then check that the group has consumers:', site.synod(`groups show ${name}`)),
          step('If no service needs the group any more, delete it:', site.synod(`groups delete ${name}`)),
        ],
      })
    if (parked > 0)
      findings.push({
        name: 'eventsParked',
        about: group,
        what: `The group ${group} has parked ${counted(parked, 'event')} that its consumers could not handle.`,
        meaning: `Later events with the same key are parked too.${why === undefined ? '' : ` The group says: ${why}.`}`,
        steps: [
          step('Look at the events and the reasons, and correct the consumer:', site.synod(`groups parked ${name}`)),
          step('Deliver them again:', site.synod(`groups replay ${name}`)),
        ],
      })
    return findings
  })
}

function unchecked(site: Site): Finding {
  return {
    name: 'notChecked',
    what: 'The cluster is serving, but the doctor did not get the list of its consumer groups.',
    meaning: 'The consumer groups were not checked.',
    steps: [step('List the groups, to see why that fails:', site.synod('groups list'))],
  }
}
