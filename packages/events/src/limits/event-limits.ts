/**
 * The limits and intervals of a node's API. A request that exceeds a limit on events, requests or names is refused with
 * an EventStoreError `too_large`. The limits on events, requests and names can also be set for the whole cluster
 * (cluster-limits.ts).
 */
export interface EventLimits {
  /** The maximum size of one event in bytes: its data, metadata, type and tags together. */
  readonly eventBytesMax: number
  /** The maximum size of all events of a request together, in bytes. */
  readonly requestBytesMax: number
  readonly requestEventsMax: number
  /** The maximum number of tags in a request, across all its events. */
  readonly requestTagsMax: number
  readonly streamNameBytesMax: number
  readonly typeBytesMax: number
  readonly tagsMax: number
  readonly tagBytesMax: number
  readonly idempotencyKeyBytesMax: number
  /** The maximum number of writes and checks in an append, counted together. */
  readonly requestStreamsMax: number
  /** The maximum number of items in a condition, and the maximum total number of types and tags in those items. */
  readonly conditionItemsMax: number
  readonly conditionTermsMax: number
  /** An append can require that certain events are still visible. This is the maximum number of such events. */
  readonly requestVisibleMax: number
  /** The maximum size of the custom part of a stream's metadata, as JSON text. */
  readonly customMetadataBytesMax: number
  /** The maximum size of a page. A page only exceeds it if its first event alone is larger. */
  readonly pageBytesMax: number
  /**
   * Limits the work for one page of a filtered read, or for the lookup of a condition. The work stops after this many
   * steps. Each type, tag and category has a list of the positions of its events (its postings). A lookup in such a
   * list is one step, and a fetch of a list from the read side counts as 32 steps. If the filter only has prefixes of
   * stream names, each scanned position is one step. The same goes for a read without a filter.
   */
  readonly scanEventsMax: number
  /**
   * The maximum number of reads that may wait for this node to reach their starting point. Further reads are refused as
   * `busy`.
   */
  readonly waitingReadsMax: number
  /**
   * The largest page that is held for a subscriber, in events and in bytes. An event that exceeds the byte limit gets a
   * page of its own. A slow subscriber holds at most two pages. If memory is short, these pages are dropped, and read
   * again later.
   */
  readonly subscriptionPageEventsMax: number
  readonly subscriptionPageBytesMax: number
  /**
   * The maximum total memory for the pages of all subscriptions on this node. Above this limit, the slowest reader's
   * page is dropped, and read again when that reader wants more. Events that readers are working on cannot be dropped.
   * If those events alone exceed the limit, other subscriptions have to wait before they read.
   */
  readonly subscriptionBytesMax: number
  /** The maximum number of open subscriptions on this node. Further subscriptions are refused as `busy`. */
  readonly subscriptionsMax: number
  /** A subscription that has caught up reports `fellBehind` when more events than this are waiting for it. */
  readonly fellBehindEvents: number
  /** A subscription sends a checkpoint at least this often, provided that its position has advanced. */
  readonly checkpointIntervalMs: number
  /**
   * A subscription also sends a checkpoint after it has delivered or skipped this many events. An idle subscription
   * (one that has caught up and waits for a matching event) sends at most eight of these extra checkpoints per
   * `checkpointIntervalMs`.
   */
  readonly checkpointEventsMax: number
  /**
   * The maximum number of unanswered events that a consumer of a group may have. At this limit, it gets no more events
   * until it answers some. While an answer is overdue, it may have up to twice as many (`mayGet` in local-consumer.ts).
   */
  readonly groupWindowMax: number
  /**
   * How often a node with consumers proposes a heartbeat, and how long it may be silent before the other nodes consider
   * it dead.
   */
  readonly groupHeartbeatMs: number
  readonly groupNodeSilenceMs: number
  /** How often a partition reports its progress when it has no events to settle. */
  readonly groupProgressMs: number
}

export const eventLimits: EventLimits = {
  eventBytesMax: 1024 * 1024,
  requestBytesMax: 8 * 1024 * 1024,
  requestEventsMax: 4096,
  requestTagsMax: 16_384,
  streamNameBytesMax: 512,
  typeBytesMax: 256,
  tagsMax: 64,
  tagBytesMax: 256,
  idempotencyKeyBytesMax: 256,
  requestStreamsMax: 256,
  conditionItemsMax: 64,
  conditionTermsMax: 256,
  requestVisibleMax: 4096,
  customMetadataBytesMax: 2048,
  pageBytesMax: 8 * 1024 * 1024,
  scanEventsMax: 16_384,
  waitingReadsMax: 16_384,
  subscriptionPageEventsMax: 1024,
  subscriptionPageBytesMax: 512 * 1024,
  subscriptionBytesMax: 256 * 1024 * 1024,
  subscriptionsMax: 10_000,
  fellBehindEvents: 2048,
  checkpointIntervalMs: 5000,
  checkpointEventsMax: 10_000,
  groupWindowMax: 256,
  groupHeartbeatMs: 3000,
  groupNodeSilenceMs: 15_000,
  groupProgressMs: 2000,
}

/** The limits of the command format. They are the same on every node. Changing them requires a new command version. */
export const formatLimits = {
  streamNameBytesMax: 2048,
  idempotencyKeyBytesMax: 2048,
  customMetadataBytesMax: 16_384,
  writesMax: 4096,
  checksMax: 4096,
  visibleMax: 16_384,
  conditionItemsMax: 1024,
  /** The maximum number of types and tags in all items together. */
  conditionTermsMax: 4096,
  /** The longest type or tag in a condition. */
  termBytesMax: 65_536,
  /** The maximum length of a subject (the person that an event's data is about, whose data can be forgotten). */
  subjectBytesMax: 2048,
} as const

/**
 * The highest value that a cluster may set for each limit on events, requests and names (limits/cluster-limits.ts). A
 * slot of the log has room for a request of 8 MiB.
 */
export const clusterLimitsMax = {
  eventBytesMax: 8 * 1024 * 1024,
  requestBytesMax: 8 * 1024 * 1024,
  requestEventsMax: 4096,
  requestTagsMax: 65_536,
  requestStreamsMax: formatLimits.writesMax,
  requestVisibleMax: formatLimits.visibleMax,
  streamNameBytesMax: formatLimits.streamNameBytesMax,
  typeBytesMax: formatLimits.termBytesMax,
  tagsMax: 256,
  tagBytesMax: formatLimits.termBytesMax,
  idempotencyKeyBytesMax: formatLimits.idempotencyKeyBytesMax,
  customMetadataBytesMax: formatLimits.customMetadataBytesMax,
  conditionItemsMax: formatLimits.conditionItemsMax,
  conditionTermsMax: formatLimits.conditionTermsMax,
} as const satisfies Partial<EventLimits>
