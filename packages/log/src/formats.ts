/**
 * The formats that the members of a cluster may use. While an operator upgrades one node after the other, builds of
 * different versions work together. A new kind of command, entry or message has to wait until every voter knows it.
 * Until then, upgraded nodes keep using the old formats. The configuration of an epoch names its formats, and a seal
 * introduces newer ones (raise-formats.ts).
 */
import { record, u53 } from '@synod/codec'
import type { StateMachine } from './state-machine.ts'

export interface Formats {
  /** The newest format of entries, of messages between nodes, and of the stored state of the log and its protocols. */
  readonly log: number
  /** The highest version of a command (`Envelope.version`). */
  readonly commands: number
}

/** Every build knows these formats, and every cluster begins with them. */
export const firstFormats: Formats = { log: 1, commands: 1 }

/** The newest format of the log that this build knows. */
const logFormat = 1

export const formatsShape = record<Formats>({ log: u53, commands: u53 })

/** Returns the newest formats that this build knows. */
export function knownFormats({ commandVersion = firstFormats.commands }: Pick<StateMachine<unknown>, 'commandVersion'>): Formats {
  return { log: logFormat, commands: commandVersion }
}

/** Whether a build with the formats `known` can read everything that is written in the formats `used`. */
export function isKnown(used: Formats, known: Formats): boolean {
  return used.log <= known.log && used.commands <= known.commands
}

/** Returns the newest formats that all of these builds know. */
export function commonFormats(builds: readonly Formats[]): Formats {
  return {
    log: Math.min(...builds.map(({ log }) => log)),
    commands: /* @fault formats-that-one-voter-knows */ Math.min(...builds.map(({ commands }) => commands)),
  }
}

export function formatsText({ log, commands }: Formats): string {
  return `log ${log}, commands ${commands}`
}
