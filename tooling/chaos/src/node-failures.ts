import { readFileSync } from 'node:fs'
import type { Violation } from './judge.ts'
import type { Machine } from './machines/machine.ts'

/**
 * The exit codes with which a node may end. Exit code 70 does not say why the node failed, so the reason is checked in
 * the node's log.
 */
const expectedExits = new Set<number | string>([0, 70])
/** The signals that may end a node, but only if the test sent them. The kernel also sends SIGKILL if memory runs out. */
const sentSignals = new Set<number | string>(['SIGKILL', 'SIGTERM'])
/** The failures that a node may log, because faults can fill its disk and make its database unavailable. */
const expectedFailure = /"code":"(disk_full|unavailable)"/
/**
 * A failure that a node may log after Postgres has crashed. If Postgres comes back while the node is still running, the
 * node may find that the crash has lost its last flushes.
 */
const expectedAfterCrash = /"code":"flushes_lost"/
/** These log lines mean that a request has hit a bug. `unforeseen` is for requests on client connections. */
const unexpectedError = /"event":"(requestFailed|subscriptionFailed)"|"kind":"unforeseen"/

/** Returns the failures of a node that no fault explains. They are defects even if the node has recovered from them. */
export function nodeFailures({ id, exits, logFile, mayHaveLostFlushes }: Machine): Violation[] {
  const isExpected = (line: string): boolean => expectedFailure.test(line) || (mayHaveLostFlushes && expectedAfterCrash.test(line))
  const ended = exits
    .filter(({ code, wasKilled }) => !expectedExits.has(code) && !(wasKilled && sentSignals.has(code)))
    .map(({ code, at }) => `${id} ended with ${code}, ${(at / 1000).toFixed(0)} s into the chaos test`)
  const logged = readFileSync(logFile, 'utf8')
    .split('\n')
    .filter((line) => unexpectedError.test(line) || (line.includes('"event":"failed"') && !isExpected(line)))
    .map((line) => `${id} logged ${line}`)
  return [...ended, ...logged].map((message) => ({ kind: 'node', message }))
}
