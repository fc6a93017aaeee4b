/**
 * Runs the HTTP layer on a scripted store, whose answers are set by the test. This lets a test trigger behaviour that a
 * healthy cluster does not show on demand.
 */
import { pino, type Logger } from 'pino'
import { encodeRecord, parseUuid, type Appended, type EventPayload, type ForgottenSubject, type StoredRecord } from '@synod/event-record'
import { firstFormats, LogError, type Change } from '@synod/log'
import {
  clusterLimitsMax,
  type AppendRequest,
  type ClusterLimits,
  type EventStore,
  type ListStreamsOptions,
  type QueryOptions,
  type QueryPage,
  type ReadOptions,
  type StreamInfo,
  type StreamInfoOptions,
  type StreamPage,
  type SubscribeOptions,
  type SubscriptionMessage,
} from '@synod/events'
import { nodeConfigSchema, type HttpLimits } from '../../src/config/node-config.ts'
import { openHttpServer, openOperatingServer } from '../../src/node/http/http-server.ts'
import type { ClusterConfiguration } from '../../src/node/http/json/cluster-json.ts'
import { NodeMetrics } from '../../src/node/metrics/node-metrics.ts'
import type { Access } from '../../src/node/access/access.ts'
import type { Audit } from '../../src/node/access/audit.ts'
import { askNode } from '../../src/node/ask-node.ts'
import { unavailable } from '../../src/node/http/http-error.ts'
import { ScriptedGroups, ScriptedRetention } from './scripted-parts.ts'

export const stored: StoredRecord = storedWith(Buffer.from('{"big": 12345678901234567890,\n"text":"\\n"}'))

export function storedWith(data: Uint8Array, more: Partial<EventPayload> = {}): StoredRecord {
  const id = parseUuid('00000000-0000-4000-8000-000000000001') ?? new Uint8Array(16)
  const record = encodeRecord({ type: 'Landed', data, ...more, tags: ['x', 'y"z'] }, id, Date.UTC(2026, 10, 23))
  return { stream: 'a/b ü', revision: 7, position: 42, record }
}

/** Builds the answer to an append. `revisions` lists the last revision of each write. */
export function appendedAt(position: number, ...revisions: readonly number[]): Appended {
  return { position, revision: revisions.at(-1) ?? 0, revisions }
}

export class ScriptedStore implements EventStore {
  readonly appends: AppendRequest[] = []
  readonly reads: (ReadOptions & { readonly stream?: string })[] = []
  readonly subscriptions: SubscribeOptions[] = []
  readonly queries: QueryOptions[] = []
  readonly infos: (StreamInfoOptions & { readonly stream: string })[] = []
  readonly lists: ListStreamsOptions[] = []
  readonly retention = new ScriptedRetention()
  readonly groups = new ScriptedGroups()
  onLimits: (this: void) => Promise<ClusterLimits> = async () => clusterLimitsMax
  onForget: (this: void, subject: string) => Promise<ForgottenSubject> = async (subject) => ({ subject, position: 42 })
  readonly subjects = { forget: (subject: string) => this.onForget(subject) }
  readonly limits = { get: () => this.onLimits(), set: () => this.onLimits(), update: () => this.onLimits() }
  onQuery: (this: void, options: QueryOptions) => Promise<QueryPage> = async () => ({ events: [stored], considered: 42, isEnd: true })
  onStreamInfo: (this: void, options: StreamInfoOptions) => Promise<StreamInfo> = async () => ({
    stream: stored.stream,
    firstRevision: 2,
    lastRevision: 7,
    length: 6,
    lastEvent: stored,
  })
  onListStreams: (this: void, options: ListStreamsOptions) => Promise<StreamPage> = async () => ({
    streams: [{ stream: stored.stream, revision: 7, position: 42, recordedAt: Date.UTC(2026, 10, 23) }],
    cursor: '42.41.3',
  })
  onAppend: (this: void, signal: AbortSignal) => Promise<Appended> = async () => appendedAt(2, 1)
  onRead: (this: void, signal: AbortSignal, bytesMax?: number) => Promise<readonly StoredRecord[]> = async () => [stored]
  onSubscribe: (this: void, options: SubscribeOptions) => AsyncIterable<SubscriptionMessage> = async function* () {
    yield { kind: 'events', events: [stored] }
    yield { kind: 'caughtUp', position: 42 }
  }

  append(request: AppendRequest, options: { readonly signal?: AbortSignal } = {}): Promise<Appended> {
    this.appends.push(request)
    return this.onAppend(options.signal ?? new AbortController().signal)
  }

  readStream(stream: string, options: ReadOptions): Promise<readonly StoredRecord[]> {
    this.reads.push({ stream, ...options })
    return this.onRead(options.signal ?? new AbortController().signal, options.bytesMax)
  }

  readAll(options: ReadOptions): Promise<readonly StoredRecord[]> {
    this.reads.push(options)
    return this.onRead(options.signal ?? new AbortController().signal, options.bytesMax)
  }

  query(options: QueryOptions): Promise<QueryPage> {
    this.queries.push(options)
    return this.onQuery(options)
  }

  streamInfo(stream: string, options: StreamInfoOptions): Promise<StreamInfo> {
    this.infos.push({ stream, ...options })
    return this.onStreamInfo(options)
  }

  listStreams(options: ListStreamsOptions): Promise<StreamPage> {
    this.lists.push(options)
    return this.onListStreams(options)
  }

  subscribe(options: SubscribeOptions): AsyncIterable<SubscriptionMessage> {
    this.subscriptions.push(options)
    return this.onSubscribe(options)
  }

  position(): number {
    return 42
  }

  async close(): Promise<void> {}
}

