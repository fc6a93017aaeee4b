/**
 * Encrypts and authenticates the messages between two nodes that have proven their identities. Other users of the NATS
 * server cannot read, change or replay such a message.
 *
 * The nodes prove who they are in a TLS handshake (handshakes.ts), which also yields the keys, as in RFC 5705. The
 * messages themselves cannot use that TLS connection, because the connection would break as soon as a message was lost
 * or a stranger sent one.
 *
 *   encrypted message = "SYNs" · version u8 · session id (8 bytes) · number u53 ·
 *                       content, encrypted with AES-256-GCM · authentication tag (16 bytes)
 *
 * The number is the nonce, and increases with every message. The receiver refuses a message unless its number is higher
 * than all previous numbers. So it refuses both repeated and reordered messages. Messages are reordered only when the
 * sender switches to another server.
 */
import { createCipheriv, createDecipheriv, createSecretKey, type KeyObject } from 'node:crypto'
import type { TLSSocket } from 'node:tls'
import { type Bytes, bytesToHex, hexToBytes, type NodeId, u32At } from '@synod/codec'

const magic = 0x5359_4e73
const version = 1
export const sessionBytes = 8
const numberAt = 5 + sessionBytes
const contentAt = numberAt + 8
const tagBytes = 16
const algorithm = 'aes-256-gcm'
const keyBytes = 32
const keyLabel = 'EXPORTER-synod-nats'

/** The number of bytes that encryption adds to a message. */
export const encryptionOverheadBytes = contentAt + tagBytes

export interface SessionOptions {
  /** 16 hexadecimal digits. */
  readonly id: string
  readonly peer: NodeId
  /** The TLS connection of the handshake. Only the constructor uses it. */
  readonly socket: TLSSocket
  /** True if this node initiated the handshake, and false if the peer did. */
  readonly isInitiator: boolean
}

export class Session {
  readonly id: string
  readonly peer: NodeId
  readonly isInitiator: boolean
  readonly #sendKey: KeyObject
  readonly #receiveKey: KeyObject
  #lastSent = 0
  #lastReceived = 0

  constructor({ id, peer, socket, isInitiator }: SessionOptions) {
    this.id = id
    this.peer = peer
    this.isInitiator = isInitiator
    const bytes = socket.exportKeyingMaterial(2 * keyBytes, keyLabel, Buffer.from(id))
    const [ofClient, ofServer] = [bytes.subarray(0, keyBytes), bytes.subarray(keyBytes)].map((key) => createSecretKey(key))
    this.#sendKey = isInitiator ? ofClient! : ofServer!
    this.#receiveKey = isInitiator ? ofServer! : ofClient!
  }

  encrypt(message: Bytes): Bytes {
    const encrypted = Buffer.allocUnsafe(message.length + encryptionOverheadBytes)
    encrypted.writeUInt32BE(magic)
    encrypted.writeUInt8(version, 4)
    encrypted.set(hexToBytes(this.id), 5)
    encrypted.writeBigUInt64BE(BigInt(++this.#lastSent), numberAt)
    const cipher = createCipheriv(algorithm, this.#sendKey, nonceOf(encrypted)).setAAD(encrypted.subarray(0, contentAt))
    // `final` returns no bytes, because this cipher has no padding, but it computes the tag.
    encrypted.set(cipher.update(message), contentAt)
    cipher.final()
    encrypted.set(cipher.getAuthTag(), contentAt + message.length)
    return encrypted
  }

  /**
   * Decrypts a message. Returns undefined if the peer did not encrypt it, or if this message or a later one has already
   * been decrypted.
   */
  decrypt(encrypted: Bytes): Bytes | undefined {
    const bytes = Buffer.from(encrypted.buffer, encrypted.byteOffset, encrypted.length)
    const number = Number(bytes.readBigUInt64BE(numberAt))
    // @fault encrypted-message-repeated
    if (number <= this.#lastReceived) return undefined
    const decipher = createDecipheriv(algorithm, this.#receiveKey, nonceOf(bytes), { authTagLength: tagBytes })
    decipher.setAAD(bytes.subarray(0, contentAt)).setAuthTag(bytes.subarray(-tagBytes))
    const message = decipher.update(bytes.subarray(contentAt, -tagBytes))
    try {
      decipher.final()
    } catch {
      return undefined // the tag is wrong
    }
    this.#lastReceived = number
    return message
  }
}

/** Returns the id of the session that encrypted a message, or undefined if the message is not encrypted. */
export function sessionOf(bytes: Bytes): string | undefined {
  const isEncrypted = bytes.length >= encryptionOverheadBytes && u32At(bytes, 0) === magic && bytes[4] === version
  return isEncrypted ? bytesToHex(bytes.subarray(5, numberAt)) : undefined
}

/** Returns the nonce of an encrypted message: 12 bytes, of which the last 8 are the message's number. */
function nonceOf(encrypted: Buffer): Buffer {
  const nonce = Buffer.alloc(12)
  encrypted.copy(nonce, 4, numberAt, contentAt)
  return nonce
}
