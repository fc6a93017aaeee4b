/**
 * Simulates the next version of Synod: a build that knows version 2 of every command, and uses that version as soon as
 * the log allows. The current build stops when it has to apply a command of version 2. So a simulation fails if the log
 * allows the new commands before all voters have been upgraded.
 */
import type { Verdict } from '@synod/events'
import type { Envelope, OrderedLog, StateMachine } from '@synod/log'
import type { Tally } from './tally.ts'

export const nextCommandVersion = 2

/** Returns the command converted to version 1. */
export function toVersion1(command: Envelope): Envelope {
  return command.version === nextCommandVersion ? { ...command, version: 1 } : command
}

/** Wraps a state machine so that it behaves like the one in the next version of Synod. */
export function upgradedMachine(machine: StateMachine<Verdict>): StateMachine<Verdict> {
  // Convert each command only once, because the state machine recognises prefetched commands by object identity.
  const known = new WeakMap<Envelope, Envelope>()
  const read = (command: Envelope): Envelope => known.getOrInsertComputed(command, toVersion1)
  return {
    ...machine,
    commandVersion: nextCommandVersion,
    prefetch: (commands) => machine.prefetch?.(commands.map(read)),
    apply: (command, at) => machine.apply(read(command), at),
  }
}

/** Makes the event store on this log use the new version of every command. */
export function useNewCommands(log: OrderedLog<Verdict>, tally: Tally): void {
  const propose = log.propose.bind(log)
  log.propose = async (command, options) => {
    const outcome = await propose({ ...command, version: nextCommandVersion }, options)
    if (outcome.kind === 'never' && outcome.why === 'newFormat') return propose(command, options)
    tally.add('commands of the next version')
    return outcome
  }
}
