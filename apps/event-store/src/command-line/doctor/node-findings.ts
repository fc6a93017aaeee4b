/**
 * Looks for signs of trouble on nodes that still work. Checks their stores, disks, clocks, versions, backups,
 * certificates, keys and progress.
 */
import { counted } from '../../counted.ts'
import { quoteForShell } from '../../quote-for-shell.ts'
import { step, type Finding, type Step } from './finding.ts'
import type { ObservedCluster, ObservedNode } from './observe-cluster.ts'
import { asServiceUser, journalOf, listed, type Site } from './site.ts'

/** A node that is more than this many slots behind is really lagging, and not just waiting for its next batch. */
const slotsBehindMax = 1_000
/** The minimum fraction of a disk that should be free. */
const freePartMin = 0.1
const clockMillisecondsMax = 1_000
const certificateSecondsMin = 30 * 86_400
const expiredCode = 'CERT_HAS_EXPIRED'
/** The newest backup counts as too old when its age exceeds this many backup intervals. */
const backupsDueMax = 2

export function nodeFindings(cluster: ObservedCluster, site: Site): readonly Finding[] {
  const { nodes } = cluster
  return [
    ...behind(cluster, site),
    ...missingKeys(cluster, site),
    ...nodes.map((node) => storeDown(node, site)),
    ...nodes.flatMap((node) => [...damage(node, site), fullDisk(node, site), backupProblem(node, site), expiringCertificate(node, site)]),
    ...nodes.flatMap((node) => [...wrongUrls(node, site), silentButConnected(node, site)]),
    ...nodes.map((node) => unchecked(node, site)),
    ...wrongClocks(cluster, site),
    ...oldVersions(cluster, site),
  ].filter((finding) => finding !== undefined)
}

function behind({ nodes }: ObservedCluster, site: Site): readonly Finding[] {
  const decided = Math.max(...nodes.map(({ decidedSlot }) => decidedSlot ?? 0))
  return nodes.flatMap(({ id, state, appliedSlot }) => {
    const slots = decided - (appliedSlot ?? decided)
    if (state !== 'catchingUp' && (state !== 'serving' || slots <= slotsBehindMax)) return []
    return {
      name: 'behind',
      about: id,
      what: `${id} is ${counted(slots, 'slot')} behind.`,
      meaning: 'It was down or cut off and is catching up, or its disk or CPU is too slow for the load. Its local reads are stale.',
      steps: [
        step('Watch the column "lag". After an outage, it falls on its own:', site.synod('status')),
        site.on(
          id,
          'if it does not fall, find out what is keeping the disk and the CPU busy, and restart the node:',
          'vmstat 1 5',
          site.restart(id),
        ),
      ],
    } as const
  })
}

function missingKeys({ nodes }: ObservedCluster, site: Site): readonly Finding[] {
  const lacking = nodes.filter(({ checkup }) => checkup?.isMissingKeys)
  // A node that was not checked, or that has no quorum, may have the keys too.
  const holders = nodes.filter((node) => ['serving', 'catchingUp', 'unavailable'].includes(node.state) && !lacking.includes(node))
  if (lacking.length > 0 && holders.length === 0)
    return [
      {
        name: 'missingKeys',
        what: 'No serving node has the keys for personal data.',
        meaning: 'Personal data can be neither read nor appended. If all members lack the keys, new backups contain no keys either.',
        steps: [
          'Copy the existing backups to a safe place, before newer ones replace them.',
          'If a member is down or cut off, bring it back with its journal folder. The others then fetch the keys from it.',
          'Otherwise, stop a node, put a copy of the folder "keys" back into its journal folder, and start it. An old copy is fine.',
          'If there is no copy, restore a backup from before the loss (docs/personal-data.md).',
        ].map((what) => step(what)),
      },
    ]
  return lacking.map((node) => {
    const journal = journalOf(node)
    const folder = journal && quoteForShell(`${journal}/keys`)
    const commands = folder === undefined ? [] : [`df -h ${folder}`, `ls -ld ${folder}`]
    return {
      name: 'missingKeys',
      about: node.id,
      what: `${node.id} lacks the keys for personal data.`,
      meaning: `It neither reads nor appends personal data, and provides no backups or snapshots. It keeps asking ${listed(holders.map(({ id }) => id))} for the keys.`,
      steps: [
        step(`If ${node.id} is not connected to the others, fix that first.`),
        site.on(node.id, 'make sure that the node can write to the folder "keys". It then continues on its own:', ...commands),
      ],
    }
  })
}

