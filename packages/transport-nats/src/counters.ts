/**
 * Everything that a NATS transport counts. Do not rename the counters that metrics read by name: `framesSent`,
 * `framesReceived`, `bytes…` and `dropped…`.
 */
export type Counters = ReturnType<typeof countersFromZero>
export type PeerCounters = ReturnType<typeof peerCountersFromZero>

/** Counters for a single peer. The node-wide counters contain the sums over all peers. */
export function peerCountersFromZero() {
  return {
    framesSent: 0,
    framesReceived: 0,
    /** The total size of the NATS messages that carry frames, including their heads (message.ts) and encryption. */
    bytesSent: 0,
    bytesReceived: 0,
    messagesSent: 0,
    messagesReceived: 0,
    /** Frames that were dropped because there was no connection to a server, or because the peer did not answer. */
    droppedUnreachable: 0,
    /** Frames that were dropped because the queue for the peer would have exceeded `queueBytesMax`. */
    droppedQueueFull: 0,
    /**
     * Frames that `send` accepted, but that were dropped later because the server turned out to have a lower size
     * limit.
     */
    droppedTooLargeForServer: 0,
    /** Frames that were dropped because frames from a newer connection of the same peer had already arrived. */
    droppedStale: 0,
    /**
     * How many times the peer has gone from not answering to answering. Frames are sent to a peer only while it
     * answers.
     */
    linksOpened: 0,
    linksClosed: 0,
    /** Links that were closed because the peer did not answer two probes. */
    linksSilent: 0,
    /**
     * How many times a message to the peer's subject was refused. Either a different node listens on that subject, or
     * the peer does not know this node, or the peer expects this node on another subject.
     */
    linksMisdirected: 0,
  }
}

/** Counters that do not belong to a particular peer. */
export function countersFromZero() {
  return {
    /** Frames that were dropped because they arrived before there was a listener. */
    droppedNoListener: 0,
    /** Connections that were opened to a NATS server. The head of each message has this number as `connection`. */
    connectionsOpened: 0,
    connectionsClosed: 0,
    /** Connections that were closed because the server did not answer two probes. */
    connectionsSilent: 0,
    /** Attempts to connect that failed: refused, timed out, without a DNS entry, or with the wrong credentials. */
    dialsFailed: 0,
    /** Messages that cannot be decoded. */
    messagesMalformed: 0,
    /**
     * Messages from a node that is not a peer. Also counts hellos and handshakes that name a peer as their sender, but
     * ask for the answer on a subject that is not the peer's.
     */
    messagesFromStrangers: 0,
    /** Messages for another node. */
    messagesMisaddressed: 0,
    messagesOfOtherVersion: 0,
    /** Messages that lack the required proof of their sender, or that are repeats of an earlier message. */
    messagesUnproven: 0,
    /** Errors that the server reports, such as a missing permission. */
    serverErrors: 0,
  }
}
