/**
 * Finds streams by name. Streams with events in the tail (tail.ts) are called hot, and are always in memory. A bounded
 * cache contains some of the other streams, and also remembers names for which no stream exists. The cache has two
 * generations: when the young one is full, it becomes the old one, and the previous old one is dropped. For many more
 * streams, only the number and the last revision are kept in memory (known-streams.ts). All remaining streams are only
 * in the read side. A stream whose retention was changed also stays in memory until the change is flushed.
 *
 * Streams that the machine's `prefetch` has loaded must still be in memory when its `apply` runs, however small the
 * cache is. So the cache only starts a new generation in `beginBatch`, when no prefetched command is waiting to be
 * applied.
 */
import type { Slot } from '@synod/log'
import type { ReadSide, ReadSideMark, StreamName } from '../read-side/read-side.ts'
import { decodeRetentionState, keepsEverything, retentionCell, type RetentionState } from '../retention/retention-state.ts'
import { KnownStreams } from './known-streams.ts'
import { StreamState } from './stream-state.ts'

/** How many streams are requested from the read side at a time. */
const namesMax = 4096

/** The maximum number of streams in a cluster. The read side stores a stream's number as a signed 32-bit integer. */
export const streamsMax = 2 ** 31 - 1

/**
 * Maps each watched stream's name to its state at the time the cache evicted it, or to undefined if it has not been
 * evicted.
 */
type Watch = Map<string, StreamState | undefined>

export class StreamTable {
  readonly #readSide: ReadSide
  readonly #cacheMax: number
  readonly #hot = new Map<string, StreamState>()
  /**
   * A compact record of the newest streams and their last revisions. If a stream is also in `#hot`, `#young`, `#old` or
   * `#pinned`, the state there takes precedence, because the revision here may be out of date. Once a stream's
   * retention has been changed, no revision is stored for it here.
   */
  readonly #known: KnownStreams
  #young = new Map<string, StreamState>()
  #old = new Map<string, StreamState>()
  /** Streams whose retention was changed and not flushed yet, with the slot of the last change. */
  readonly #pinned = new Map<string, { readonly state: StreamState; readonly slot: Slot }>()
  #hasRetention = false
  /** How many times retention has been changed since the node started. */
  #changes = 0
  /**
   * The names of streams that are known to have no retention cell. This set is used when reading across all streams. It
   * has the same size limit as the cache, and is emptied when full.
   */
  #keepAll = new Set<string>()
  readonly #watches = new Set<Watch>()
  #count = 0
  #flushedCount = 0
  /** New streams that no flush has picked up yet. */
  #created: StreamName[] = []
  /**
   * The names of streams by number. This map is used when reading across all streams. It has the same size limit as the
   * cache, and is emptied when full.
   */
  #names = new Map<number, string>()
  #loads = 0

  constructor(readSide: ReadSide, cacheMax: number, knownMax: number) {
    this.#readSide = readSide
    this.#cacheMax = cacheMax
    this.#known = new KnownStreams(knownMax)
  }

  /** The number of streams so far. */
  get count(): number {
    return this.#count
  }

  /** True if any stream has a retention cell. While this is false, retention cells need not be looked up. */
  get hasRetention(): boolean {
    return this.#hasRetention
  }

  restart(count: number): void {
    this.#count = count
    this.#flushedCount = count
    this.#known.restart(count)
  }

