import { boundsText, type Bounds } from './bounds.ts'
import type { Exploration } from './explore.ts'

const count = (number: number): string => number.toLocaleString('en-US')

/** Formats the whole result for people: figures, what was checked, and the trace of a violation. */
export function explorationText(bounds: Bounds, result: Exploration): string {
  const { states, depth, transitions, nodeStates, messageSets, decisions, specification, seconds, violation, isCut } = result
  return [
    boundsText(bounds),
    '',
    `distinct states   ${count(states)}`,
    `depth             ${depth}`,
    `steps             ${count(transitions)}`,
    `node states       ${count(nodeStates)}, stepped by the real core`,
    `message sets      ${count(messageSets)}`,
    `decisions seen    ${decisions.join(', ')}`,
    `time              ${seconds.toFixed(1)} s, ${count(Math.round(states / seconds))} states/s`,
    ...(specification === undefined ? [] : [`comparisons       ${stepsText(specification.stepCounts)}`]),
    ...(specification?.coverage === undefined
      ? []
      : [`model coverage    ${count(specification.coverage.covered)} of ${count(specification.coverage.states)} states`]),
    '',
    violation === undefined ? (isCut ? 'true in every state that was explored:' : 'true in every state:') : 'checked:',
    '  agreement: no slot is decided with two values, even after restarts',
    '  validity: each decided value was offered, or is the no-op',
    '  each decided value was written before, and is neither overwritten nor truncated',
    ...(specification === undefined
      ? []
      : [
          '  persist, then send: no promise and no vote leaves before it is durable',
          '  the ballots of promises and votes on disk never decrease',
          '  specification: every step of the core corresponds to steps of the specification, or changes nothing in it',
        ]),
    '',
    ...verdictLines(bounds, result),
  ].join('\n')
}

function verdictLines({ statesMax }: Bounds, { violation, isCut }: Exploration): string[] {
  if (violation !== undefined)
    return [`VIOLATED: ${violation.what}`, '', ...violation.trace.map((step, at) => `${String(at + 1).padStart(3)}  ${step}`)]
  return [isCut ? `NOT COMPLETE: stopped at ${count(statesMax)} states; raise --states-max or use smaller bounds` : 'no violation']
}

function stepsText(counts: readonly number[]): string {
  return counts
    .map((found, steps) => `${count(found ?? 0)} of ${steps} ${steps === 1 ? 'step' : 'steps'}`)
    .filter((_, steps) => (counts[steps] ?? 0) > 0)
    .join(', ')
}
