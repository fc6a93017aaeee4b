#!/usr/bin/env node
/**
 * `pnpm explore` writes its progress to standard error and the result to standard output. The exit code is 1 if there
 * was a violation, and 2 if the exploration was not completed.
 */
import { Command, InvalidArgumentError, Option } from 'commander'
import type { Core } from '../cores/core.ts'
import { coreOf, cores, type Mode } from '../cores/index.ts'
import { defaultStatesMax, type Bounds } from './bounds.ts'
import { explorationText } from './exploration-text.ts'
import { explore } from './explore.ts'

const within =
  (low: number, high: number) =>
  (text: string): number => {
    const number = Number(text)
    if (!Number.isSafeInteger(number) || number < low || number > high)
      throw new InvalidArgumentError(`Expected a whole number from ${low} to ${high}.`)
    return number
  }

const { protocol, splitWrites, quorumTooSmall, ...given } = new Command('explore')
  .description(
    'Visits every state that a real core can reach within bounds, breadth-first, and checks each of them. Paxos is also compared with its specification.',
  )
  .addOption(
    new Option('--protocol <name>', 'the core to explore; basic is Paxos with one round per slot, multi has a leader')
      .choices(cores.filter((core: Core) => core.explored !== undefined).map(({ name }) => name))
      .default('basic'),
  )
  .option('--nodes <n>', 'members', within(1, 5))
  .option('--proposers <n>', 'nodes that begin rounds and are offered entries; the others only answer', within(1, 5))
  .option('--ballots <n>', 'rounds that all nodes together may begin', within(1, 6))
  .option('--rounds <n>', 'rounds that one node may begin', within(1, 6))
  .option('--values <n>', 'different entries that are offered', within(0, 4))
  .option('--slots <n>', 'slots', within(1, 3))
  .option('--crashes <n>', 'crashes in total, counted over all nodes, each with a restart from what is durable (default: 0)', within(0, 3))
  .option('--split-writes', 'makes a write and the messages that wait for it two steps, so a crash can come between them', false)
  .option('--quorum-too-small', 'makes phase-2 quorums one node too small, which must break agreement', false)
  .option('--states-max <n>', 'gives up after this many states', within(1, 100_000_000), defaultStatesMax)
  .addHelpText(
    'after',
    `
Every run includes messages that are lost, repeated, reordered or delayed. Each protocol has its own default bounds.

  pnpm explore                                                              Paxos: two proposers, two rounds
  pnpm explore --proposers 3 --ballots 3 --rounds 1                         three proposers with a round each
  pnpm explore --split-writes --crashes 1 --proposers 1                     a crash between a write and its messages
  pnpm explore --protocol multi                                             a leader change
  pnpm explore --protocol multi --slots 2 --proposers 1 --values 1 --crashes 1  a log of two slots, with a crash of any node
  pnpm explore --protocol fast                                              Fast Paxos: a collision in the fast round
  pnpm explore --quorum-too-small                                           must find a violation`,
  )
  .parse()
  .opts<{ protocol: Mode; splitWrites: boolean; quorumTooSmall: boolean; statesMax: number } & Partial<Bounds>>()

const bounds: Bounds = {
  ...coreOf(protocol).explored!.bounds,
  crashes: 0,
  ...given,
  core: protocol,
  splitsSyncAndSend: splitWrites,
  hasSmallQuorum: quorumTooSmall,
}

const reportSeconds = 5
let reportedAt = 0
const result = await explore(bounds, {
  onProgress: ({ states, open, depth, seconds }) => {
    if (seconds - reportedAt < reportSeconds) return
    reportedAt = seconds
    process.stderr.write(
      `${seconds.toFixed(0)} s: ${states.toLocaleString('en-US')} states, ${open.toLocaleString('en-US')} to expand, depth ${depth}\n`,
    )
  },
})
process.stdout.write(`${explorationText(bounds, result)}\n`)
process.exitCode = result.violation !== undefined ? 1 : result.isCut ? 2 : 0
