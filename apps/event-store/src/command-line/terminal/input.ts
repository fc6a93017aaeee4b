import { constants, createReadStream, fstatSync, openSync, statSync } from 'node:fs'
import { Socket } from 'node:net'
import { resolve } from 'node:path'
import { addAbortSignal, type Readable } from 'node:stream'
import { InputError } from '../command-errors.ts'

/**
 * The default size limit for input. A request is at most 8 MiB, but white space and escapes may make its text longer.
 */
const inputBytesMax = 64 * 1024 * 1024
const utf8 = new TextDecoder('utf-8', { fatal: true })

/** Reads a whole file, or standard input for `-`. @throws InputError */
export async function readInputText(file: string, signal: AbortSignal, bytesMax = inputBytesMax): Promise<string> {
  const bytes = await readInputBytes(file, signal, bytesMax)
  try {
    return utf8.decode(bytes)
  } catch {
    throw new InputError(`${nameOf(file)} is not UTF-8`)
  }
}

/** Reads a whole file, or standard input for `-`, as bytes that need not be text. @throws InputError */
export async function readInputBytes(file: string, signal: AbortSignal, bytesMax: number): Promise<Uint8Array> {
  const { chunks } = openInput(file)
  const parts: Uint8Array[] = []
  let bytes = 0
  try {
    for await (const chunk of addAbortSignal(signal, chunks) as AsyncIterable<Uint8Array>) {
      bytes += chunk.length
      if (bytes > bytesMax) break
      parts.push(chunk)
    }
  } catch (error) {
    signal.throwIfAborted()
    throw unreadable(file, error)
  }
  if (bytes > bytesMax) throw new InputError(`${nameOf(file)} has more than ${bytesMax} bytes`)
  return Buffer.concat(parts)
}

export interface Input {
  readonly chunks: Readable
  /** The size of the input. Only a regular file has one. */
  readonly bytes?: number
  /** The absolute path of a regular file. A pipe or `/dev/stdin` has none, because its path does not identify its content. */
  readonly path?: string
}

/** Opens a file, a named pipe, or standard input for `-`. @throws InputError */
export function openInput(file: string): Input {
  try {
    const stat = file === '-' ? fstatSync(0) : statSync(file)
    if (stat.isDirectory()) throw new Error('it is a folder')
    if (file === '-') return { chunks: process.stdin }
    // A pipe is read as a socket. A file stream would block a thread while the pipe is quiet, and the process cannot
    // exit until that thread is done.
    if (stat.isFIFO()) return { chunks: new Socket({ fd: openSync(file, constants.O_RDONLY | constants.O_NONBLOCK), writable: false }) }
    const chunks = createReadStream(file, { fd: openSync(file, 'r') })
    if (!stat.isFile()) return { chunks }
    const path = resolve(file)
    const isDescriptor = /^\/dev\/stdin$|^\/(dev|proc\/self)\/fd\//.test(path)
    return { chunks, bytes: stat.size, ...(!isDescriptor && { path }) }
  } catch (error) {
    throw unreadable(file, error)
  }
}

function unreadable(file: string, error: unknown): InputError {
  return new InputError(`${nameOf(file)} cannot be read: ${(error as Error).message}`)
}

export function nameOf(file: string): string {
  return file === '-' ? 'standard input' : file
}

/** A line that `inputLines` has read. */
export interface InputLine {
  /** The line's number, from 1. */
  readonly number: number
  /** The line without its line break, and without white space at either end. */
  readonly text: string
  /** The number of input bytes up to the end of this line. */
  readonly bytesUpTo: number
  /** If set, the line could not be read, and `text` is empty. */
  readonly problem?: string
}

/** The maximum length of a line. It is enough for the largest possible event (8 MiB) in base64. */
const lineBytesMax = 16 * 1024 * 1024
const lineFeed = 0x0a

export async function* inputLines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<InputLine, void, undefined> {
  let parts: Uint8Array[] = []
  let [bytes, bytesUpTo, number] = [0, 0, 0]
  const end = (): InputLine => {
    number++
    const line = toLine(number, parts, bytes, bytesUpTo)
    parts = []
    bytes = 0
    return line
  }
  for await (const chunk of chunks) {
    let from = 0
    for (let at = chunk.indexOf(lineFeed); at >= 0; at = chunk.indexOf(lineFeed, from)) {
      add(chunk.subarray(from, at))
      from = at + 1
      bytesUpTo++
      yield end()
    }
    add(chunk.subarray(from))
  }
  if (bytes > 0) yield end()

  function add(part: Uint8Array): void {
    bytes += part.length
    bytesUpTo += part.length
    // Keep the part only while the line is within the limit. If the line is too long, its bytes are counted but
    // discarded.
    if (bytes <= lineBytesMax) parts.push(part)
    else parts = []
  }
}

function toLine(number: number, parts: readonly Uint8Array[], bytes: number, bytesUpTo: number): InputLine {
  if (bytes > lineBytesMax)
    return { number, text: '', bytesUpTo, problem: `it has ${bytes} bytes, but at most ${lineBytesMax} are allowed` }
  try {
    // Decoding removes a byte order mark, and trimming removes a carriage return.
    return { number, text: utf8.decode(Buffer.concat(parts)).trim(), bytesUpTo }
  } catch {
    return { number, text: '', bytesUpTo, problem: 'it is not UTF-8' }
  }
}
