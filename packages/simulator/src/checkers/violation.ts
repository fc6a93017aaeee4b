/**
 * A violation that a checker found. `kind` is a stable name. `message` is human-readable, and includes the values
 * involved.
 */
export interface Violation {
  readonly kind:
    /** No order of the operations explains what the clients saw. */
    | 'linearizability'
    /**
     * Two nodes disagree about the content of a slot, or about the state machine's answers for that slot. Or a node's
     * disk or visible events differ from the final log.
     */
    | 'agreement'
    /** An acknowledged append is not in the log. */
    | 'lost'
    /** An append is in the log twice. */
    | 'duplicated'
    /** Only a part of an append is in the log, or the append's events are not contiguous. */
    | 'torn'
    /** An event is not at the position or revision that a client was told. */
    | 'misplaced'
    /** The log or a reader has an event whose bytes differ from the original. */
    | 'altered'
    /** The log contains an append that no client requested. */
    | 'invented'
    /**
     * An answer differs from that of the sequential model, or a request was refused for a reason that did not apply.
     */
    | 'verdict'
    /** A subscription skipped, repeated or reordered events. */
    | 'subscription'
    /** A page does not contain exactly the events that it should, or reports the wrong end position. */
    | 'query'
    /** A consumer group skipped an event, delivered events in the wrong order, or forgot an acknowledgement. */
    | 'group'
    /** A retention change was lost or differs from what was requested, or an event expired too early. */
    | 'retention'
    /** A node showed the data of a forgotten person, or lost the data of a person who was not forgotten. */
    | 'personal data'
    /** A node showed an event that it had hidden before. */
    | 'comeback'
    /** A client saw an older state than before in the same session. */
    | 'session'
    /**
     * A node stopped or failed although no fault was injected, or did not stop after a fault that should have stopped
     * it.
     */
    | 'node'
    /** After its faults were repaired, a quorum did not agree or did not serve in time. */
    | 'liveness'
    /** The run for this seed never finishes, because it is stuck in a busy loop. */
    | 'endless'
    /** The same seed gave two different runs. */
    | 'determinism'
    /** A step is not allowed by the specification. */
    | 'specification'
  readonly message: string
}
