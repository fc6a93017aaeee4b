#!/usr/bin/env node
/** The command `pnpm bench`. It reports progress on standard error, and prints the result on standard output. */
import { Command, InvalidArgumentError, Option } from 'commander'
import { againstReport, benchAgainst } from './against.ts'
import { BenchError } from './bench-error.ts'
import { usualWorks, works, type BenchPlan, type Work } from './bench-plan.ts'
import { benchMarkdown, benchReport } from './bench-report.ts'
import { bench } from './bench.ts'
import { benchCatchUp, catchUpReport } from './catch-up.ts'
import { benchGrowth, grownStreams, growthReport } from './growth.ts'
import { benchSecurity, securityReport } from './security.ts'
import { storeKeys, type StoreKey } from './target.ts'
import { timeLimit } from './time-limit.ts'

const common = { rounds: 3, loads: [1, 256], liveEventsPerSecond: 1_000 }
const full: BenchPlan = {
  ...common,
  roundMilliseconds: 10_000,
  warmUpMilliseconds: 5_000,
  replayEventsCount: 200_000,
  liveMilliseconds: 10_000,
  memoryMilliseconds: 60_000,
  pauseMilliseconds: 5_000,
}
/** The plan for comparing protocols. Its rounds are shorter, because each one also has to start its own cluster. */
const protocols: BenchPlan = { ...full, roundMilliseconds: 5_000 }
const quick: BenchPlan = {
  ...common,
  roundMilliseconds: 500,
  warmUpMilliseconds: 700,
  replayEventsCount: 10_000,
  liveMilliseconds: 500,
  memoryMilliseconds: 2_000,
  pauseMilliseconds: 3_000,
}

interface Options {
  readonly quick?: boolean
  readonly json?: boolean
  readonly markdown?: boolean
  readonly only?: readonly StoreKey[]
  readonly work?: readonly Work[]
  readonly minutes?: number
  readonly against?: string
  readonly security?: boolean
  readonly growth?: boolean
  readonly catchUp?: boolean
  readonly rounds: number
}

const options = new Command('bench')
  .description('Compares Synod with JetStream R3, etcd and Emmett on this machine. They do the same work in turn (docs/bench.md).')
  .option('--quick', 'short rounds for a first look, and a tenth of the events with --growth and --catch-up')
  .addOption(
    new Option('--only <stores>', `measure only these stores, separated by commas: ${storeKeys.join(', ')}`)
      .argParser(listOf(storeKeys))
      .conflicts(['security', 'growth', 'catchUp']),
  )
  .option('--work <works>', `run only these workloads: ${works.join(', ')}`, listOf(works))
  .option('--minutes <n>', 'how long to observe the memory of a node', positive)
  .addOption(mode('--against <commit>', 'compare appends on this build with those on another commit, in alternating rounds'))
  .addOption(mode('--security', 'compare appends on a cluster with TLS and tokens with those on an open one, in alternating rounds'))
  .addOption(mode('--growth', 'compare appends on ten million events in a million streams with those on an empty store'))
  .addOption(mode('--catch-up', 'measure how fast a node catches up after it has missed a million events'))
  .addOption(
    new Option('--rounds <n>', 'the number of rounds per cluster with --against, --security and --growth')
      .argParser(positiveInteger)
      .default(8)
      .conflicts('catchUp'),
  )
  .option('--json', 'print the result as one JSON object')
  .option('--markdown', 'print only the tables and the failures, as Markdown')
  .addHelpText(
    'after',
    `
The benchmark starts its own servers on free ports, with temporary data, and stops them afterwards. It uses the nats-server and etcd on
the PATH (or those named by NATS_SERVER and ETCD_SERVER), or downloads Debian's packages. If one is missing, the result says so.

Examples:
  pnpm bench --quick
  pnpm bench --only synod,jetstream --work append
  pnpm bench --only synod --work memory --minutes 10
  pnpm bench --against main~20                this build and an earlier commit
  pnpm bench --against HEAD --only synod-http the same for appends over HTTP
  pnpm bench --security                       what TLS and tokens cost
  pnpm bench --growth                         what a large store costs; needs 25 GB of disk
  pnpm bench --catch-up                       a node that was down
  pnpm bench --work protocols                 Synod on each of its consensus protocols`,
  )
  .parse()
  .opts<Options>()

