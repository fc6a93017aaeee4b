/**
 * The log that operators read: JSON lines on standard error. In addition to its message, each line has a stable `event`
 * name and stable fields. docs/operating.md lists them, and a test compares that page with the code. The only requests
 * that are logged at `info` are those that need the `operate` right.
 */
import type { Formats } from '@synod/log'
import { WarningThrottle } from '@synod/transport'
import type { AuditedRequest } from './access/audit.ts'
import type { BackupResult } from './back-up.ts'
import { destination, pino, stdSerializers, stdTimeFunctions, type DestinationStream, type Logger } from 'pino'

type Level = 'info' | 'warn' | 'error' | 'fatal'

/**
 * Declares an event for the operator's log, with its level and the type of its fields. The `fields` property exists
 * only at compile time.
 */
const event = <Fields extends object = object>(level: Level) => level as Level & { readonly fields?: Fields }

/** The level and the fields of each event. Durations are in milliseconds. */
export const nodeEventLevels = {
  starting: event<{
    readonly config: string
    readonly cluster: string
    readonly nodes: number
    readonly version: string
    readonly runtime: string
  }>('info'),
  listening: event<{ readonly host: string; readonly port: number; readonly operating: string }>('info'),
  exposed: event<{ readonly host: string; readonly what: string }>('warn'),
  blockedPort: event<{ readonly port: number }>('warn'),
  fewOpenFiles: event<{ readonly filesMax: number; readonly connectionsMax: number }>('warn'),
  clusterSize: event<{ readonly nodes: number }>('warn'),
  opened: event<{ readonly state: string; readonly appliedSlot: number; readonly position: number }>('info'),
  reopening: event<{ readonly why: string }>('info'),
  founding: event<{ readonly why: string }>('info'),
  takesNoPart: event<{ readonly state: string; readonly why: string }>('error'),
  learning: event<{ readonly why: string }>('info'),
  recovering: event<{ readonly why: string }>('error'),
  diverged: event<{ readonly why: string }>('error'),
  epochBegan: event<{ readonly epoch: number; readonly protocol: string; readonly mode: string; readonly formats: Formats }>('info'),
  ready: event<{ readonly leader: string | null; readonly appliedSlot: number; readonly position: number; readonly milliseconds: number }>(
    'info',
  ),
  unavailable: event<{ readonly why: string }>('warn'),
  catchingUp: event<{ readonly appliedSlot: number; readonly decidedSlot: number }>('info'),
  caughtUp: event<{ readonly appliedSlot: number; readonly slots: number; readonly milliseconds: number }>('info'),
  split: event<{ readonly why: string }>('error'),
  leaderChanged: event<{ readonly leader: string; readonly was: string | null; readonly milliseconds: number }>('info'),
  leaderLost: event<{ readonly was: string }>('warn'),
  peerConnected: event<{ readonly peer: string }>('info'),
  peerLost: event<{ readonly peer: string }>('warn'),
  storeSlow: event<{ readonly milliseconds: number; readonly commits: number }>('warn'),
  storeWarning: event('warn'),
  transportWarning: event('warn'),
  tracingWarning: event('warn'),
  accessWarning: event('warn'),
  denied: event<AuditedRequest & { readonly why: string; readonly suppressed: number }>('warn'),
  deniedOthers: event<{ readonly requests: number }>('warn'),
  operated: event<AuditedRequest>('info'),
  backupTaken: event<Omit<BackupResult, 'node'>>('info'),
  backupFailed: event<{ readonly why: string }>('error'),
  stopping: event<{ readonly why: string }>('info'),
  steppingDown: event('info'),
  steppedDown: event<{ readonly leader: string; readonly milliseconds: number }>('info'),
  leadershipKept: event<{ readonly milliseconds: number }>('warn'),
  stopped: event<{ readonly milliseconds: number }>('info'),
  stopCut: event<{ readonly milliseconds: number }>('error'),
  failed: event<{ readonly code: string; readonly err: Error }>('fatal'),
}

type NodeEvents = typeof nodeEventLevels
type FieldsOf<E extends keyof NodeEvents> = NonNullable<NodeEvents[E]['fields']>

export class NodeLog {
  #logger: Logger

  constructor(logger: Logger) {
    this.#logger = logger
  }

  /** The logger for messages that are not one of the named events, such as unexpected errors in the HTTP layer. */
  get logger(): Logger {
    return this.#logger
  }

  /** Adds the node's name to all subsequent lines. */
  name(node: string): void {
    this.#logger = this.#logger.child({ node })
  }

  event<E extends keyof NodeEvents>(name: E, fields: FieldsOf<E>, message: string): void {
    const level: Level = nodeEventLevels[name]
    const line: object = { event: name, ...fields }
    this.#logger[level](line, message)
  }
}

/**
 * Opens the logger, which writes JSON lines to standard error. `SYNOD_LOG` sets the level: trace, debug, info (the
 * default), warn, error, fatal or silent.
 */
export function openLogger(): Logger {
  const wanted = process.env.SYNOD_LOG ?? ''
  const known = wanted === 'silent' || wanted in pino.levels.values
  const logger = pino(
    {
      level: known ? wanted : 'info',
      base: { pid: process.pid },
      timestamp: stdTimeFunctions.isoTime,
      formatters: { level: (level) => ({ level }) },
      // By default, pino appends the messages of an error's causes, which our messages already quote. The stack still
      // lists the causes.
      serializers: { err: (error: unknown) => (error instanceof Error ? { ...stdSerializers.err(error), message: error.message } : error) },
    },
    standardError(),
  )
  if (!known && wanted !== '')
    logger.warn(
      `SYNOD_LOG is ${wanted}, which is not a level: using info. The levels are trace, debug, info, warn, error, fatal and silent`,
    )
  return logger
}

/**
 * Returns a log destination that writes to standard error. A line that cannot be written, for example on a full disk,
 * is dropped. The failed stream is then replaced, because it would buffer all further lines in memory.
 */
function standardError(): DestinationStream {
  const open = (): DestinationStream => destination({ fd: 2, sync: true }).on('error', () => (stream = open()))
  let stream = open()
  return { write: (line) => stream.write(line) }
}

/** A commit that takes longer than this points to a disk problem, not just to load. */
const slowMilliseconds = 1_000
const quietMilliseconds = 10_000

/** Logs store transactions that took over a second, with at most one line every ten seconds. */
export class SlowCommits {
  readonly #log: Pick<NodeLog, 'event'>
  readonly #throttle = new WarningThrottle(undefined, quietMilliseconds)
  #longest = 0

  constructor(log: Pick<NodeLog, 'event'>) {
    this.#log = log
  }

  committed({ milliseconds }: { readonly milliseconds: number }): void {
    if (milliseconds < slowMilliseconds) return
    this.#longest = Math.max(this.#longest, milliseconds)
    const suppressed = this.#throttle.tryEmit('storeSlow')
    if (suppressed === undefined) return
    const longest = Math.round(this.#longest)
    this.#log.event('storeSlow', { milliseconds: longest, commits: suppressed + 1 }, `the store took ${longest} ms to make a write durable`)
    this.#longest = 0
  }
}
