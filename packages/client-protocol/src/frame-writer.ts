/**
 * A frame is one binary WebSocket message that holds one or more protocol messages. The messages that are sent in one
 * turn of the event loop share a frame, as far as they fit:
 *
 *   frame   = message…
 *   message = kind u8 · request u32 · length u32 · body
 *
 * Numbers are big-endian. Strings and bytes begin with their length as a u32.
 */
import { ByteReader, ByteWriter, MalformedError, type Bytes } from '@synod/codec'
import type { ClientMessage, NodeMessage } from './messages.ts'
import { clientMessages, messageStartMax } from './client-message-format.ts'
import { nodeMessages } from './node-message-format.ts'

/** The maximum size of a frame. A node closes the connection if it receives a larger frame. */
export const frameBytesMax = 16 * 1024 * 1024

/** Collects the messages sent in one turn of the event loop into one frame. */
export class FrameWriter<M> {
  readonly #write: (writer: ByteWriter, message: M) => void
  /** Undefined while the frame is empty, so that an idle connection holds no buffer. */
  #writer: ByteWriter | undefined
  #expectedBytes = roomBytesMin

  constructor(write: (writer: ByteWriter, message: M) => void) {
    this.#write = write
  }

  /** The number of bytes collected so far. */
  get length(): number {
    return this.#writer?.length ?? 0
  }

  /** @throws RangeError if a value cannot be encoded, which is the caller's mistake. The frame is then unchanged. */
  add(message: M): void {
    const writer = (this.#writer ??= new ByteWriter(this.#expectedBytes))
    const before = writer.length
    try {
      this.#write(writer, message)
    } catch (error) {
      writer.truncate(before)
      throw error
    }
  }

  /**
   * Returns the frame in its own buffer, and starts a new, empty frame. The next frame's buffer starts out a little
   * larger than this frame, up to a limit.
   */
  take(): Bytes {
    const frame = this.#writer?.finish() ?? new Uint8Array(0)
    this.#writer = undefined
    this.#expectedBytes = Math.max(roomBytesMin, Math.min(frame.length + (frame.length >> 3), roomBytesMax))
    // A small frame that follows a large one must not hold on to an oversized buffer while it waits to be sent.
    return frame.length * 4 < frame.buffer.byteLength ? frame.slice() : frame
  }
}

const roomBytesMin = 512
const roomBytesMax = 256 * 1024

export const clientFrameWriter = (): FrameWriter<ClientMessage> => new FrameWriter(clientMessages.write)
export const nodeFrameWriter = (): FrameWriter<NodeMessage> => new FrameWriter(nodeMessages.write)

/** @throws MalformedError */
export function readClientFrame(frame: Bytes): ClientMessage[] {
  return readFrame(frame, (reader) => {
    if (frame.length - reader.remaining < messageStartMax) return clientMessages.read(reader)
    throw new MalformedError(`a message must begin within the first ${messageStartMax} bytes of a frame: send it in another frame`)
  })
}

/** @throws MalformedError */
export function readNodeFrame(frame: Bytes): NodeMessage[] {
  return readFrame(frame, nodeMessages.read)
}

/** Reads all messages of a frame. If one of them cannot be decoded, none is returned. */
function readFrame<M>(frame: Bytes, read: (reader: ByteReader) => M): M[] {
  const reader = new ByteReader(frame)
  if (reader.remaining === 0) throw new MalformedError('the frame has no message')
  const messages: M[] = []
  while (reader.remaining > 0) messages.push(read(reader))
  return messages
}
