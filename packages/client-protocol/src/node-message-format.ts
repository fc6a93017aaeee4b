/** The binary encoding of the messages that a node sends to a client. docs/client-protocol.md describes the format. */
import { bool, list, optional, record, string, u32, u53 } from '@synod/codec'
import type { GroupRecord } from '@synod/event-record'
import { messageFormat } from './message-format.ts'
import { deliveries, storedEvents } from './message-shapes.ts'
import type { NodeMessage } from './messages.ts'

const events = storedEvents()
const resumePoint = { position: u53, fingerprint: optional(string) }
const attempt = record<Pick<GroupRecord, 'partition' | 'attempt'>>({ partition: u32, attempt: u32 })

export const nodeMessages = messageFormat<NodeMessage>('node', {
  topology: [
    64,
    record({
      cluster: string,
      log: string,
      node: string,
      members: list(record({ id: string, url: string }), 8),
      leader: optional(string),
      isServing: bool,
    }),
  ],
  appended: [65, record({ position: u53, revisions: list(u53, 8) })],
  refused: [66, record({ code: string, message: string, details: string })],
  page: [67, record({ events, considered: optional(u53), isEnd: bool })],
  events: [68, record({ events })],
  caughtUp: [69, record(resumePoint)],
  fellBehind: [70, record({ ...resumePoint, lag: u53 })],
  checkpoint: [71, record(resumePoint)],
  pong: [72, record({})],
  assigned: [73, record({ generation: u53, partitions: list(u32, 4) })],
  groupEvents: [74, record({ generation: u53, events: storedEvents(attempt, 8) })],
  settled: [75, deliveries],
  stale: [76, deliveries],
  result: [77, record({ result: string })],
})