function wrongUrls({ id, url, missedBy = [] }: ObservedNode, site: Site): readonly Finding[] {
  return missedBy.map((other) => ({
    name: 'wrongAddress',
    about: other.id,
    what: `${other.id === id ? 'The doctor' : other.id} cannot reach ${id} at ${other.url}, but ${id} answers at ${url}.`,
    meaning: `The URL that ${other.id} has for ${id} is wrong or blocked. Consensus does not use it, but ${other.id} passes it on to clients.`,
    steps: [site.correct(other.id, `correct peers.${id}.url, and restart the node:`)],
  }))
}

/**
 * Reports a node that does not answer at its URL, although other members are connected to it. The node may be about to
 * go down, so the steps do not restart any other node: that could stop the cluster.
 */
function silentButConnected({ id, url, connectedTo }: ObservedNode, site: Site): Finding | undefined {
  if (connectedTo === undefined) return undefined
  return {
    name: 'wrongAddress',
    about: id,
    what: `${id} does not answer at ${url}, but is connected to ${listed(connectedTo)}.`,
    meaning: `That URL is wrong or blocked, unless ${id} is stopping or has only just failed.`,
    steps: [
      step('Wait ten seconds, and run the doctor again. Continue only if it still reports this.'),
      site.on(id, `check the HTTP host and port of ${id}, and the firewall.`),
      step(
        `If the URL is wrong, correct peers.${id}.url in the config of ${listed(connectedTo)}. If the URL was set with \`synod members add\`, run that command again with the right --url instead.`,
      ),
    ],
  }
}

function unchecked(node: ObservedNode, site: Site): Finding | undefined {
  const { id, url, state, checkup, stranger, tlsFailure } = node
  // An expired certificate has a finding of its own.
  if (checkup !== undefined || stranger !== undefined || tlsFailure?.code === expiredCode) return undefined
  const common = {
    name: 'notChecked',
    about: id,
    meaning: 'Its disks, clock, certificate, backups and connections were not checked.',
  } as const
  if (tlsFailure !== undefined)
    return {
      ...common,
      what: `The doctor cannot ask ${id} at ${url}, because ${tlsFailure.why}.`,
      steps: [
        step(
          `Clients probably have the same problem. If only ${id} has it, check its URL, and that it has a certificate for that host from the same authority as the other nodes (docs/security.md).`,
        ),
      ],
    }
  if (state !== 'serving') return undefined
  return {
    ...common,
    what: `${id} is serving, but the doctor did not get its checkup from ${url}.`,
    steps: [
      step(
        'Run the doctor on a machine that can reach all nodes. This command checks whether a machine can reach the node:',
        site.synod('status --once', node),
      ),
    ],
  }
}

function storeDown({ id, checkup }: ObservedNode, site: Site): Finding | undefined {
  if (checkup?.storeProblem === undefined) return undefined
  return {
    name: 'storeDown',
    about: id,
    what: `${id} cannot read from its store: ${checkup.storeProblem}.`,
    meaning: 'The node keeps running while it is idle. If it needs the store before the store is back, it exits.',
    steps: [
      site.on(
        id,
        'make sure that the database is running, and that it accepts the connection string of the node. If the read side has its own database, check that one too. If the journal folder is gone or was replaced, see storeDown in docs/troubleshooting.md instead.',
      ),
    ],
  }
}

