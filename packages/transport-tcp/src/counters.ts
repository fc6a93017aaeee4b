/**
 * Everything that a TCP transport counts. Do not rename the counters that metrics read by name: `framesSent`,
 * `framesReceived`, `bytes…` and `dropped…`.
 */
export type Counters = ReturnType<typeof countersFromZero>
export type PeerCounters = ReturnType<typeof peerCountersFromZero>

/** Counters for a single peer. The node-wide counters contain the sums over all peers. */
export function peerCountersFromZero() {
  return {
    framesSent: 0,
    framesReceived: 0,
    bytesSent: 0,
    bytesReceived: 0,
    /** Frames that were dropped because there was no connection to the peer. */
    droppedUnreachable: 0,
    /** Frames that were dropped because the queue for the peer would have exceeded `queueBytesMax`. */
    droppedQueueFull: 0,
    /** Frames that were dropped because they were too large for the peer, which has a lower `frameBytesMax`. */
    droppedTooLargeForPeer: 0,
  }
}

/** Counters that do not belong to a particular peer. */
export function countersFromZero() {
  return {
    /** Frames that were dropped because they arrived before there was a listener. */
    droppedNoListener: 0,
    /** Outgoing connections that the peer accepted. */
    linksOpened: 0,
    linksClosed: 0,
    /**
     * Outgoing links that were closed because the peer did not answer two probes, and incoming links that were closed
     * because the peer had stopped sending.
     */
    linksSilent: 0,
    /** Attempts to connect that failed: refused, timed out, without a DNS entry, or rejected (`dialsRejected`). */
    dialsFailed: 0,
    /**
     * Outgoing connections that reached the address, but were closed because the TLS handshake failed, the greeting was
     * refused, or the answer was invalid. For example, the address leads to the wrong node or to another program, or
     * the peer does not know this node or runs a different version.
     */
    dialsRejected: 0,
    accepted: 0,
    /** Connections that did not begin with a greeting, failed the TLS handshake, or did not use TLS when required. */
    strangersMalformed: 0,
    /** Connections that did not send a greeting within `greetingMsMax`. */
    strangersLate: 0,
    /** Connections that had not sent a greeting yet, and were closed to make room for newer ones. */
    strangersEvicted: 0,
    /** Greetings that were not answered with `welcome`, for example because the sender is not a peer. */
    strangersRefused: 0,
    /** Incoming connections that were closed because the same peer had opened too many newer ones. */
    linksSuperseded: 0,
    /** Links that were closed because of an invalid frame length. */
    framesMalformed: 0,
    /** Errors of the listening socket, such as too many open files. */
    acceptErrors: 0,
  }
}
