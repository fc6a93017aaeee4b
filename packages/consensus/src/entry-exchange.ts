/**
 * Sends large entries separately from the messages that refer to them (inline-policy.ts says which ones). A message
 * contains only the hash of such an entry. A receiver that does not have the entry requests it in parts, a few at a
 * time, and handles the message when the entry is complete. This has three advantages:
 *
 * - A heartbeat queues behind at most a few parts, never behind a whole entry.
 * - An entry crosses a link only once, no matter how often the protocol sends it.
 * - Parts that have arrived are kept after a timeout, so even a slow link can carry a large entry.
 *
 * A node sends a large entry to its peers before it offers the entry to the core. The entry has no slot during the
 * transfer, so it does not hold up small entries. Safety does not depend on this step, but it keeps slower peers from
 * falling behind (see `graceMs`).
 *
 * A timeout cannot tell a lost part from a slow one. So if no part arrives for a while, the receiver sends a probe: a
 * request for a single byte. A link normally delivers frames in order. So when the answer to the probe arrives, any
 * part that was requested earlier and is still missing counts as lost. The receiver requests a part again only after
 * the answer to a later request has arrived.
 *
 * `take` asks a peer to fetch an entry, and `taken` confirms that it has the entry. `want` requests a `part`.
 *
 *   take = hash 32 · length u32               taken = hash 32
 *   want = hash 32 · from u32 · to u32        part = hash 32 · from u32 · bytes
 */
import { hash } from 'node:crypto'
import { ByteReader, type Bytes, bytesEqual, bytesToHex, ByteWriter, type NodeId, unlessMalformed } from '@synod/codec'
import type { PeerNetwork } from '@synod/log/loglet-parts'
import type { Scheduler } from '@synod/scheduler'
import { InlinePolicy } from './inline-policy.ts'

/** Identifies an entry in a message. */
export interface EntryName {
  readonly hash: Bytes
  readonly length: number
}

interface Wanted {
  readonly name: EntryName
  /** The last node that referred to the entry, and therefore has it. */
  source: NodeId
  readonly entry: Uint8Array
  readonly partBytes: number
  /**
   * The offsets of the parts that are still needed. Those in `missing` have not been requested yet. Those in `asked`
   * have been requested, but have not arrived. `asked` is in the order of the requests. For each request, it records
   * when the request was sent, and how many probes had been sent by then.
   */
  readonly missing: number[]
  readonly asked: Map<number, { readonly at: number; readonly probes: number }>
  /**
   * The number of probes sent so far. Probe n requests the byte at offset n, so an answer shows which probe it belongs
   * to.
   */
  probes: number
  /** `progressAt` is when the last part arrived. `silentSince` is when a part last arrived or a probe was sent. */
  progressAt: number
  silentSince: number
}

interface Waiting {
  readonly names: readonly EntryName[]
  readonly entries: (Bytes | undefined)[]
  readonly onComplete: (entries: readonly Bytes[]) => void
}

/** An entry that is being sent to the peers before it is passed to the core. */
interface Broadcast {
  /** The peers that do not have the entry yet. */
  readonly without: Set<NodeId>
  /** The time at which a peer last requested a part. */
  activeAt: number
  /** Once a majority has the entry, this node waits until this time for the other peers. Each request extends it. */
  graceUntil: number
  readonly finished: PromiseWithResolvers<void>
}

const wantChannel = 4
const partChannel = 5
const takeChannel = 6
const takenChannel = 7
export const hashBytes = 32
const partBytesMax = 128 * 1024
/**
 * The maximum number of bytes to request from one peer at once. A link of 40 Mbit/s transfers this much in about a
 * tenth of a second. The entries that come from the same peer share the limit, but at least one part of each entry is
 * always requested.
 */
