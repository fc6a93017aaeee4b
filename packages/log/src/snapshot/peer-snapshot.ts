/** Fetches a snapshot from peers, and checks everything that they send. */
import { MalformedError, unlessMalformed, type Bytes } from '@synod/codec'
import { decodeLogPage, type LogPage } from './log-page.ts'
import { decodeManifest, hasHash, nameOf, type LogPageDigest, type Manifest, type PageDigest } from './manifest.ts'
import {
  decodeReply,
  encodeRequest,
  manifestPartBytes,
  type SnapshotPart,
  type SnapshotReply,
  type SnapshotRequest,
} from './snapshot-messages.ts'
import { SnapshotError } from './snapshot-error.ts'

/** The maximum size of a manifest, which is kept in memory. This is enough for a log of more than three terabytes. */
const manifestBytesMax = 256 * 1024 * 1024

/**
 * Sends a snapshot request to a peer. `kind` says what is requested, so that a page can get a longer timeout than other
 * requests.
 */
export type AskForSnapshot = (request: Bytes, kind: SnapshotRequest['kind']) => Promise<Bytes>

export class PeerSnapshot {
  readonly #ask: AskForSnapshot
  #manifest: Manifest | undefined
  name = ''
  /** The bytes of the manifest that `latest` last returned. */
  encoded: Bytes = new Uint8Array(0)

  constructor(ask: AskForSnapshot) {
    this.#ask = ask
  }

  /**
   * Returns the manifest of a peer's current snapshot. This may be the same snapshot as in the previous call. Returns
   * undefined while the peer is still taking the snapshot. Rejects with a SnapshotError.
   */
  async latest(kind: 'latest' | 'fresh' = 'latest'): Promise<Manifest | undefined> {
    const reply = await this.#request({ kind })
    if (reply.kind === 'preparing') return undefined
    if (reply.kind !== 'ready') throw refused(reply)
    if (this.#manifest !== undefined && reply.name === this.name) return this.#manifest
    const { name, size } = reply
    if (size > manifestBytesMax)
      throw new SnapshotError('damaged', `a peer offered a manifest of ${size} bytes, but at most ${manifestBytesMax} are accepted`)
    const parts: Bytes[] = []
    for (let pageNumber = 0; pageNumber * manifestPartBytes < size; pageNumber++) {
      const bytes = await this.#part({ kind: 'manifest', name, pageNumber })
      if (bytes.length !== Math.min(manifestPartBytes, size - pageNumber * manifestPartBytes)) throw wrong('manifest', pageNumber)
      parts.push(bytes)
    }
    const encoded = Buffer.concat(parts)
    if (nameOf(encoded) !== name) throw wrong('manifest', 0)
    this.#manifest = decoded(decodeManifest, encoded)
    this.name = name
    this.encoded = encoded
    return this.#manifest
  }

  /** Fetches one page of the snapshot. Rejects with a SnapshotError, for example if the page has the wrong hash. */
  async page(kind: SnapshotPart, pageNumber: number, digest: PageDigest): Promise<Bytes> {
    const bytes = await this.#part({ kind, name: this.name, pageNumber })
    if (bytes.length !== digest.size || /* @fault snapshot-page-unchecked */ !hasHash(bytes, digest)) throw wrong(kind, pageNumber)
    return bytes
  }

  /** Fetches and decodes one page of the log. Rejects like `page`. */
  async logPage(pageNumber: number, digest: LogPageDigest): Promise<LogPage> {
    const { epoch, from, to } = digest
    const bytes = await this.page('log', pageNumber, digest)
    const page = unlessMalformed(() => decodeLogPage(bytes))
    if (page?.epoch === epoch && page.from === from && page.to === to) return page
    // The hash was correct, so the page was already invalid when the peer sent it.
    throw new SnapshotError(
      'damaged',
      `a peer sent a page that does not match its manifest: it should contain slots ${from} to ${to} of epoch ${epoch}`,
    )
  }

  /** Tells the peer that its snapshot is no longer needed. Never rejects, because the snapshot expires in any case. */
  async done(): Promise<void> {
    if (this.#manifest !== undefined) await this.#request({ kind: 'done', name: this.name }).catch(() => {})
  }

  async #part(request: SnapshotRequest): Promise<Bytes> {
    const reply = await this.#request(request)
    if (reply.kind === 'part') return reply.bytes
    throw refused(reply)
  }

  async #request(request: SnapshotRequest): Promise<SnapshotReply> {
    let bytes: Bytes
    try {
      bytes = await this.#ask(encodeRequest(request), request.kind)
    } catch (error) {
      throw new NoAnswerError('unavailable', `a request for a snapshot has failed: ${String(error)}`, { cause: error })
    }
    return decoded(decodeReply, bytes)
  }
}

/** The error for a request that the peer has not answered. */
export class NoAnswerError extends SnapshotError {}

/** Fetches the items in order. The next one is fetched while the caller works on the current one. */
export async function* withPrefetch<T, R>(items: readonly T[], fetch: (item: T) => Promise<R>): AsyncIterable<readonly [T, R]> {
  const begin = (item: T | undefined): Promise<R> | undefined => {
    const fetching = item === undefined ? undefined : fetch(item)
    fetching?.catch(() => {}) // the error is thrown when it is the item's turn
    return fetching
  }
  let next = begin(items[0])
  for (const [at, item] of items.entries()) {
    const fetched = await next!
    next = begin(items[at + 1])
    yield [item, fetched]
  }
}

function decoded<T>(decode: (bytes: Bytes) => T, bytes: Bytes): T {
  try {
    return decode(bytes)
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    throw new SnapshotError('damaged', `a peer sent an invalid part of a snapshot: ${error.message}`, { cause: error })
  }
}

function wrong(kind: SnapshotPart, pageNumber: number): SnapshotError {
  return new SnapshotError(
    'damaged',
    `part ${pageNumber} of the ${kind} of a snapshot does not match the hash or the length in the peer's manifest`,
  )
}

function refused(reply: SnapshotReply): SnapshotError {
  const why = reply.kind === 'unable' ? reply.why : reply.kind === 'gone' ? 'the snapshot no longer exists' : `it answered ${reply.kind}`
  return new SnapshotError('unavailable', `a peer could not send its snapshot: ${why}`)
}
