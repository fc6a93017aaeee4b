import {
  createEventMachine,
  memoryKeyStore,
  openEventStore,
  type AppendRequest,
  type EventLimits,
  type EventMachine,
  type EventMachineLimits,
  type EventStore,
  type KeyStore,
  type ReadSide,
  type SubscriptionMessage,
  type Verdict,
} from '@synod/events'
import { memoryReadSide, memoryReadSideStorage, type MemoryReadSideStorage } from '@synod/events/memory'
import type { Bytes } from '@synod/codec'
import { encodeRecord, parseUuid, type Appended, type EventToRecord, type StoredRecord, type StreamWrite } from '@synod/event-record'
import type { OrderedLog } from '@synod/log'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import { SequentialLog } from './sequential-log.ts'

export interface NodeOptions {
  readonly machine?: Partial<EventMachineLimits>
  readonly limits?: Partial<EventLimits>
  readonly storage?: MemoryReadSideStorage
  readonly readSide?: ReadSide
  readonly slots?: Bytes[]
  readonly keys?: KeyStore
  readonly scheduler?: Scheduler
  readonly now?: () => number
}

export interface TestNode {
  readonly store: EventStore
  readonly machine: EventMachine
  readonly log: SequentialLog<Verdict>
  readonly storage: MemoryReadSideStorage
}

/** One node on a log of its own, with a read side in memory. */
export async function openNode({
  machine: machineLimits = {},
  limits = {},
  storage = memoryReadSideStorage(),
  slots = [],
  keys = memoryKeyStore(),
  readSide = memoryReadSide({ storage }),
  scheduler = systemScheduler,
  now = () => 1_700_000_000_000,
}: NodeOptions = {}): Promise<TestNode> {
  const machine = createEventMachine({ readSide, keys, limits: machineLimits, scheduler })
  const log = await SequentialLog.open(machine, slots)
  // With the default interval, the first checkpoint is due after 156 ms, so a test that stalls briefly would get an
  // unexpected checkpoint.
  const storeLimits = { checkpointIntervalMs: 3_600_000, ...limits }
  const store = openEventStore({ log: log as unknown as OrderedLog<Verdict>, machine, limits: storeLimits, now })
  return { store, machine, log, storage }
}

/** An event that is not encoded yet. If it has no id, the store generates one. */
export interface TestEvent extends EventToRecord {
  readonly id?: string
}

export type TestWrite = Omit<StreamWrite, 'records'> & { readonly events: readonly TestEvent[] }
/** An append to one stream. */
export type TestAppend = TestWrite & Omit<AppendRequest, 'writes'>
export type TestRequest = Omit<AppendRequest, 'writes'> & { readonly writes: readonly TestWrite[] }

export function event(type: string, value: unknown = {}, more: Partial<TestEvent> = {}): TestEvent {
  return { type, data: new TextEncoder().encode(JSON.stringify(value)), ...more }
}

/** Encodes the events. Each append needs new records, because the store writes into them. */
export function toRequest({ writes, ...rest }: TestRequest): AppendRequest {
  const toRecord = (given: TestEvent): Bytes => encodeRecord(given, parseUuid(given.id ?? '') ?? new Uint8Array(16), 0)
  return { writes: writes.map(({ events, ...write }) => ({ ...write, records: events.map(toRecord) })), ...rest }
}

export async function appendEvents(
  store: EventStore,
  { stream, events, expected = 'any', ...rest }: TestAppend,
): Promise<Pick<Appended, 'revision' | 'position'>> {
  const { revision, position } = await store.append(toRequest({ writes: [{ stream, events, expected }], ...rest }))
  return { revision, position }
}

export function uuid(number: number): string {
  return `00000000-0000-4000-8000-${number.toString(16).padStart(12, '0')}`
}

/** Takes messages until the predicate says that this was the last one. */
export async function take(
  messages: AsyncIterable<SubscriptionMessage>,
  isLast: (message: SubscriptionMessage) => boolean,
): Promise<SubscriptionMessage[]> {
  const taken: SubscriptionMessage[] = []
  for await (const message of messages) {
    taken.push(message)
    if (isLast(message)) break
  }
  return taken
}

export function eventsOf(messages: readonly SubscriptionMessage[]): StoredRecord[] {
  return messages.flatMap((message) => (message.kind === 'events' ? message.events : []))
}
