/** The command `pnpm simulate`. */
import { availableParallelism } from 'node:os'
import { Command, InvalidArgumentError, Option } from 'commander'
import { modes, type Mode } from '../cores/index.ts'
import { plant } from '../mutants/plant.ts'
import { faultNames, whole } from './arguments.ts'
import type { SimulateOptions } from './simulate.ts'
import { StateFileError } from './state-file.ts'

const command = new Command('simulate')
  .description('Runs the production code in virtual time under seeded faults and checks what the clients saw. See docs/simulation.md.')
  .addOption(new Option('--protocol <name>', 'simulate only this protocol (default: all of them)').choices(modes))
  .option('--seeds <count>', 'number of seeds, divided among the protocols (default: 200)', whole)
  .addOption(
    new Option('--seed <number>', 'run only this seed, and write its trace').argParser(whole).conflicts(['seeds', 'minutes', 'from']),
  )
  .option('--minutes <minutes>', 'stop after this time; without --seeds, this is the only limit', positive)
  .option('--from <number>', 'first seed (default: 1); repeating an interrupted command continues its run', whole)
  .option('--short', 'simulate only a quarter of the time per seed, which gives more seeds per hour')
  .option('--threads <count>', 'number of threads (default: one per core)', whole)
  .option('--fault <name...>', 'plant these faults in the product; the run should then fail; see docs/planted-faults.md', faultNames)
  .option('--folder <path>', 'folder for traces and the saved progress', '.synod-simulate')

command.parse()
const {
  protocol,
  short = false,
  fault = [],
  ...given
} = command.opts<Partial<SimulateOptions> & { folder: string; protocol?: Mode; short?: boolean; fault?: string[] }>()
const checkPlanted = plant(fault)
// This module must be loaded after the faults are planted.
const { simulate } = await import('./simulate.ts')
checkPlanted()
const options: SimulateOptions = {
  threads: availableParallelism(),
  ...given,
  modes: protocol === undefined ? modes : [protocol],
  isShort: short,
  faultsPlanted: fault,
}
try {
  process.exitCode = await simulate(options)
} catch (error) {
  if (!(error instanceof StateFileError)) throw error
  console.error(`error: ${error.message}`)
  process.exitCode = 1
}

function positive(text: string): number {
  const value = Number(text)
  if (!(value > 0)) throw new InvalidArgumentError('Expected a positive number.')
  return value
}
