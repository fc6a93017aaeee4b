/**
 * Defines the wire format for the messages in one direction: from clients or from nodes. Each kind of message has a
 * number and a body.
 */
import { ByteReader, MalformedError, type ByteWriter, type Shape } from '@synod/codec'

interface Message {
  readonly kind: string
  readonly request?: number
}

export type Body<M, K> = Omit<Extract<M, { readonly kind: K }>, 'kind' | 'request'>

export interface MessageFormat<M> {
  readonly write: (writer: ByteWriter, message: M) => void
  /** The byte arrays in the message are views into the input, not copies. @throws MalformedError */
  readonly read: (reader: ByteReader) => M
}

/** The messages that belong to the connection itself. Their request number is 0. */
const connectionKinds: readonly string[] = ['topology', 'ping', 'pong']

/**
 * Builds the format for one side's messages. `sender` names that side in error messages. `entriesMax` limits the number
 * of entries in a message, summed over all its lists.
 */
export function messageFormat<M extends Message>(
  sender: 'client' | 'node',
  kinds: { readonly [K in M['kind']]: readonly [number: number, body: Shape<Body<M, K>>] },
  entriesMax?: number,
): MessageFormat<M>
export function messageFormat(
  sender: string,
  kinds: Readonly<Record<string, readonly [number, Shape<object>]>>,
  entriesMax?: number,
): MessageFormat<Message> {
  const byNumber = new Map(Object.entries(kinds).map(([kind, [number, body]]) => [number, { kind, body }]))
  return {
    write(writer, message) {
      const [number, body] = kinds[message.kind]!
      writer.u8(number).u32(message.request ?? 0)
      const lengthAt = writer.length
      writer.u32(0)
      body.write(writer, message)
      writer.setU32(lengthAt, writer.length - lengthAt - 4)
    },
    read(reader) {
      const number = reader.u8()
      const request = reader.u32()
      const rest = new ByteReader(reader.bytes(), entriesMax)
      const format = byNumber.get(number)
      if (format === undefined) throw new MalformedError(`unknown kind of ${sender} message: ${number}`)
      const { kind, body } = format
      const isOfConnection = connectionKinds.includes(kind)
      if (isOfConnection !== (request === 0)) throw new MalformedError(`${kind} has request number ${request}; 0 stands for the connection`)
      // Add `kind` and `request` to the decoded body in place, because copying the object would take longer than
      // decoding it.
      const message = body.read(rest) as { kind: string; request?: number }
      message.kind = kind
      if (!isOfConnection) message.request = request
      rest.end()
      return message
    },
  }
}
