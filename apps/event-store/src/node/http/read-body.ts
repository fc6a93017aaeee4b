/**
 * Reads request bodies and counts their bytes as they arrive. A body that is too large is refused as soon as that is
 * known. The rest of it is then discarded (unread-body.ts).
 */
import type { IncomingMessage } from 'node:http'
import type { Bytes } from '@synod/codec'
import type { z } from 'zod'
import type { HttpLimits } from '../../config/node-config.ts'
import { tooMuchInFlight, type BytesInFlight } from './bytes-in-flight.ts'
import { busy, HttpError, invalidArgument, tooLarge } from './http-error.ts'
import { objectBody } from './json/json-body.ts'

/**
 * Reads the request bodies for one server. A body's bytes count towards a shared limit until its request is answered. A
 * body that would exceed the limit is refused with `busy`.
 */
export class BodyReader {
  readonly #limits: HttpLimits
  /** Counts only the bytes that have arrived, because a `Content-Length` that is merely announced takes no memory. */
  readonly #inFlight: BytesInFlight

  constructor(limits: HttpLimits, inFlight: BytesInFlight) {
    this.#limits = limits
    this.#inFlight = inFlight
  }

  /**
   * Calls `use` with the body. Its bytes count as in flight until `use` is done.
   * @throws HttpError 413, 503 `busy`, 415, 408, 400
   */
  async withBody<T>(request: IncomingMessage, use: (body: Bytes) => Promise<T>): Promise<T> {
    const { bodyBytesMax, bodyStallMillisecondsMax } = this.#limits
    // Resume first, so that `isBodyWanted` returns true even if the body is refused below.
    request.resume()
    const encoding = request.headers['content-encoding'] ?? 'identity'
    if (encoding.trim().toLowerCase() !== 'identity') throw encodedAs(encoding)
    let held = 0
    const refusalOf = (bytes: number): HttpError | undefined => {
      if (held + bytes > bodyBytesMax) return tooLarge(`the body is larger than ${bodyBytesMax} bytes: split the append`)
      if (this.#inFlight.fits(bytes)) return undefined
      return busy(tooMuchInFlight)
    }
    const take = (bytes: number): HttpError | undefined => {
      const refusal = refusalOf(bytes)
      if (refusal !== undefined) return refusal
      held += bytes
      this.#inFlight.take(bytes)
      return undefined
    }
    const announced = Number(request.headers['content-length'] ?? 0)
    // A small body usually arrives with the headers. It can then be read at once, without a timer or any listeners.
    const hasArrived = announced > 0 && request.readableLength === announced
    const earlyRefusal = hasArrived ? take(announced) : refusalOf(announced)
    if (earlyRefusal !== undefined) throw earlyRefusal
    try {
      return await use(hasArrived ? (request.read(announced) as Buffer) : await collect(request, take, bodyStallMillisecondsMax))
    } finally {
      this.#inFlight.release(held)
    }
  }

  /** Like `withBody`, for a body that is a JSON object of this shape. */
  withObject<B, T>(request: IncomingMessage, shape: z.ZodType<B>, use: (body: B) => Promise<T>): Promise<T> {
    return this.withBody(request, (body) => use(objectBody(body, this.#limits.jsonDepthMax, shape)))
  }
}

/**
 * Collects a body in one buffer that doubles when it is full. A list of chunks would take far more memory if a body
 * arrived byte by byte.
 */
class GatheredBytes {
  #buffer: Buffer = Buffer.alloc(0)
  #length = 0

  add(chunk: Buffer): void {
    const length = this.#length + chunk.length
    if (this.#length === 0) this.#buffer = chunk
    else {
      if (length > this.#buffer.length) {
        const larger = Buffer.allocUnsafe(Math.max(length, this.#buffer.length * 2))
        this.#buffer.copy(larger, 0, 0, this.#length)
        this.#buffer = larger
      }
      chunk.copy(this.#buffer, this.#length)
    }
    this.#length = length
  }

  bytes(): Bytes {
    return this.#buffer.subarray(0, this.#length)
  }
}

function collect(request: IncomingMessage, take: (bytes: number) => HttpError | undefined, stallMilliseconds: number): Promise<Bytes> {
  return new Promise((resolve, reject) => {
    const gathered = new GatheredBytes()
    const stop = (): void => {
      clearTimeout(stalled)
      request.off('data', onData)
      request.off('close', onCut)
    }
    const refuse = (why: HttpError): void => {
      stop()
      reject(why)
    }
    const onData = (chunk: Buffer): void => {
      const refusal = take(chunk.length)
      if (refusal !== undefined) return refuse(refusal)
      stalled.refresh()
      gathered.add(chunk)
    }
    const onCut = (): void => refuse(invalidArgument('the request ended before the whole body had arrived'))
    const stalled = setTimeout(() => refuse(tooSlow(stallMilliseconds)), stallMilliseconds)
    request.on('data', onData)
    request.on('end', () => {
      stop()
      resolve(gathered.bytes())
    })
    request.on('error', onCut)
    request.on('close', onCut)
  })
}

function encodedAs(encoding: string): HttpError {
  const named = JSON.stringify(encoding.slice(0, 64))
  return new HttpError(415, 'invalid_argument', `content-encoding is ${named}, but only identity is allowed: send the body uncompressed`)
}

function tooSlow(milliseconds: number): HttpError {
  return new HttpError(408, 'invalid_argument', `the request body stalled for ${milliseconds} ms: send the request again`)
}
