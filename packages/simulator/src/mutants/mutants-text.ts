/** The texts that `pnpm mutants` prints. */
import type { PendingFault } from './planted-fault.ts'
import { isSound, type MutantsResult, type KillerResult } from './run-mutants.ts'

/** Formats the result of one killer (a check that must detect a planted fault) as a line of text. */
export function triedText({ fault, killer, seconds, trial, error }: KillerResult): string {
  const name = (fault ?? 'the unchanged product').padEnd(nameWidth)
  const time = `${seconds.toFixed(1)} s`.padStart(8)
  if (trial === undefined) return `${name} NOT TRIED ${time}  ${killer}: ${error}`
  const amount = `${trial.count.toLocaleString('en-US')} ${trial.unit}`.padStart(14)
  return `${name} ${verdict(fault, trial.isKilled).padEnd(9)} ${time} ${amount}  ${killer}${trial.what === '' ? '' : `  ⇒ ${cut(trial.what)}`}`
}

export function resultText(result: MutantsResult, notYet: readonly PendingFault[]): string {
  const names = new Set(result.tried.map(({ fault }) => fault))
  const survivors = result.tried.filter(({ trial }) => trial?.isKilled !== true)
  const alarms = result.unchanged.filter(({ trial }) => trial?.isKilled !== false)
  return [
    ...[...names].flatMap((name) => linesOf(result.tried.filter(({ fault }) => fault === name))),
    '',
    ...result.unchanged.map(triedText),
    '',
    'Not yet, and not counted:',
    ...notYet.map(({ name, breaks, needs }) => `${name.padEnd(nameWidth)} needs ${needs}: ${breaks}`),
    '',
    ...result.tried.filter(onlyTimedOut).map((tried) => `ONLY BY A TIME-OUT  ${triedText(tried)}`),
    ...survivors.map((tried) => `SURVIVOR  ${triedText(tried)}`),
    ...alarms.map((tried) => `FALSE ALARM  ${triedText(tried)}`),
    `${names.size} faults, including the canaries, ${isSound(result) ? 'each noticed by every one of its killers, and none found a fault in the unchanged product' : `${survivors.length} killers noticed nothing, ${alarms.length} false alarms`}: ${result.seconds.toFixed(0)} s`,
  ].join('\n')
}

/**
 * True if the killer failed only because it timed out. A timeout is the expected symptom of a liveness fault. For any
 * other fault, it may just mean that the machine was busy, or that the fault makes the code hang.
 */
function onlyTimedOut({ trial }: KillerResult): boolean {
  return /^endless: |(?:Test|Hook) timed out in /.test(trial?.what ?? '')
}

const nameWidth = 42
const whatMax = 110

/**
 * Formats the results for one fault, with one line for each killer. The name of the fault appears only on the first
 * line.
 */
function linesOf(tried: readonly KillerResult[]): string[] {
  return tried.map((one, at) => (at === 0 ? triedText(one) : ' '.repeat(nameWidth) + triedText(one).slice(nameWidth)))
}

function verdict(fault: string | undefined, isKilled: boolean): string {
  if (fault === undefined) return isKilled ? 'ACCUSED' : 'passes'
  return isKilled ? 'killed' : 'SURVIVES'
}

function cut(text: string): string {
  return text.length > whatMax ? `${text.slice(0, whatMax)}…` : text
}
