#!/usr/bin/env node
/** The command `pnpm chaos`. It reports progress on standard error, and prints the result on standard output. */
import { randomInt } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checkOutBuild, programOf } from '@synod/other-build'
import { Command, InvalidArgumentError, Option } from 'commander'
import { faults } from '../faults/index.ts'
import type { Fault } from '../faults/fault.ts'
import type { Consensus } from '../machines/cluster.ts'
import { whyNoNamespaces } from '../machines/network.ts'
import { damageNames, type Damage } from '../machines/planted-damage.ts'
import { chaosMarkdown, chaosReport } from '../report.ts'
import { runChaos } from '../run-chaos.ts'
import { endingSignals, isInside, runInside, settleInside } from './private-namespaces.ts'

const protocols: Readonly<Record<string, Consensus>> = {
  paxos: { package: '@synod/consensus-paxos', options: { mode: 'multi' } },
  basic: { package: '@synod/consensus-paxos', options: { mode: 'basic' } },
  raft: { package: '@synod/consensus-raft', options: {} },
  fast: { package: '@synod/consensus-fast-paxos', options: {} },
}

interface Options {
  readonly minutes: number
  readonly faults?: readonly Fault[]
  readonly protocol: string
  readonly seed: string
  readonly keep?: boolean
  readonly markdown?: boolean
  readonly plant?: Damage
  readonly upgradeFrom?: string
}

/** With `--upgrade-from`, this environment variable holds the path of the earlier build's `main.ts`. */
const formerVariable = 'SYNOD_CHAOS_FORMER'

const newSeed = String(randomInt(1, 1_000_000))
const width = Math.max(...faults.map(({ name }) => name.length))
const options = new Command('chaos')
  .description('Runs three real nodes under load while faults happen, and checks what their clients saw (docs/reliability.md).')
  .option('--minutes <n>', 'how long to inject faults', positive, 5)
  .option('--faults <names>', 'only these faults, separated by commas (default: all)', faultsOf)
  .addOption(new Option('--protocol <name>', 'consensus protocol of the cluster').choices(Object.keys(protocols)).default('paxos'))
  .addOption(new Option('--seed <text>', 'repeat the faults of an earlier run in the same order').default(newSeed, 'a new seed'))
  .option('--upgrade-from <commit>', 'begin with this commit; the fault rolling-upgrade then upgrades the nodes to this build')
  .option('--keep', 'keep the data of the nodes even if nothing is wrong')
  .option('--markdown', 'print the table as Markdown')
  .addOption(new Option('--plant <damage>', 'make one node damage its events; the run must detect this').choices(damageNames))
  .addHelpText(
    'after',
    `
Faults:
${faults.map(({ name, does }) => `  ${name.padEnd(width)}  ${does}`).join('\n')}

On Linux and as root, every node gets its own network and its own disk, which are gone when the command ends. Otherwise, only
process, clock and file faults are possible.
The exit code is 1 if anything was lost, duplicated, reordered or otherwise wrong; the logs and disks are then kept.

Examples:
  pnpm chaos --minutes 60
  pnpm chaos --protocol raft --faults kill-leader,power-cut`,
  )
  .parse()
  .opts<Options>()

const whyShared = whyNoNamespaces()
process.exitCode = isInside ? await chaos(options, process.env[formerVariable]) : await begin(options)

/**
 * Starts the run. The earlier build is installed before the run enters the namespaces, because no package registry can
 * be reached from inside them.
 */
async function begin({ upgradeFrom, ...rest }: Options): Promise<number> {
  if (upgradeFrom !== undefined) process.stderr.write(`installing ${upgradeFrom}\n`)
  const former = upgradeFrom === undefined ? undefined : await checkOutBuild(upgradeFrom, new AbortController().signal)
  const program = former && programOf(former.root)
  try {
    return await (whyShared === undefined ? runInside(program === undefined ? {} : { [formerVariable]: program }) : chaos(rest, program))
  } finally {
    await former?.remove()
  }
}

async function chaos(
  { minutes, protocol, seed, faults: named = faults, keep = false, markdown = false, plant }: Options,
  program?: string,
): Promise<number> {
  const ending = new AbortController()
  for (const name of endingSignals) process.on(name, () => ending.abort())
  process.on('message', () => ending.abort()) // a signal, forwarded from outside the namespaces
  if (isInside) await settleInside()
  const folder = mkdtempSync(join(tmpdir(), 'synod-chaos-'))
  const report = (text: string): void => void process.stderr.write(`${(performance.now() / 1000).toFixed(0).padStart(4)} s  ${text}\n`)
  if (whyShared !== undefined) report(`only some of the faults are possible: ${whyShared}`)
  const possible = named.filter(({ needsIsolation = false, isPossible }) => (isInside || !needsIsolation) && (isPossible?.() ?? true))
  for (const { name } of named)
    if (!possible.some((fault) => fault.name === name)) report(`${name} is not possible on this machine, so it is left out`)
  report(`seed ${seed}, ${protocol}, ${possible.length} faults, ${minutes} min`)
  const consensus = protocols[protocol]!
  const result = await runChaos({
    folder,
    isIsolated: isInside,
    consensus,
    program,
    faults: possible,
    milliseconds: minutes * 60_000,
    seed,
    damage: plant,
    report,
    signal: ending.signal,
  })
  process.stdout.write(`${markdown ? chaosMarkdown(result) : chaosReport(result)}\n`)
  const isWell = result.violations.length === 0
  if (isWell && !keep) rmSync(folder, { recursive: true, force: true })
  else
    process.stdout.write(
      `logs, disks, faults and what the clients saw are in ${folder}; to repeat the run, add --seed ${seed} to the same options\n`,
    )
  return isWell ? 0 : 1
}

function faultsOf(text: string): readonly Fault[] {
  return text.split(',').map((name) => {
    const found = faults.find((fault) => fault.name === name.trim())
    if (found === undefined) throw new InvalidArgumentError(`"${name}" is unknown. See --help for all faults.`)
    return found
  })
}

function positive(text: string): number {
  const value = Number(text)
  if (!(value > 0)) throw new InvalidArgumentError('Expected a positive number.')
  return value
}
