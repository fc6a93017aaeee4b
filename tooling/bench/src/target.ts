/** Something that the benchmark measures: a store, together with one particular way of using it. */
export interface Target {
  readonly key: StoreKey
  readonly name: string
  /** What an acknowledgement guarantees for an event. */
  readonly durable: string
  /** How the load generator accesses the store. */
  readonly client: string
  /** The ids of the store's processes, not including the load generator. Measurements also cover their descendants. */
  readonly pids: readonly number[]
  /** Opens the connections for this many concurrent appends. Only the HTTP target needs this. */
  prepare?(inFlight: number): Promise<void>
  /**
   * Appends one event. Resolves when the store has acknowledged it, and rejects otherwise. `turn` increases with each
   * call and selects the stream.
   */
  append(turn: number): Promise<void>
  /** Appends this many events to a stream. Only Synod's client has this. */
  appendTo?(stream: string, count: number): Promise<void>
  readonly conditional?: ConditionalDriver
  readonly replay?: ReplayDriver
  readonly live?: LiveDriver
  readonly protocol?: ProtocolDriver
  /** The processes of the nodes. Only Synod has this. */
  nodes?(): Promise<readonly NodeProcess[]>
}

export interface NodeProcess {
  readonly id: string
  readonly url: string
  readonly pid: number
  /** The process id of the postmaster of the node's database. */
  readonly postgresPid: number
  readonly isLeader: boolean
}

/**
 * Access to the consensus protocol of a Synod cluster: counters of its messages and writes, and functions that kill its
 * processes.
 */
export interface ProtocolDriver {
  readonly name: string
  counts(): Promise<ClusterCounts>
  /**
   * Each function kills one process with SIGKILL and resolves with a description of that process. The store must keep
   * accepting appends after the process is killed. The functions are called in this order.
   */
  readonly kills: readonly (() => Promise<string>)[]
}

/** Totals of all nodes since they were started. */
export interface ClusterCounts {
  /** The messages between nodes. If the protocol is JetStream, this includes the messages of the NATS servers. */
  readonly messages: number
  /** The number of transactions committed to the nodes' logs. Each one needs an fsync. */
  readonly commits: number
}

/** Makes conditional appends: the store checks a condition on the existing events before it appends. */
export interface ConditionalDriver {
  readonly condition: string
  /**
   * Appends one event. Resolves when the store has acknowledged it, and rejects otherwise. A `conditional` append uses
   * a condition that always holds.
   */
  append(kind: 'plain' | 'conditional'): Promise<void>
}

/** Reads old events in order, and parses each of them. */
export interface ReplayDriver {
  /** Describes how the events are read. */
  readonly reader: string
  /** Appends this many events, which `read` then reads back. Called once. */
  fill(count: number): Promise<void>
  /** Reads the events that `fill` appended. Resolves when the last of `count` events has been parsed. */
  read(count: number, signal: AbortSignal): Promise<void>
}

/** Delivers new events to a waiting subscriber. */
export interface LiveDriver {
  readonly subscriber: string
  /**
   * Resolves when the subscription is active. `onEvent` is then called for each new event, with the number that was
   * passed to `publish`.
   */
  subscribe(onEvent: (number: number) => void, signal: AbortSignal): Promise<{ close(): Promise<void> }>
  /** Appends an event that carries this number. Resolves when the store has acknowledged it. */
  publish(number: number): Promise<void>
}

/** A running store, with every way of accessing it that is measured. */
export interface RunningStore {
  readonly targets: readonly Target[]
  /** Stops everything and deletes the data. May be called repeatedly. */
  close(): Promise<void>
}

/** The stores that the benchmark compares by default. */
export const usualStoreKeys = ['synod', 'synod-nats', 'synod-http', 'jetstream', 'etcd', 'emmett'] as const
/** Synod with each of its consensus protocols. */
export const protocolStoreKeys = ['synod', 'synod-basic', 'synod-raft', 'synod-fast-paxos', 'synod-jetstream'] as const
export const storeKeys = [...new Set([...usualStoreKeys, ...protocolStoreKeys])]
export type StoreKey = (typeof storeKeys)[number]

/** The number of streams (or subjects, or key prefixes) to which appends go in turn. */
export const streamsCount = 1_024
