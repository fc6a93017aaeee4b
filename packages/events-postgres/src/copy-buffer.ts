/**
 * Writes rows in the binary format of COPY (see `copiedRows` in @synod/postgres-schema). Each table of a flush has one
 * growing buffer, which avoids allocating an object for each row.
 */
import type { Bytes } from '@synod/codec'
import { copySignature } from '@synod/postgres-schema'

export class CopyBuffer {
  #buffer: Buffer
  #at = copySignature.length
  rows = 0

  constructor(bytesExpected: number) {
    this.#buffer = Buffer.allocUnsafe(copySignature.length + 2 + bytesExpected)
    copySignature.copy(this.#buffer)
  }

  row(fields: number): void {
    this.#room(2)
    this.#at = this.#buffer.writeUInt16BE(fields, this.#at)
    this.rows++
  }

  integer(value: number): void {
    this.#room(8)
    this.#at = this.#buffer.writeUInt32BE(4, this.#at)
    this.#at = this.#buffer.writeInt32BE(value, this.#at)
  }

  /** Writes a number from 0 to 2^53 - 1. */
  bigint(value: number): void {
    this.#room(12)
    this.#at = this.#buffer.writeUInt32BE(8, this.#at)
    this.#at = this.#buffer.writeUInt32BE(Math.floor(value / 0x1_0000_0000), this.#at)
    this.#at = this.#buffer.writeUInt32BE(value >>> 0, this.#at)
  }

  bytes(value: Bytes): void {
    this.#room(4 + value.length)
    this.#at = this.#buffer.writeUInt32BE(value.length, this.#at)
    this.#buffer.set(value, this.#at)
    this.#at += value.length
  }

  text(value: string): void {
    this.bytes(Buffer.from(value))
  }

  finish(): Buffer {
    this.#room(2)
    this.#at = this.#buffer.writeInt16BE(-1, this.#at)
    return this.#buffer.subarray(0, this.#at)
  }

  #room(bytes: number): void {
    if (this.#at + bytes <= this.#buffer.length) return
    const larger = Buffer.allocUnsafe(Math.max(this.#at + bytes, this.#buffer.length * 2))
    this.#buffer.copy(larger, 0, 0, this.#at)
    this.#buffer = larger
  }
}