function damage({ id, checkup }: ObservedNode, site: Site): readonly Finding[] {
  const { damage: damaged, split } = checkup ?? {}
  const findings: Finding[] = []
  if (split !== undefined)
    findings.push({
      name: 'split',
      about: id,
      what: `${id} reports that the log has two branches: ${split}.`,
      meaning: 'An epoch was ended by force, but it also continued. Each side may have events that the other does not have.',
      steps: [
        step(
          'Decide which side to keep (docs/reconfiguration.md, "It was not lost after all"). Compare them first:',
          site.synod('status --once'),
        ),
      ],
    })
  if (damaged !== undefined)
    findings.push({
      name: 'damagedSlots',
      about: id,
      what: `A disk or memory fault has damaged the log of ${id}: ${damaged}.`,
      meaning:
        'The node fetches damaged slots from the others, and has returned no damaged data. But the disk will probably fail. If some slots could not be fetched, keep all disks, and see "If no peer has a copy" in docs/operating.md.',
      steps: [
        site.on(id, 'look for disk errors, and replace the disk soon:', 'journalctl --dmesg --priority err --lines 20', 'smartctl --scan'),
      ],
    })
  return findings
}

function fullDisk({ id, checkup }: ObservedNode, site: Site): Finding | undefined {
  const disk = checkup?.disks.find(({ bytes, freeBytes }) => freeBytes < bytes * freePartMin)
  if (disk === undefined) return undefined
  const { of, folder = '/var/lib/postgresql', bytes, freeBytes } = disk
  return {
    name: 'diskNearlyFull',
    about: id,
    what: `The disk with the ${of} of ${id} has only ${sizeOf(freeBytes)} of ${sizeOf(bytes)} left.`,
    meaning: 'When it is full, the node stops, and cannot start until there is space again.',
    steps: [
      site.on(
        id,
        'enlarge the disk, or delete files of other programs. The node then continues on its own. Never delete files of Postgres (such as pg_wal) or files in the journal folder, because the node would lose data. See what takes up the space:',
        `du -xah "$(df --output=target ${quoteForShell(folder)} | tail -1)" 2>/dev/null | sort -h | tail -20`,
      ),
    ],
  }
}

function backupProblem(node: ObservedNode, site: Site): Finding | undefined {
  const { id, checkup } = node
  if (checkup?.backup === undefined) return undefined
  const { folder, everyMinutes, ageSeconds, failure } = checkup.backup
  const takeNow = (what: string): Step => site.on(id, what, `${asServiceUser}${site.synod(`backup ${quoteForShell(folder)}`, node)}`)
  if (failure !== undefined)
    return {
      name: 'backupFailed',
      about: id,
      what: `${id} could not take its last backup: ${failure}.`,
      meaning: `${ageSeconds === undefined ? 'There is no backup yet' : `The newest one is ${duration(ageSeconds)} old`}. The node tries again every five minutes.`,
      steps: [takeNow('fix the cause, and take a backup now. The node notices it within a minute:')],
    }
  if (ageSeconds === undefined || ageSeconds < backupsDueMax * everyMinutes * 60) return undefined
  return {
    name: 'backupOld',
    about: id,
    what: `The newest backup of ${id} is ${duration(ageSeconds)} old, but it should take one every ${duration(everyMinutes * 60)}.`,
    meaning:
      'If all nodes lose their data at once, everything since that backup is lost. A node that was down takes its next backup five minutes after it starts.',
    steps: [takeNow('take one now. The node notices it within a minute:')],
  }
}

