/** Counters that start at 0 when `connect` is called. */
export interface ClientCounters {
  /**
   * `appended` counts the acknowledged appends, and `appendsFailed` the failed ones. An append that the client refuses
   * because of its arguments is not counted.
   */
  appended: number
  appendsFailed: number
  /** How often a request had to be sent again, because its node went away or could not handle it. */
  retries: number
  /**
   * `pagesRead` counts the pages read. `eventsReceived` counts the events received in pages, through subscriptions and
   * from consumer groups.
   */
  pagesRead: number
  eventsReceived: number
  /** How often a subscription or a group consumer had to start again, usually at another node. */
  resumptions: number
  /** Connections that were opened. A connection counts as open once the node has sent its first message. */
  connectionsOpened: number
  /**
   * Connections that were opened, and later lost because of the node, the network or a long silence. Connections that
   * the client closed because it no longer needed them are not counted.
   */
  connectionsLost: number
  /**
   * Connection attempts that failed: no node answered, the node refused the token, or the node belongs to another
   * cluster.
   */
  connectionsFailed: number
  framesSent: number
  framesReceived: number
  bytesSent: number
  bytesReceived: number
}

export interface ConnectionStatus {
  /** The address of the node's HTTP API. */
  readonly url: string
  /** The node's id. Undefined until the node has sent its first message. */
  readonly node: string | undefined
  readonly state: 'connecting' | 'open'
  /** Whether the node currently accepts appends and linearizable reads. */
  readonly isServing: boolean
  readonly isLeader: boolean
  readonly openRequests: number
}

export interface ClientStatus {
  readonly isClosed: boolean
  /** The ids of the cluster and of its leader, if known. */
  readonly cluster: string | undefined
  readonly leader: string | undefined
  readonly connections: readonly ConnectionStatus[]
  readonly appendsInFlight: number
  readonly appendBytesInFlight: number
  readonly appendsWaiting: number
  /** Open subscriptions, including consumers of groups. */
  readonly subscriptions: number
  /** Why a connection or a request last failed. Undefined if none has failed. */
  readonly lastProblem: string | undefined
  readonly counters: Readonly<ClientCounters>
}

export function zeroCounters(): ClientCounters {
  return {
    appended: 0,
    appendsFailed: 0,
    retries: 0,
    pagesRead: 0,
    eventsReceived: 0,
    resumptions: 0,
    connectionsOpened: 0,
    connectionsLost: 0,
    connectionsFailed: 0,
    framesSent: 0,
    framesReceived: 0,
    bytesSent: 0,
    bytesReceived: 0,
  }
}
