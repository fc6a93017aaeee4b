/**
 * Decides whether an entry stays in its message, or is sent separately (entry-exchange.ts). A large entry (over 1 MiB)
 * is always sent separately.
 *
 * A medium entry (over 64 KiB) normally stays in its message, which saves a hash and a round trip. But on a slow link,
 * the protocol resends the entry while the first copy is still on its way, and each copy makes the link slower. So once
 * the protocol has resent a medium entry, this node sends all medium entries separately for a while. Small entries can
 * fill a very slow link in the same way. So after a few copies to the same peer, any entry over 4 KiB is sent
 * separately.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { PeerNetwork } from '@synod/log/loglet-parts'
import type { Scheduler } from '@synod/scheduler'

/** Entries above this size are sent separately. Smaller ones delay heartbeats only briefly. */
const inlineBytesMax = 1024 * 1024
/** Entries above this size count as medium, unless they exceed `inlineBytesMax` and so are large. */
const smallBytesMax = 64 * 1024
/** Entries up to this size always stay in their messages. */
const tinyBytesMax = 4 * 1024
/**
 * How many times a small or medium entry is sent to the same peer inside a message. After that, the entry is sent
 * separately, which costs an extra round trip. Lower limits would add this cost to more of the resends that are caused
 * by a lost message rather than a slow link.
 */
const smallCopiesMax = 3
const mediumCopiesMax = 2
/**
 * If an entry is resent to the same peer at least this long after it was first sent, the link may be slow. An earlier
 * resend says nothing about the link, because nodes that compete for a slot resend their entries at once.
 */
const repeatMsMin = 200
/** After a resend that suggests a slow link (`repeatMsMin`), medium entries are sent separately for this long. */
const slowMs = 10_000

export class InlinePolicy {
  readonly #network: Pick<PeerNetwork, 'bodyBytesMax'>
  readonly #scheduler: Scheduler
  /**
   * For each small or medium entry and each peer: when the entry was first sent, and how many times it has been sent.
   */
  readonly #sent = new WeakMap<Bytes, Map<NodeId, { readonly at: number; copies: number }>>()
  #slowUntil = Number.NEGATIVE_INFINITY

  constructor(network: Pick<PeerNetwork, 'bodyBytesMax'>, scheduler: Scheduler) {
    this.#network = network
    this.#scheduler = scheduler
  }

  isLarge(entry: Bytes): boolean {
    // @fault large-entries-inside-messages
    return entry.length > Math.min(inlineBytesMax, this.#network.bodyBytesMax / 2)
  }

  /** Whether the data is so small that it is never sent separately. */
  isTiny(bytes: Bytes): boolean {
    return bytes.length <= tinyBytesMax && !this.isLarge(bytes)
  }

  /** Records that the entry is about to be sent to these peers. Returns whether to send it separately. */
  sendsSeparately(entry: Bytes, to: readonly NodeId[]): boolean {
    if (this.isTiny(entry)) return false
    if (this.isLarge(entry)) return true
    const now = this.#scheduler.now()
    const isMedium = entry.length > smallBytesMax
    const byPeer = this.#sent.get(entry) ?? new Map<NodeId, { readonly at: number; copies: number }>()
    this.#sent.set(entry, byPeer)
    let isSentOften = false
    for (const peer of to) {
      const sent = byPeer.get(peer) ?? { at: now, copies: 0 }
      byPeer.set(peer, sent)
      if (++sent.copies > (isMedium ? mediumCopiesMax : smallCopiesMax)) isSentOften = true
      if (isMedium && now - sent.at >= repeatMsMin) this.#slowUntil = now + slowMs
    }
    return isSentOften || (isMedium && now < this.#slowUntil)
  }
}