const chosenWorks = options.work ?? usualWorks
const isProtocolsAlone = chosenWorks.every((work) => work === 'protocols')
const basis = options.quick ? quick : isProtocolsAlone ? protocols : full
const plan: BenchPlan = options.minutes === undefined ? basis : { ...basis, memoryMilliseconds: options.minutes * 60_000 }
const ending = new AbortController()
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => ending.abort(new BenchError(`stopped by ${name}`)))
const comparedPlan = { rounds: options.rounds, roundMilliseconds: options.quick ? 750 : 2_500, loads: plan.loads }
const millisecondsMax = timeLimit({
  isQuick: options.quick === true,
  comparesProtocols: chosenWorks.includes('protocols'),
  memoryMilliseconds: plan.memoryMilliseconds,
  compared: comparedPlan,
})
const deadline = setTimeout(
  () => ending.abort(new BenchError(`the benchmark did not finish within ${millisecondsMax / 1000} s`)),
  millisecondsMax,
)

const report = (message: string): void => void process.stderr.write(`${(performance.now() / 1000).toFixed(0).padStart(4)} s  ${message}\n`)

async function measure(): Promise<{ readonly figures: unknown; readonly text: string }> {
  const { signal } = ending
  const { against: commit, security, growth, catchUp } = options
  const compared = { ...comparedPlan, warmUpMilliseconds: 5_000, report, signal }
  if (commit !== undefined) {
    const figures = await benchAgainst(commit, { ...compared, stores: options.only })
    return { figures, text: againstReport(commit, figures) }
  }
  if (security) {
    const figures = await benchSecurity(compared)
    return { figures, text: securityReport(figures) }
  }
  if (growth) {
    const streams = options.quick ? grownStreams / 10 : grownStreams
    const figures = await benchGrowth({ ...compared, streams })
    return { figures, text: growthReport(streams, figures) }
  }
  if (catchUp) {
    const figures = await benchCatchUp({ missedEvents: options.quick ? 100_000 : 1_000_000, appendsPerSecond: 5_000, report, signal })
    return { figures, text: catchUpReport(figures) }
  }
  const result = await bench({ plan, ...(options.only !== undefined && { stores: options.only }), works: chosenWorks, report, signal })
  return { figures: result, text: options.markdown ? benchMarkdown(result) : benchReport(result) }
}

try {
  const { figures, text } = await measure()
  process.stdout.write(`${options.json ? JSON.stringify(figures) : text}\n`)
  const failure = /^FAILURES +(.*)/m.exec(text)?.[1]
  if (failure !== undefined) throw new BenchError(`the figures cannot be trusted: ${failure}`)
} catch (thrown) {
  // An aborted timer rejects with an AbortError, which does not say why the run was stopped.
  const error: unknown = ending.signal.reason ?? thrown
  process.stderr.write(`error: ${error instanceof BenchError ? error.message : ((error as Error).stack ?? String(error))}\n`)
  process.exitCode = 1
}
clearTimeout(deadline)

/**
 * Creates a command-line option that runs another benchmark instead of the usual comparison. The option cannot be
 * combined with any other option that selects a benchmark.
 */
function mode(flags: string, description: string): Option {
  const option = new Option(flags, description)
  const others = ['against', 'security', 'growth', 'catchUp', 'work', 'minutes', 'markdown']
  return option.conflicts(others.filter((name) => name !== option.attributeName()))
}

function listOf<T extends string>(allowed: readonly T[]): (text: string) => T[] {
  return (text) =>
    text.split(',').map((name) => {
      const found = allowed.find((one) => one === name.trim())
      if (found === undefined) throw new InvalidArgumentError(`"${name}" is unknown. Choose from ${allowed.join(', ')}.`)
      return found
    })
}

function positive(text: string): number {
  const number = Number(text)
  if (!(number > 0)) throw new InvalidArgumentError('Expected a number above 0.')
  return number
}

function positiveInteger(text: string): number {
  if (!Number.isInteger(Number(text))) throw new InvalidArgumentError('Expected a whole number.')
  return positive(text)
}
