/**
 * The command `start`. It turns the options into a supervisor, reports progress on standard error, and prints one line
 * `ready …` on standard output.
 */
import { dataFolder } from '@synod/local-servers'
import type { z } from 'zod'
import { packageName } from '../command-line/cluster/package-name.ts'
import { hostName, origin } from '../config/node-config.ts'
import { exitCodes } from '../exit-codes.ts'
import { quoteForShell } from '../quote-for-shell.ts'
import { stopSignals } from '../stop-signals.ts'
import { paxosPackage, type WantedConsensus } from './cluster-file.ts'
import { describeFailure } from './describe-failure.ts'
import { jetstreamPackage, sequencerOptions } from './sequencer-nats.ts'
import { StartError } from './start-error.ts'
import { Supervisor } from './supervisor.ts'

export interface StartCommandOptions {
  readonly nodes?: number | undefined
  readonly port: number
  readonly host: string
  /** `tcp`, `nats`, or the name of a package. */
  readonly transport: string
  readonly consensus?: string | undefined
  readonly allowOrigin?: readonly string[] | undefined
  readonly allowHost?: readonly string[] | undefined
  readonly allowConsensus?: readonly string[] | undefined
  readonly paxos?: 'basic' | 'multi' | undefined
  readonly restart: boolean
  readonly keepHistory?: readonly string[] | undefined
}

const transports = new Map([
  ['tcp', '@synod/transport-tcp'],
  ['nats', '@synod/transport-nats'],
])

/** Runs until a signal arrives, or no node is left. Returns the exit code. */
export async function start(options: StartCommandOptions): Promise<number> {
  const report = (message: string): void => void process.stderr.write(`${message}\n`)
  const [mistake] = mistakesIn(options)
  if (mistake !== undefined) {
    report(`error: ${mistake}`)
    return exitCodes.usage
  }
  const { path: data, notice } = dataFolder()
  if (notice !== undefined) report(notice)
  let consensus: WantedConsensus
  try {
    consensus = consensusOf(options)
  } catch (error) {
    if (!(error instanceof StartError)) throw error
    report(`error: ${error.message}`)
    return exitCodes.failure
  }
  const supervisor = new Supervisor({
    data,
    host: options.host,
    port: options.port,
    nodes: options.nodes,
    consensus,
    transport: transports.get(options.transport) ?? packageName(options.transport),
    allowed: (options.allowConsensus ?? []).map(packageName),
    origins: options.allowOrigin,
    hosts: options.allowHost,
    restarts: options.restart,
    keepHistory: options.keepHistory,
    report,
  })
  let isSignalled = false
  const signalled = new Promise((resolve) => {
    for (const name of stopSignals) process.on(name, resolve)
  }).then(() => {
    isSignalled = true
    void supervisor.stop()
  })
  process.on('uncaughtException', (error) => {
    report(`error: ${error.stack ?? error.message}`)
    void supervisor.stop().finally(() => process.exit(exitCodes.failure))
  })
  try {
    await supervisor.start()
    if (!isSignalled) process.stdout.write(`ready ${supervisor.urls.join(' ')}\n`)
    if (supervisor.clientFiles !== undefined) report(explainClientFiles(supervisor.clientFiles))
    await Promise.race([signalled, supervisor.ended()])
    report('stopping')
    await supervisor.stop()
    report('stopped')
    return exitCodes.ok
  } catch (error) {
    await supervisor.stop()
    report(`error: ${describeFailure(error)}`)
    return exitCodes.failure
  }
}

/** Finds mistakes in the options before any server is started. */
function* mistakesIn({ host, paxos, consensus, allowOrigin = [], allowHost = [] }: StartCommandOptions): Iterable<string> {
  if (paxos !== undefined && consensus !== undefined && consensus !== paxosPackage)
    yield `--paxos applies to ${paxosPackage}, not to ${consensus}: leave out one of the two options`
  if (host.includes('%')) yield '--host must not have a zone, such as %eth0, because a URL cannot contain one: use another address'
  if (host.startsWith('[')) yield '--host must not have brackets: write ::1, not [::1]'
  for (const value of allowOrigin) yield* mistakesInValue('--allow-origin', value, origin)
  for (const value of allowHost) yield* mistakesInValue('--allow-host', value, hostName)
}

/** The messages do not repeat the value, because a URL may contain a password. */
function mistakesInValue(option: string, value: string, schema: z.ZodType): readonly string[] {
  return schema.safeParse(value).error?.issues.map(({ message }) => `each value of ${option} ${message}`) ?? []
}

/** Tells the user what clients need, with commands that can be pasted into a shell. */
export function explainClientFiles({ tokenFile, authority }: NonNullable<Supervisor['clientFiles']>): string {
  return `other machines can reach the nodes, so clients have to prove who they are. They need copies of these two files:
  export SYNOD_TOKEN=$(cat ${quoteForShell(tokenFile)})
  export NODE_EXTRA_CA_CERTS=${quoteForShell(authority)}`
}

/** @throws StartError */
function consensusOf({ consensus, paxos }: StartCommandOptions): WantedConsensus {
  const name = consensus === undefined ? paxos && paxosPackage : packageName(consensus)
  return { package: name, mode: paxos, options: name === jetstreamPackage ? sequencerOptions(process.env) : undefined }
}
