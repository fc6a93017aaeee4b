/** A store under load, used in one particular way. */
export interface Target {
  readonly key: StoreKey
  readonly name: string
  /** What an acknowledgement guarantees for an event. */
  readonly durable: string
  /** How the load generator accesses the store. */
  readonly client: string
  /** The processes of the store, without the load generator. Their descendants are counted too. */
  readonly pids: readonly number[]
  /** Prepares the target for this many concurrent appends. Later calls of `append` use what it opened. */
  prepare(inFlight: number): Promise<void>
  /**
   * Appends one event. Resolves when the store has acknowledged it, and rejects otherwise. `turn` increases with each
   * call and selects the stream.
   */
  append(turn: number): Promise<void>
  /** Appends this many events to a stream. Only Synod's client has this. */
  appendTo?(stream: string, count: number): Promise<void>
  readonly conditional?: ConditionalDoor
  readonly replay?: ReplayDoor
  readonly live?: LiveDoor
  readonly protocol?: ProtocolDoor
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
 * The consensus protocol of a Synod cluster: counters for what it sends and writes, and the processes that can be
 * killed.
 */
export interface ProtocolDoor {
  readonly name: string
  counts(): Promise<ClusterCounts>
  /**
   * Each function kills one process with SIGKILL and resolves with a description of it. Appends must continue without
   * that process. The functions are called in this order.
   */
  readonly kills: readonly (() => Promise<string>)[]
}

/** Totals of all nodes since they were started. */
export interface ClusterCounts {
  /** All messages between processes, except for client traffic. */
  readonly messages: number
  /** Transactions of the nodes' logs. Each one needs an fsync. */
  readonly commits: number
}

/** Appends with a condition on existing events, which the store checks. */
export interface ConditionalDoor {
  readonly condition: string
  /**
   * Appends one event. Resolves when the store has acknowledged it, and rejects otherwise. The condition of a
   * `conditional` append holds.
   */
  append(kind: 'plain' | 'conditional'): Promise<void>
}

/** Reads old events in order, and parses each of them. */
export interface ReplayDoor {
  /** Describes how the events are read. */
  readonly reader: string
  /** Appends this many events for `read`. Called once. */
  fill(count: number): Promise<void>
  /** Reads from the first event. Resolves when the last of `count` events has been parsed. */
  read(count: number, signal: AbortSignal): Promise<void>
}

/** Delivers new events to a waiting subscriber. */
export interface LiveDoor {
  readonly subscriber: string
  /** Resolves when the subscription is active. `onEvent` gets the number of each event published after that. */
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