const askedBytesMax = /* @fault all-parts-at-once */ 512 * 1024
/** A probe is sent if no part arrives for this long. */
const probeMs = 250
/** A request for a part is repeated if it has been unanswered for this long, and a later request has been answered. */
const replyMs = 1000
/** If no part arrives for this long, this node gives up on the entry. */
const giveUpMs = 10_000
/** `broadcast` stops waiting if no peer has requested a part for this long. */
const idleMs = 1000
/**
 * Once a majority has the entry, `broadcast` keeps waiting for the other peers only while they request at least
 * `partBytesMax` bytes per `graceMs`. Without this wait, a slower peer would fall further behind with each large entry,
 * and a failover that needs its vote would have to wait until it has caught up.
 */
const graceMs = 200
/** The maximum total size of the entries kept for peers. The same limit applies to the entries being received. */
const keptBytesMax = 64 * 1024 * 1024
const waitingMax = 256

export class EntryExchange {
  readonly policy: InlinePolicy
  readonly #network: PeerNetwork
  readonly #scheduler: Scheduler
  /** Entries by hash. The least recently used ones come first. */
  readonly #kept = new Map<string, Bytes>()
  #keptBytes = 0
  /** Caches the hash and length of each entry, because hashing a large entry takes milliseconds. */
  readonly #names = new WeakMap<Bytes, EntryName>()
  readonly #wanted = new Map<string, Wanted>()
  #wantedBytes = 0
  #waiting: Waiting[] = []
  readonly #broadcasts = new Map<string, Broadcast>()
  readonly #counters = { entriesNamed: 0, entriesFetchedApart: 0, entryPartsSent: 0, entriesGivenUp: 0 }

