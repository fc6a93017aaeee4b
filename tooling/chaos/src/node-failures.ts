import { readFileSync } from 'node:fs'
import type { Violation } from './judge.ts'
import type { Machine } from './machines/machine.ts'

/**
 * The allowed ways for a node's process to end. Exit code 70 does not say why the node failed, so its log is checked
 * for that.
 */
const expectedExits = new Set([0, 70, 'SIGKILL', 'SIGTERM'])
/** The faults can fill a node's disk and take its database away. They give it no other reason to fail. */
const expectedFailure = /"code":"(disk_full|unavailable)"/

/** Returns the failures of a node that no fault explains. They are defects even if the node has recovered from them. */
export function nodeFailures({ id, exits, logFile }: Machine): Violation[] {
  const ended = exits
    .filter(({ code }) => !expectedExits.has(code))
    .map(({ code, at }) => `${id} ended with ${code}, ${(at / 1000).toFixed(0)} s into the chaos test`)
  const logged = readFileSync(logFile, 'utf8')
    .split('\n')
    .filter((line) => line.includes('"event":"requestFailed"') || (line.includes('"event":"failed"') && !expectedFailure.test(line)))
    .map((line) => `${id} logged ${line}`)
  return [...ended, ...logged].map((message) => ({ kind: 'node', message }))
}