  /**
   * Fills `#known` with the names of the streams that existed before the node started, newest first. This method can
   * safely run in the background: unknown streams are loaded on demand, so it does not affect the result of any
   * command. It rejects if the read side is closed or fails.
   */
  async preloadNames(): Promise<void> {
    for (let last = this.#count; last > 0; last -= namesMax) {
      const numbers = Array.from({ length: Math.min(namesMax, last) }, (_, before) => last - before)
      const names = new Map((await this.#readSide.streamsNumbered(numbers)).map(({ number, name }) => [number, name]))
      for (const number of numbers) if (!this.#known.addBefore(names.get(number)!)) return
    }
  }

  counters(): Readonly<Record<string, number>> {
    return {
      streams: this.#count,
      streamsHot: this.#hot.size,
      streamsCached: this.#young.size + this.#old.size,
      streamsPinned: this.#pinned.size,
      streamLoads: this.#loads,
      knownStreamBytes: this.#known.bytes,
    }
  }

  /** Returns the stream if it has events in the tail, is cached, or has an unflushed change of its retention. */
  get(name: string): StreamState | undefined {
    const state = this.#hot.get(name) ?? this.#young.get(name)
    if (state !== undefined) return state
    const other = this.#old.get(name) ?? this.#pinned.get(name)?.state
    if (other === undefined) return undefined
    this.#old.delete(name)
    this.#young.set(name, other)
    return other
  }

  /**
   * Rebuilds a stream's state from `#known`, for a stream that is not available through `get`. Returns undefined if
   * `#known` does not have enough information.
   */
  #recall(name: string): StreamState | undefined {
    const number = this.#known.find(name)
    // The name is not in `#known`. If `#known` contains every stream, this stream does not exist. But it may still have
    // a retention cell, because retention can be set before a stream's first event.
    if (number === 0) return this.#known.hasAll && !this.#hasRetention ? new StreamState(name) : undefined
    const revision = this.#known.revision(number)
    return revision === undefined ? undefined : new StreamState(name, number, revision)
  }

  /**
   * Makes the stream available through `get`, if that is possible without loading it from the read side. Returns true
   * if the stream is now available.
   */
  prepare(name: string): boolean {
    if (this.get(name) !== undefined) return true
    const state = this.#recall(name)
    if (state !== undefined) this.#young.set(name, state)
    return state !== undefined
  }

  /**
   * Returns the stream's state if it is available without loading. The result is only for reading, because it may be a
   * temporary object that the table does not keep.
   */
  #inMemory(name: string): StreamState | undefined {
    return this.get(name) ?? this.#recall(name)
  }

  beginBatch(): void {
    if (this.#young.size < this.#cacheMax) return
    for (const watch of this.#watches) for (const [name, evicted] of watch) watch.set(name, this.#old.get(name) ?? evicted)
    this.#old = this.#young
    this.#young = new Map()
  }

  /**
   * Loads streams that are not available through `get` into the cache. Afterwards, `get` returns a state for each of
   * them, even for those that do not exist.
   */
  async load(names: readonly string[]): Promise<void> {
    // If an earlier command or another reader has loaded a stream in the meantime, keep the state that is in memory,
    // because it is newer.
    for (let from = 0; from < names.length; from += namesMax)
      for (const state of await this.#read(names.slice(from, from + namesMax)))
        if (this.get(state.name) === undefined) this.#young.set(state.name, state)
  }

  /**
   * Returns the state of a stream to a reader, even if the stream does not exist. The state is current at the moment
   * when the promise resolves. It may be a temporary object that the table does not keep.
   */
  async find(name: string): Promise<StreamState> {
    return this.#inMemory(name) ?? (await this.findAll([name])).get(name)!
  }

  /** Returns a state for each of the names. The states are current at the moment when the promise resolves. */
  async findAll(names: Iterable<string>): Promise<Map<string, StreamState>> {
    const found = new Map<string, StreamState>()
    const missing: string[] = []
    for (const name of names) {
      const state = this.#inMemory(name)
      if (state === undefined) missing.push(name)
      else found.set(name, state)
    }
    if (missing.length === 0) return found
    const evicted = this.#watchEvictions([...found.keys(), ...missing])
    try {
      for (const state of await this.#read(missing))
        found.set(state.name, this.#keep(/* @fault reader-caches-an-outdated-stream */ evicted.get(state.name) ?? state))
      for (const [name, state] of found) found.set(name, this.#inMemory(name) ?? evicted.get(name) ?? state)
      return found
    } finally {
      this.#watches.delete(evicted)
    }
  }

  /** Looks up the named streams, and returns those whose retention has ever been changed. */
  async findRetained(names: ReadonlySet<string>): Promise<Map<string, StreamState>> {
    if (!this.#hasRetention) return new Map()
    const missing = [...names].filter((name) => !this.#keepAll.has(name) && this.get(name) === undefined)
    if (missing.length === 0) return this.findAll([...names].filter((name) => isRetained(this.get(name))))
    const changes = this.#changes
    const evicted = this.#watchEvictions(names)
    try {
      const cells = await this.#readSide.cellsNamed(missing.map(retentionCell))
      const keys = new Set(cells.map(({ key }) => key))
      // Only cache the result if retention was not changed during the read. Otherwise, the cells may be out of date.
      if (changes === this.#changes) this.#rememberKeepAll(missing.filter((name) => !keys.has(retentionCell(name))))
      return this.findAll([...names].filter((name) => isRetained(this.get(name) ?? evicted.get(name)) || keys.has(retentionCell(name))))
    } finally {
      this.#watches.delete(evicted)
    }
  }

  /**
   * Watches the named streams: if the cache evicts one, its state is put into the returned map. A reader needs this
   * while it waits for the read side. In that time, a command may change a stream and the cache may evict it, which
   * would leave the reader with only an outdated state. Remove the map from `#watches` afterwards.
   */
  #watchEvictions(names: Iterable<string>): Watch {
    const watch: Watch = new Map([...names].map((name) => [name, undefined]))
    this.#watches.add(watch)
    return watch
  }

  /** Sets the retention of the stream. `slot` is the slot of the command that makes the change. */
  retain(state: StreamState, retention: RetentionState, slot: Slot): void {
    state.retention = retention
    // @fault retention-of-a-known-stream-lost
    this.#known.update(state.number, undefined)
    this.#hasRetention = true
    this.#changes++
    this.#keepAll.delete(state.name)
    this.#pinned.set(state.name, { state, slot })
  }

  /** Called at startup if any stream's retention has ever been changed. */
  restoreRetention(): void {
    this.#hasRetention = true
  }

  flushed({ slot, streams }: ReadSideMark): void {
    this.#flushedCount = streams
    for (const [name, pinned] of this.#pinned) if (pinned.slot <= slot) this.#pinned.delete(name)
  }

  /** Whether the streams in `states` that do not exist yet can all be created. */
  hasRoomFor(states: readonly StreamState[]): boolean {
    let count = this.#count
    for (const { number } of states) if (number === 0) count++
    return count <= streamsMax
  }

  /** Registers a new stream and assigns its number. Called at the stream's first append. */
  create(state: StreamState): void {
    state.number = ++this.#count
    this.#created.push({ number: state.number, name: state.name })
    this.#known.add(state.name)
  }

  /** Returns the streams that are not in the read side yet. */
  *unflushed(): Generator<StreamName> {
    if (this.#count === this.#flushedCount) return
    // The events of an unflushed stream are unflushed too, so they are still in the tail, and the stream is in `#hot`.
    for (const state of this.#hot.values()) if (state.number > this.#flushedCount) yield state
  }

  takeCreated(): readonly StreamName[] {
    const created = this.#created
    this.#created = []
    return created
  }

  markHot(state: StreamState): void {
    if (state.recentCount > 0) return
    this.#young.delete(state.name)
    this.#old.delete(state.name)
    this.#hot.set(state.name, state)
  }

  /** Moves a stream from the hot streams to the cache. Called when none of its events is left in the tail. */
  markCold(state: StreamState): void {
    this.#hot.delete(state.name)
    if (state.retention === keepsEverything) /* @fault old-revision-of-a-known-stream */ this.#known.update(state.number, state.revision)
    this.#young.set(state.name, state)
  }

  /** Looks up the names of the streams that have these numbers. */
  async namesOf(numbers: ReadonlySet<number>): Promise<ReadonlyMap<number, string>> {
    const names = new Map<number, string>()
    const missing: number[] = []
    for (const number of numbers) {
      const name = this.#names.get(number)
      if (name === undefined) missing.push(number)
      else names.set(number, name)
    }
    if (missing.length === 0) return names
    const rows = await this.#readSide.streamsNumbered(missing)
    if (this.#names.size + rows.length > this.#cacheMax) this.#names = new Map()
    for (const { number, name } of rows) {
      names.set(number, name)
      this.#names.set(number, name)
    }
    return names
  }

  /**
   * Reads the states of the streams from the read side, without caching them. Returns a state for every name, even if
   * the stream does not exist.
   */
  async #read(names: readonly string[]): Promise<StreamState[]> {
    this.#loads += names.length
    const [rows, cells] = await Promise.all([
      this.#readSide.streamsNamed(names),
      this.#hasRetention ? this.#readSide.cellsNamed(names.map(retentionCell)) : [],
    ])
    const rowOf = new Map(rows.map((row) => [row.name, row]))
    const cellOf = new Map(cells.map(({ key, value }) => [key, value]))
    return names.map((name) => {
      const cell = cellOf.get(retentionCell(name)) ?? undefined
      const retention = cell === undefined ? keepsEverything : decodeRetentionState(name, cell)
      const row = rowOf.get(name)
      return new StreamState(name, row?.number, row?.revision, retention)
    })
  }

  #rememberKeepAll(names: readonly string[]): void {
    if (this.#keepAll.size + names.length > this.#cacheMax) this.#keepAll = new Set()
    if (names.length <= this.#cacheMax) for (const name of names) this.#keepAll.add(name)
  }

  /**
   * Caches a state that a reader has loaded, if there is room. It never evicts anything, because the cached states may
   * be needed to apply commands. Streams that do not exist are not cached, so that readers cannot fill the cache with
   * them.
   */
  #keep(state: StreamState): StreamState {
    const known = this.get(state.name)
    if (known !== undefined) return known
    if (state.revision >= 0 && this.#young.size < this.#cacheMax) this.#young.set(state.name, state)
    return state
  }
}

function isRetained(state: StreamState | undefined): boolean {
  return state !== undefined && state.retention !== keepsEverything
}
