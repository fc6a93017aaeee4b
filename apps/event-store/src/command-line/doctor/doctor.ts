import { resolve } from 'node:path'
import { styleText } from 'node:util'
import { exitCodes } from '../../exit-codes.ts'
import { diagnose } from './diagnose.ts'
import { findingSeverities, type Finding } from './finding.ts'
import { uncheckedGroupsNote } from './group-findings.ts'
import { observeCluster, type ObservedCluster } from './observe-cluster.ts'
import { describeCluster } from '../describe-cluster.ts'
import { keepEncrypted } from '../keep-encrypted.ts'
import { keepTrying, sleepUnlessAborted } from '../keep-trying.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

interface DoctorOptions extends ClusterOptions {
  readonly config?: string
}

interface Diagnosis {
  readonly cluster: ObservedCluster
  readonly findings: readonly Finding[]
}

const checksMax = 5
/** The pause between two checks. It is longer than the delay after which a node tries to reconnect to a peer. */
const pauseMilliseconds = 1500

/** The command `doctor`. Says what is wrong with a cluster, what that means, and which commands fix it. */
export function doctor(options: DoctorOptions): Promise<number> {
  return runCommand(options, async (run) => {
    const { cluster, findings } = await checkUntilStable(options, run)
    const { output } = run
    const described = findings.map((finding) => ({ severity: findingSeverities[finding.name], ...finding }))
    const note = uncheckedGroupsNote(cluster)
    const paragraphs = findings.length === 0 ? [healthy(cluster)] : findings.map(paragraph)
    if (note !== undefined) paragraphs.push(`note: ${printable(note)}`)
    const json = { at: new Date().toISOString(), cluster: cluster.cluster, findings: described, note }
    await output.line(options.json ? JSON.stringify(json) : paragraphs.join('\n\n'))
    return findings.length === 0 ? exitCodes.ok : exitCodes.failure
  })
}

/**
 * Checks the cluster repeatedly, because some problems, such as an election, go away on their own. Stops when a check
 * finds no problems, when two checks in a row find the same problems, or after `checksMax` checks.
 */
async function checkUntilStable({ nodes, timeout, config }: DoctorOptions, run: CommandRun): Promise<Diagnosis> {
  const { signal } = run
  const ask = keepEncrypted(run, nodes)
  for (let looks = 1, before: string | undefined; ; looks++) {
    const first = await keepTrying(timeout, run, () => describeCluster(nodes, signal, ask))
    const cluster = await observeCluster(first, signal, ask)
    const findings = diagnose(cluster, config && resolve(config))
    const found = findings.map(({ name, about }) => `${name} ${about}`).join('\n')
    if (found === '' || found === before || looks === checksMax) return { cluster, findings }
    before = found
    await sleepUnlessAborted(pauseMilliseconds, signal)
  }
}

function healthy({ cluster, nodes, leader }: ObservedCluster): string {
  const led = leader === null ? '' : `, and ${leader} is the leader`
  return printable(`cluster ${cluster} is healthy: ${nodes.length} node${nodes.length === 1 ? ' is' : 's are'} serving${led}`)
}

function paragraph({ name, what, meaning, steps }: Finding): string {
  const severity = findingSeverities[name]
  const colour = severity === 'error' ? 'red' : 'yellow'
  const head = `${styleText(colour, `${severity} ${name}`, { stream: process.stdout })}  ${printable(what)}`
  const done = steps.flatMap((step) => [`  ${printable(step.what)}`, ...step.commands.map((command) => `    ${printable(command)}`)])
  return [head, `  ${printable(meaning)}`, ...done].join('\n')
}