function expiringCertificate({ id, checkup, tlsFailure }: ObservedNode, site: Site): Finding | undefined {
  const { certificateExpiresAt = Infinity, time = 0 } = checkup ?? {}
  const seconds = tlsFailure?.code === expiredCode ? 0 : (certificateExpiresAt - time) / 1000
  if (seconds > certificateSecondsMin) return undefined
  return {
    name: 'certificateExpires',
    about: id,
    what: `The certificate of ${id} ${seconds > 0 ? `expires in ${duration(seconds)}` : 'has expired'}.`,
    meaning:
      'Without a valid certificate, the node cannot connect to the others again after an interruption. A certificate never outlives its authority.',
    steps: [site.renewCertificate(id)],
  }
}

function wrongClocks({ nodes }: ObservedCluster, site: Site): readonly Finding[] {
  const known = nodes.flatMap(({ clock }) => (clock === undefined ? [] : [clock]))
  const own = { ahead: 0, uncertainty: 0 }
  // Take the median of the nodes' clocks as the correct time. If the number of clocks is even, add this machine's
  // clock, so that there is a single middle value.
  const sorted = (known.length % 2 === 0 ? [...known, own] : known).toSorted((a, b) => a.ahead - b.ahead)
  const right = sorted[(sorted.length - 1) / 2] ?? own
  return nodes.flatMap(({ id, clock }) => {
    if (clock === undefined) return []
    const ahead = clock.ahead - right.ahead
    if (Math.abs(ahead) - clock.uncertainty - right.uncertainty < clockMillisecondsMax) return []
    return {
      name: 'clockOff',
      about: id,
      what: `The clock of ${id} is ${duration(Math.abs(ahead) / 1000)} ${ahead > 0 ? 'ahead of' : 'behind'} the others.`,
      meaning:
        'No event is lost or reordered, but events appended through this node get the wrong timestamp. After an outage of all nodes, retention may hide events too early or too late.',
      steps: [site.on(id, 'turn on clock synchronization:', 'timedatectl set-ntp true')],
    } as const
  })
}

function oldVersions({ nodes }: ObservedCluster, site: Site): readonly Finding[] {
  const inOrder = nodes.flatMap(({ version }) => (version === undefined ? [] : [version])).toSorted(compareVersions)
  const newest = inOrder.at(-1)
  const formats = nodes.flatMap(({ checkup }) => checkup?.formats ?? [])
  const [log, commands] = [Math.max(...formats.map((known) => known.log)), Math.max(...formats.map((known) => known.commands))]
  return nodes.flatMap(({ id, version, state, checkup }) => {
    if (newest === undefined || version === undefined || state === 'unreachable') return []
    const known = checkup?.formats
    const holdsBack = known !== undefined && (known.log < log || known.commands < commands)
    if (version === newest && !holdsBack) return []
    return {
      name: 'oldVersion',
      about: id,
      what: `${id} runs an older version of Synod than other nodes: ${version}.`,
      meaning: `An upgrade was not finished.${holdsBack ? ' The cluster cannot use its new formats until every member supports them.' : ''} Finish the upgrade before you begin the next one.`,
      steps: [
        site.on(
          id,
          'install the version that the others run, and restart the node:',
          `npm install --prefix /opt/synod --save-exact synod@${newest}`,
          site.restart(id),
        ),
      ],
    } as const
  })
}

/** A pre-release, such as `1.0.0-rc.1`, comes before its release. */
function compareVersions(a: string, b: string): number {
  return Number(b.startsWith(`${a}-`)) - Number(a.startsWith(`${b}-`)) || a.localeCompare(b, 'en', { numeric: true })
}

function sizeOf(bytes: number): string {
  const mebibytes = bytes / 1024 ** 2
  return mebibytes < 1024 ? `${Math.round(mebibytes)} MiB` : `${(mebibytes / 1024).toFixed(1)} GiB`
}

function duration(seconds: number): string {
  if (seconds < 120) return `${Math.round(seconds)} s`
  if (seconds < 7_200) return `${Math.round(seconds / 60)} minutes`
  return seconds < 3 * 86_400 ? `${Math.round(seconds / 3_600)} hours` : `${Math.round(seconds / 86_400)} days`
}
