import type { Bytes } from '@synod/codec'
import { sessionOf, type Session } from './session.ts'

/**
 * The maximum number of sessions kept for each peer and direction. More than one is needed because a restarting peer
 * may briefly have two processes. When the limit is reached, the oldest session is dropped.
 */
const sessionsMax = 4

export interface Decrypted {
  readonly message: Bytes
  /** Undefined if the message was not encrypted. */
  readonly session: Session | undefined
}

/** The sessions of a node with all of its peers. */
export class Sessions {
  readonly #byId = new Map<string, Session>()

  /**
   * Adds a session, unless its id is already in use. Ids are not secret. Without this check, another member could
   * replace an existing session by beginning a handshake with the same id.
   */
  add(session: Session): void {
    if (this.#byId.has(session.id)) return
    const others = [...this.#byId.values()].filter(({ peer, isInitiator }) => peer === session.peer && isInitiator === session.isInitiator)
    if (others.length >= sessionsMax) this.#byId.delete(others[0]!.id)
    this.#byId.set(session.id, session)
  }

  /**
   * Decrypts a message. A plaintext message is returned unchanged. Returns undefined if the message cannot be
   * decrypted, for example because its session is unknown, or because it was tampered with or replayed.
   */
  decrypt(received: Bytes): Decrypted | undefined {
    const id = sessionOf(received)
    if (id === undefined) return { message: received, session: undefined }
    const session = this.#byId.get(id)
    const message = session?.decrypt(received)
    return message && { message, session }
  }
}