export interface Served extends AsyncDisposable {
  readonly url: string
  readonly port: number
  /** The URL of the operating listener. */
  readonly operatingUrl: string
  readonly store: ScriptedStore
  state: 'serving' | 'unavailable' | 'wiped' | 'foreign' | 'diverged'
  /** Set while the log is split. */
  split: string | undefined
  bottleneck: 'log' | undefined
  leader: string | null
  appliedSlot: number
  /** All changes of the cluster that were requested. */
  readonly changes: readonly Change[]
  onReconfigure: (this: void, signal: AbortSignal) => Promise<ClusterConfiguration>
  /** The server's counters of client connections. */
  connections(): Readonly<Record<string, number>>
  /** Notifies the listeners that the node's state has changed. */
  changed: () => void
  close(): Promise<void>
}

export const configuration: ClusterConfiguration = {
  epoch: 2,
  protocol: '@synod/consensus-paxos',
  options: { mode: 'basic' },
  members: [{ id: 'n1', url: 'http://127.0.0.1:1' }],
}

/** A sample answer to `GET /node/checkup`, with every field set. */
export const checkup = {
  id: 'n1',
  time: 1_766_556_000_000,
  isSupervised: false,
  formats: firstFormats,
  damage: '1 slot was damaged',
  split: 'an epoch continues elsewhere',
  address: '127.0.0.1:7001',
  links: [{ peer: 'n2', addresses: ['127.0.0.1:7002'], isUp: false, why: 'n4 answers there' }],
  disks: [{ of: 'journal', folder: '/journal', bytes: 100, freeBytes: 3 }],
  backup: { folder: '/backups', everyMinutes: 60, ageSeconds: 7.5, failure: 'the disk is full' },
}

export interface ServeOptions {
  readonly host?: string
  readonly origins?: readonly string[]
  readonly hosts?: readonly string[]
  readonly access?: Access
  readonly audit?: Pick<Audit, 'denied' | 'operated'>
  readonly logger?: Logger
  /** The URL of n2. */
  readonly otherMember?: string
}

export async function serve(
  limits: Partial<HttpLimits> = {},
  { otherMember = 'http://127.0.0.1:1', ...more }: ServeOptions = {},
): Promise<Served> {
  const store = new ScriptedStore()
  const changes: Change[] = []
  const served: {
    -readonly [
      Key in 'store' | 'state' | 'split' | 'bottleneck' | 'leader' | 'appliedSlot' | 'changes' | 'onReconfigure' | 'changed'
    ]: Served[Key]
  } = {
    store,
    state: 'serving',
    split: undefined,
    bottleneck: undefined,
    leader: 'n1',
    appliedSlot: 2,
    changes,
    onReconfigure: async () => configuration,
    changed: () => {},
  }
  const place = { operatingUrl: '' }
  const options: Parameters<typeof openHttpServer>[0] = {
    host: '127.0.0.1',
    port: 0,
    logger: pino({ level: 'silent' }),
    ...more,
    limits: { ...nodeConfigSchema.shape.limits.parse({}), ...limits },
    node: {
      id: 'n1',
      cluster: '0'.repeat(32),
      log: '0c',
      members: [
        { id: 'n1', url: 'http://127.0.0.1:1' },
        { id: 'n2', url: otherMember },
      ],
      get operating() {
        return place.operatingUrl
      },
      transport: 'none',
      status: () => ({
        state: served.state,
        ...(served.state !== 'serving' && { why: 'no quorum answers' }),
        ...(served.split !== undefined && { split: served.split }),
        role: 'leader',
        leader: served.leader,
        protocol: 'none',
        mode: 'multi',
        epoch: 1,
        formats: firstFormats,
        decidedSlot: 3,
        appliedSlot: served.appliedSlot,
        position: 42,
      }),
      bottleneck: () => served.bottleneck,
      ask: (member) => askNode(member, '0'.repeat(32)),
      checkUp: async () => checkup,
      store: () => store,
      audit: async () => {
        if (served.state !== 'serving') throw unavailable('n1 is starting')
        return { changes: [], from: 1, isReclaimed: false }
      },
      answerSnapshot: (request: Uint8Array) => Promise.resolve(request[0] === 1 ? new Uint8Array(1) : undefined),
      reconfigure: (change, signal) => {
        changes.push(change)
        return served.state === 'serving' ? served.onReconfigure(signal) : Promise.reject(new LogError('unavailable', 'no quorum answers'))
      },
      refusals: () => new Map(),
      onChange: (listener) => {
        served.changed = listener
        return () => {}
      },
    },
  }
  const metrics = new NodeMetrics(options.node)
  const server = await openHttpServer({ ...options, metrics })
  const operating = await openOperatingServer({ ...options, metrics })
  place.operatingUrl = `http://127.0.0.1:${operating.port}`
  const close = async (): Promise<void> => {
    await Promise.all([server.close(), operating.close()])
  }
  const { port } = server
  return Object.assign(served, {
    ...place,
    url: `http://127.0.0.1:${port}`,
    port,
    connections: () => server.connections(),
    close,
    [Symbol.asyncDispose]: close,
  })
}

export interface Answer {
  readonly status: number
  readonly body: Record<string, unknown>
  readonly headers: Headers
}

export async function ask(url: string, init: RequestInit = {}): Promise<Answer> {
  const response = await fetch(url, init)
  const text = await response.text()
  return { status: response.status, body: text === '' ? {} : (JSON.parse(text) as Record<string, unknown>), headers: response.headers }
}

export function post(url: string, body: string | Uint8Array<ArrayBuffer>, headers: Record<string, string> = {}): Promise<Answer> {
  return ask(url, { method: 'POST', body, headers: { 'content-type': 'application/json', ...headers } })
}