  constructor(network: PeerNetwork, scheduler: Scheduler) {
    this.policy = new InlinePolicy(network, scheduler)
    this.#network = network
    this.#scheduler = scheduler
    network.on(wantChannel, (from, body) => this.#onWant(from, body))
    network.on(partChannel, (_, body) => this.#onPart(body))
    network.on(takeChannel, (from, body) => this.#onTake(from, body))
    network.on(takenChannel, (from, body) => this.#onTaken(from, body))
  }

  /** Returns the name to send in place of the entry, and keeps the entry for peers that ask for it. */
  name(entry: Bytes): EntryName {
    let name = this.#names.get(entry)
    if (name === undefined) {
      name = { hash: hash('sha256', entry, 'buffer'), length: entry.length }
      this.#names.set(entry, name)
    }
    this.#counters.entriesNamed++
    this.#keep(name, entry)
    return name
  }

  /**
   * Sends the entry to all peers. Resolves when every peer has it, or earlier if a peer is slow or down (see `graceMs`
   * and `idleMs`). So some peers may still lack the entry.
   */
  broadcast(entry: Bytes): Promise<void> {
    const without = new Set(this.#network.peers)
    if (without.size === 0) return Promise.resolve()
    const name = this.name(entry)
    const key = bytesToHex(name.hash)
    const running = this.#broadcasts.get(key)
    if (running !== undefined) return running.finished.promise
    const finished = Promise.withResolvers<void>()
    const now = this.#scheduler.now()
    this.#broadcasts.set(key, { without, activeAt: now, graceUntil: now + graceMs, finished })
    const take = new ByteWriter(hashBytes + 4).raw(name.hash).u32(name.length).finish()
    for (const peer of without) this.#network.send(peer, takeChannel, take)
    return finished.promise
  }

  /**
   * Calls `onComplete` when all entries are here, which may be immediately. If an entry cannot be received,
   * `onComplete` is never called.
   */
  fetch(from: NodeId, names: readonly EntryName[], onComplete: (entries: readonly Bytes[]) => void): void {
    const entries = names.map((name) => this.#kept.get(bytesToHex(name.hash)))
    const waiting = { names, entries, onComplete }
    if (isComplete(entries)) return onComplete(entries)
    this.#waiting.push(waiting)
    if (this.#waiting.length > waitingMax) this.#waiting.shift()
    for (const [at, name] of names.entries()) if (entries[at] === undefined) this.#want(from, name)
  }

  onTick(): void {
    const now = this.#scheduler.now()
    for (const [key, { activeAt, graceUntil, without }] of this.#broadcasts) {
      const majorityHasIt = without.size < (this.#network.peers.length + 1) / 2
      if (now > (majorityHasIt ? graceUntil : activeAt + idleMs)) this.#endBroadcast(key)
    }
    let quietest: Wanted | undefined
    for (const [key, wanted] of this.#wanted) {
      if (now - wanted.progressAt > giveUpMs) {
        this.#counters.entriesGivenUp++
        this.#forget(key, wanted)
      } else if (wanted.silentSince < (quietest?.silentSince ?? now - probeMs)) quietest = wanted
    }
    // Only one probe is sent per tick. Otherwise the probes for many entries could fill the link themselves.
    if (quietest === undefined) return
    quietest.silentSince = now
    const from = quietest.probes++ % quietest.name.length
    this.#request(quietest, from, from + 1)
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, entriesOnTheirWay: this.#wanted.size }
  }

  #keep(name: EntryName, entry: Bytes): void {
    const key = bytesToHex(name.hash)
    if (!this.#kept.delete(key)) this.#keptBytes += name.length
    this.#kept.set(key, entry)
    for (const [oldest, { length }] of this.#kept) {
      if (this.#keptBytes <= keptBytesMax || oldest === key) break
      this.#kept.delete(oldest)
      this.#keptBytes -= length
    }
  }

  #want(source: NodeId, name: EntryName): void {
    const key = bytesToHex(name.hash)
    const known = this.#wanted.get(key)
    if (known !== undefined) {
      known.source = source
      return
    }
    // Skip the entry if too many bytes are already being received. If it is still needed, the sender will refer to it
    // again.
    if (this.#wantedBytes + name.length > keptBytesMax) return
    // Only a malformed message names an empty entry. Such an entry has no part to request, and no byte to probe.
    if (name.length === 0) return
    const now = this.#scheduler.now()
    const partBytes = Math.min(partBytesMax, this.#network.bodyBytesMax)
    const missing = Array.from({ length: Math.ceil(name.length / partBytes) }, (_, at) => at * partBytes)
    const entry = new Uint8Array(name.length)
    const wanted = { name, source, entry, partBytes, missing, asked: new Map(), probes: 0, progressAt: now, silentSince: now }
    this.#wanted.set(key, wanted)
    this.#wantedBytes += name.length
    this.#ask(wanted)
  }

  #ask(wanted: Wanted): void {
    const { name, source, partBytes, missing, asked, probes } = wanted
    const share = askedBytesMax / [...this.#wanted.values()].filter((other) => other.source === source).length
    while (missing.length > 0 && (asked.size === 0 || (asked.size + 1) * partBytes <= share)) {
      const from = missing.shift()!
      asked.set(from, { at: this.#scheduler.now(), probes })
      this.#request(wanted, from, Math.min(from + partBytes, name.length))
    }
  }

  #request({ name, source }: Wanted, from: number, to: number): void {
    this.#network.send(source, wantChannel, new ByteWriter(hashBytes + 8).raw(name.hash).u32(from).u32(to).finish())
  }

  #onTake(peer: NodeId, body: Bytes): void {
    const name = unlessMalformed(() => {
      const reader = new ByteReader(body)
      return { hash: reader.raw(hashBytes), length: reader.u32() }
    })
    if (name !== undefined) this.fetch(peer, [name], () => this.#network.send(peer, takenChannel, name.hash))
  }

  #onTaken(peer: NodeId, hash: Bytes): void {
    const key = bytesToHex(hash)
    const broadcast = this.#broadcasts.get(key)
    if (broadcast?.without.delete(peer) === true && broadcast.without.size === 0) this.#endBroadcast(key)
  }

  #endBroadcast(key: string): void {
    const broadcast = this.#broadcasts.get(key)
    this.#broadcasts.delete(key)
    broadcast?.finished.resolve()
  }

  /**
   * Sends the part that a peer has requested. Does not answer if this node no longer has the entry. If the entry is
   * still needed, the protocol will refer to it again.
   */
  #onWant(peer: NodeId, body: Bytes): void {
    const want = unlessMalformed(() => {
      const reader = new ByteReader(body)
      const read = { hash: reader.raw(hashBytes), from: reader.u32(), to: reader.u32() }
      reader.end()
      return read
    })
    if (want === undefined) return
    const key = bytesToHex(want.hash)
    const entry = this.#kept.get(key)
    if (entry === undefined || want.from >= want.to || want.to > entry.length) return
    if (want.to - want.from > 1) this.#counters.entryPartsSent++
    const broadcast = this.#broadcasts.get(key)
    if (broadcast !== undefined) {
      const now = this.#scheduler.now()
      // The last part counts in full even if it is short, because several earlier parts may still be on their way.
      const earnedMs = want.to === entry.length ? graceMs : (graceMs * (want.to - want.from)) / partBytesMax
      broadcast.activeAt = now
      broadcast.graceUntil = Math.min(now + graceMs, Math.max(now, broadcast.graceUntil) + earnedMs)
    }
    const head = new ByteWriter(hashBytes + 4).raw(want.hash).u32(want.from).finish()
    this.#network.send(peer, partChannel, [head, entry.subarray(want.from, want.to)])
  }

  #onPart(body: Bytes): void {
    const part = unlessMalformed(() => {
      const reader = new ByteReader(body)
      return { hash: reader.raw(hashBytes), from: reader.u32(), bytes: reader.raw(reader.remaining) }
    })
    if (part === undefined) return
    const key = bytesToHex(part.hash)
    const wanted = this.#wanted.get(key)
    if (wanted === undefined) return
    // Ignore duplicates, which can arrive if a part was requested twice. Also ignore a part with the wrong length,
    // unless it answers a probe.
    if (!wanted.asked.has(part.from) || part.bytes.length !== Math.min(wanted.partBytes, wanted.name.length - part.from)) {
      if (part.bytes.length === 1) this.#onProbeAnswer(wanted, part.from)
      return
    }
    const now = this.#scheduler.now()
    for (const [from, { at }] of wanted.asked) {
      if (from === part.from || now - at <= replyMs) break
      wanted.asked.delete(from)
      wanted.missing.unshift(from)
    }
    wanted.asked.delete(part.from)
    wanted.entry.set(part.bytes, part.from)
    wanted.progressAt = wanted.silentSince = now
    if (wanted.missing.length > 0 || wanted.asked.size > 0) return this.#ask(wanted)
    this.#forget(key, wanted)
    this.#onEntry(wanted)
  }

  /** Repeats the requests that were sent before this probe and are still unanswered. */
  #onProbeAnswer(wanted: Wanted, probe: number): void {
    if (probe >= wanted.probes) return
    const lost = [...wanted.asked].flatMap(([from, { probes }]) => (probes <= probe ? [from] : []))
    for (const from of lost) wanted.asked.delete(from)
    wanted.missing.unshift(...lost)
    this.#ask(wanted)
  }

  #onEntry({ name, entry }: Wanted): void {
    // An entry that was damaged in transit is fetched again the next time a message refers to it.
    // @fault another-large-entry-taken
    if (!bytesEqual(hash('sha256', entry, 'buffer'), name.hash)) return
    this.#counters.entriesFetchedApart++
    this.#names.set(entry, name)
    this.#keep(name, entry)
    const ready: Waiting[] = []
    for (const waiting of this.#waiting) {
      for (const [at, { hash: other }] of waiting.names.entries()) if (bytesEqual(other, name.hash)) waiting.entries[at] = entry
      if (isComplete(waiting.entries)) ready.push(waiting)
    }
    this.#waiting = this.#waiting.filter((waiting) => !ready.includes(waiting))
    for (const { entries, onComplete } of ready) if (isComplete(entries)) onComplete(entries)
  }

  #forget(key: string, { name }: Wanted): void {
    this.#wanted.delete(key)
    this.#wantedBytes -= name.length
  }
}

function isComplete(entries: readonly (Bytes | undefined)[]): entries is readonly Bytes[] {
  return !entries.includes(undefined)
}
