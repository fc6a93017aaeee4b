/**
 * Feeds hostile bytes to a decoder that handles untrusted input. The decoder must either decode them or refuse them
 * (see `isRefusal`), and must not keep them in memory.
 */
import { bytesToHex, type Bytes } from '../bytes.ts'
import { MalformedError } from '../malformed-error.ts'
import { hostileBytes } from './hostile-bytes.ts'

export interface FuzzOptions {
  /** Inputs that decode without an error. The hostile inputs are derived from them. */
  readonly samples: readonly Bytes[]
  readonly count: number
  readonly seed: number
  readonly decode: (bytes: Bytes) => unknown
  /**
   * Whether this error means that the decoder has refused the bytes. By default, only a MalformedError counts as a
   * refusal. Any other error ends the test, which then reports the bytes.
   */
  readonly isRefusal?: (error: unknown) => boolean
  /**
   * Measures the memory use. Pass `process.memoryUsage` if the platform has it. Without this option, the report's
   * `grownBytesMax` is 0.
   */
  readonly memory?: () => { readonly heapUsed: number; readonly arrayBuffers: number }
}

export interface FuzzReport {
  readonly accepted: number
  readonly refused: number
  /** The largest increase in memory use, including garbage. It is measured once per `memoryEvery` inputs. */
  readonly grownBytesMax: number
}

const memoryEvery = 2_048
const hexBytesMax = 512

/**
 * @throws Error if the decoder throws anything other than a refusal. The message contains the seed, the number of the
 * failing input, and its first `hexBytesMax` bytes.
 */
export function fuzzDecoder({ samples, count, seed, decode, isRefusal = isMalformed, memory }: FuzzOptions): FuzzReport {
  for (const sample of samples) decode(sample)
  const usedBytes = (): number => {
    if (memory === undefined) return 0
    const { heapUsed, arrayBuffers } = memory()
    return heapUsed + arrayBuffers
  }
  const before = usedBytes()
  // Errors get no stack traces during the test, because creating them would take most of the time.
  const errors: { stackTraceLimit?: number } = Error
  const { stackTraceLimit } = errors
  errors.stackTraceLimit = 0
  let [accepted, refused, grownBytesMax, number] = [0, 0, 0, 0]
  try {
    for (const bytes of hostileBytes(samples, count, seed)) {
      const fed = bytes.slice(0, hexBytesMax)
      try {
        decode(bytes)
        accepted++
      } catch (cause) {
        if (!isRefusal(cause)) throw new Error(`seed ${seed}, number ${number}, ${bytes.length} bytes: ${bytesToHex(fed)}`, { cause })
        refused++
      }
      if (++number % memoryEvery === 0) grownBytesMax = Math.max(grownBytesMax, usedBytes() - before)
    }
  } finally {
    errors.stackTraceLimit = stackTraceLimit ?? 10
  }
  return { accepted, refused, grownBytesMax }
}

function isMalformed(error: unknown): boolean {
  return error instanceof MalformedError
}
