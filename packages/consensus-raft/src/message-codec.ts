import { bool, bytes, list, MalformedError, messages, optional, record, u53, type Codec } from '@synod/codec'
import type { MessageOf, RaftMessage, TermEntry } from './messages.ts'

const asked = { term: u53, boot: u53, attempt: u53 }
const fromLeader = { term: u53, sequence: u53 }

const fields = messages<RaftMessage>('Raft', {
  requestVote: { term: u53, isPreVote: bool, boot: u53, attempt: u53, last: u53, lastTerm: u53 },
  vote: { ...asked, granted: bool, decidedThrough: u53 },
  append: {
    ...fromLeader,
    commit: u53,
    previous: u53,
    previousTerm: u53,
    entries: list(record<TermEntry>({ term: u53, entry: bytes }), 8 + 4),
  },
  appended: { term: u53, match: u53 },
  conflict: { ...fromLeader, previous: u53, hint: u53, hintTerm: u53 },
  heartbeat: { ...fromLeader, commit: u53 },
  heartbeatAck: fromLeader,
  commit: { ...fromLeader, commit: u53 },
  outdated: { term: u53 },
  takeOver: { term: u53 },
  request: { boot: u53, id: u53, entry: optional(bytes) },
  answer: { term: u53, boot: u53, id: u53, index: optional(u53) },
})

export const messageCodec: Codec<RaftMessage> = {
  encode: fields.encode,
  decode(encoded) {
    const message = fields.decode(encoded)
    if (message.kind === 'append') checkTerms(message)
    return message
  },
}

/** Checks that the terms of the entries never decrease, and that none is higher than the leader's term. */
function checkTerms({ term: leaderTerm, entries }: MessageOf<'append'>): void {
  let before = 1
  for (const { term } of entries) {
    if (term < before || term > leaderTerm)
      throw new MalformedError(`a leader in term ${leaderTerm} sent an entry of term ${term} after one of term ${before}`)
    before = term
  }
}
