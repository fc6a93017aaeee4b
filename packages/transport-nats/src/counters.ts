/** Everything that a NATS transport counts. The names become metric labels, so they must not change. */
export type Counters = ReturnType<typeof countersFromZero>
export type PeerCounters = ReturnType<typeof peerCountersFromZero>

/** Counters of one peer. A node's own counters contain the sums. */
export function peerCountersFromZero() {
  return {
    framesSent: 0,
    framesReceived: 0,
    /** Bytes in messages with frames, including headers. */
    bytesSent: 0,
    bytesReceived: 0,
    messagesSent: 0,
    messagesReceived: 0,
    /** There was no connection to a server, or the peer did not answer. */
    droppedUnreachable: 0,
    /** More than `queueBytesMax` bytes would have waited for the peer. */
    droppedQueueFull: 0,
    /** The server only accepts smaller messages. Its limit became known only after `send` had accepted the frame. */
    droppedTooLargeForServer: 0,
    /** Frames that were overtaken by frames from a later connection of the same peer. */
    droppedStale: 0,
    /** How many times the peer has started to answer. Frames are sent to a peer only while it answers. */
    linksOpened: 0,
    linksClosed: 0,
    /** Links that were closed because the peer did not answer two probes. */
    linksSilent: 0,
    /** The peer's subject led to another node, or to a node that does not know this one. */
    linksMisdirected: 0,
  }
}

/** Counters that do not belong to a particular peer. */
export function countersFromZero() {
  return {
    /** The frame arrived before there was a listener. */
    droppedNoListener: 0,
    /** Connections to a server. */
    connectionsOpened: 0,
    connectionsClosed: 0,
    /** Connections that were closed because the server did not answer two probes. */
    connectionsSilent: 0,
    /** Attempts to connect that failed: refused, timed out, without a DNS entry, or with the wrong credentials. */
    dialsFailed: 0,
    /** Messages that cannot be decoded. */
    messagesMalformed: 0,
    /** Messages from a node that is not a peer. */
    messagesFromStrangers: 0,
    /** Messages for another node. */
    messagesMisaddressed: 0,
    messagesOfOtherVersion: 0,
    /** Messages without the required proof of who sent them, and repeated messages. */
    messagesUnproven: 0,
    /** Errors that the server reports, such as a missing permission. */
    serverErrors: 0,
  }
}
