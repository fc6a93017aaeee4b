/**
 * `pnpm mutants` writes its progress to standard error and the result to standard output. The exit code is 1 if a fault
 * was not noticed or could not be tried, or if a check reported a problem in the unchanged product.
 */
import { availableParallelism } from 'node:os'
import { Command } from 'commander'
import { faultNames, whole } from '../command/arguments.ts'
import { faults } from './all-faults.ts'
import { pendingFaults } from './pending-faults.ts'
import { resultText, triedText } from './mutants-text.ts'
import { isSound, runMutants, type KillerResult } from './run-mutants.ts'

const given = new Command('mutants')
  .description(
    'Plants faults in the product, one at a time, and checks that the simulator, the explorer and tests notice them. docs/planted-faults.md lists them.',
  )
  .option('--only <name...>', 'try only these faults, and the canary', faultNames)
  .option('--lanes <count>', 'how many killers run at the same time (default: one per core)', whole)
  .option('--json', 'print the result as JSON', false)
  .parse()
  .opts<{ only?: string[]; lanes?: number; json: boolean }>()

const isLive = process.stderr.isTTY
const onTried = (tried: KillerResult, done: number, total: number): void => {
  const text = `${String(done).padStart(3)} of ${total}  ${triedText(tried)}`
  process.stderr.write(isLive ? `\r\u001b[K${text.slice(0, (process.stderr.columns ?? 80) - 1)}` : `${text}\n`)
}
const names = given.only ?? faults.map(({ name }) => name)
const result = await runMutants({ names, lanes: given.lanes ?? availableParallelism(), onTried })
if (isLive) process.stderr.write('\r\u001b[K')
process.stdout.write(
  given.json ? `${JSON.stringify({ ...result, notYet: pendingFaults }, undefined, 1)}\n` : `${resultText(result, pendingFaults)}\n`,
)
process.exitCode = isSound(result) ? 0 : 1
