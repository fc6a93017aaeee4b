/**
 * The command `demo`. It starts a cluster, and concurrent writers append 20,000 real flights while a subscriber
 * receives them. Meanwhile, the demo kills the leader with kill -9. The supervisor restarts the killed node, which
 * catches up. Then the demo compares the events of every node with the input, one by one. It uses the client to append
 * and to subscribe, and HTTP to read from each node.
 *
 * Whether the demo succeeds, fails, is interrupted or takes too long, it stops everything that it started and deletes
 * its data.
 */
import { abortable } from '@synod/client/internal'
import { exitCodes } from '../exit-codes.ts'
import { describeFailure } from '../supervisor/describe-failure.ts'
import { TemporaryCluster } from '../supervisor/temporary-cluster.ts'
import { stopSignals } from '../stop-signals.ts'
import { DemoError } from './demo-error.ts'
import { DemoScreen } from './demo-screen.ts'
import { runDemo } from './run-demo.ts'

/** The time limit for the demo, without the cleanup. The demo and the cleanup together stay within five minutes. */
const demoMillisecondsMax = 260_000
const cleanUpMillisecondsMax = 35_000
const differencesShownMax = 20

/** Runs the demo with this many flights, and returns the exit code. */
export async function demo(flights: number): Promise<number> {
  const screen = new DemoScreen(process.stdout)
  const ending = new AbortController()
  const onSignal = (name: NodeJS.Signals): void => ending.abort(new DemoError(`stopped by ${name}`))
  for (const name of stopSignals) process.on(name, onSignal)
  const deadline = setTimeout(
    () => ending.abort(new DemoError(`the demo did not finish within ${demoMillisecondsMax / 1000} s`)),
    demoMillisecondsMax,
  )
  let verdict: string[]
  let cluster: TemporaryCluster | undefined
  try {
    cluster = await TemporaryCluster.create({ report: (message) => screen.say(message) })
    verdict = await abortable(runDemo({ cluster, flights, screen, signal: ending.signal }), ending.signal)
  } catch (error) {
    verdict = [error instanceof DemoError ? error.message : describeFailure(error)]
  }
  clearTimeout(deadline)
  screen.endProgress()
  const cut = setTimeout(() => {
    screen.print(`demo failed: cleaning up took too long, see ${cluster?.folder}`)
    process.exit(exitCodes.failure)
  }, cleanUpMillisecondsMax)
  ending.abort(new DemoError('over'))
  try {
    await cluster?.remove()
  } catch (error) {
    verdict.push(`cleaning up failed, see ${cluster?.folder}: ${(error as Error).message}`)
  }
  clearTimeout(cut)
  for (const name of stopSignals) process.off(name, onSignal)
  return conclude(screen, verdict)
}

function conclude(screen: DemoScreen, verdict: readonly string[]): number {
  if (verdict.length === 0) {
    screen.print('demo passed')
    return exitCodes.ok
  }
  const hidden = verdict.length - differencesShownMax
  const shown = verdict.slice(0, differencesShownMax).map((line) => `  ${line}`)
  screen.print(`demo failed:\n${shown.join('\n')}${hidden > 0 ? `\n  and ${hidden} more` : ''}`)
  return exitCodes.failure
}
