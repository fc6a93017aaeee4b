/** The binary encoding of the messages that a client sends to a node. docs/client-protocol.md describes the format. */
import { bytes, checked, choice, list, optional, record, string, u32, u53, type Shape } from '@synod/codec'
import { consistencies, directions, expectedShape, rejections, type EventPlace, type StreamCheck } from '@synod/event-record'
import { messageFormat, type Body } from './message-format.ts'
import { condition, deliveries, filter, optionalList, start } from './message-shapes.ts'
import type { ClientMessage, StreamWrite } from './messages.ts'

type AppendBody = Body<ClientMessage, 'append'>

function notEmpty<T>(shape: Shape<readonly T[]>, what: string): Shape<readonly T[]> {
  return checked(shape, ({ length }) => (length === 0 ? `the append has no ${what}` : undefined))
}

const check = record<StreamCheck>({ stream: string, expected: expectedShape })
const place = record<EventPlace>({ stream: string, revision: u53, position: u53 })

// The second argument of `list` is the minimum size of an entry, in bytes.
const requirements = record<Omit<AppendBody, 'writes'>>({
  checks: optionalList(list(check, 5)),
  condition: optional(condition),
  visible: optionalList(list(place, 20)),
})
const records = notEmpty(list(bytes, 4), 'events')
/**
 * `streamWrite` and `append` are written by hand instead of with the `record` helper. This is faster, and every append
 * uses them.
 */
const streamWrite: Shape<StreamWrite> = {
  write(writer, write) {
    writer.string(write.stream)
    expectedShape.write(writer, write.expected)
    records.write(writer, write.records)
  },
  read: (reader) => ({ stream: reader.name(), expected: expectedShape.read(reader), records: records.read(reader) }),
}
const writes = notEmpty(list(streamWrite, 13), 'writes')
const append: Shape<AppendBody> = {
  write(writer, body) {
    writes.write(writer, body.writes)
    requirements.write(writer, body)
  },
  read: (reader) => ({ writes: writes.read(reader), ...requirements.read(reader) }),
}

const selection = { stream: optional(string), filter: optional(filter) }
const range = {
  from: optional(u53),
  direction: choice(...directions),
  limit: u32,
  consistency: choice(...consistencies),
  atLeast: optional(u53),
}

/**
 * Every client message must begin within this many bytes of the start of its frame. This limits a frame to one large
 * message or a bounded number of small ones, so a node can handle any frame quickly.
 */
export const messageStartMax = 256 * 1024
/**
 * The maximum number of entries in a client message, summed over all its lists: writes, events, checks, types, tags and
 * so on. Without this limit, a message of many empty entries would keep a node busy for seconds. The default limits
 * that nodes apply to requests are far lower.
 */
export const entriesMax = 65_536

export const clientMessages = messageFormat<ClientMessage>(
  'client',
  {
    append: [1, append],
    read: [2, record({ ...selection, ...range })],
    subscribe: [3, record({ ...selection, start, creditBytes: u32 })],
    credit: [4, record({ bytes: u32 })],
    cancel: [5, record({})],
    ping: [6, record({})],
    consume: [7, record({ group: string, consumer: optional(string), filter: optional(filter), creditBytes: u32 })],
    begin: [8, deliveries],
    acknowledge: [9, deliveries],
    reject: [10, record({ generation: u53, position: u53, rejection: choice(...rejections), reason: string })],
    call: [11, record({ method: string, argument: string })],
  },
  entriesMax,
)
