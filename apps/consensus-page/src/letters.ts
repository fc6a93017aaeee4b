import type { Letter } from '@synod/consensus/lab'
import { wordOf } from './entries.ts'
import type { Saying, ShownProtocol } from './protocols/index.ts'

/**
 * Describes a letter in words. A letter is anything that one node sends to another: a protocol message, a request for
 * decided entries, or the answer to that request.
 */
export function sayingOf(letter: Letter<unknown>, protocol: ShownProtocol<unknown>): Saying {
  if (letter.kind === 'message') return protocol.say(letter.message)
  if (letter.kind === 'fetch') return { kind: 'fetch', text: `What has been decided in slots ${letter.from} to ${letter.to}?` }
  const { slots } = letter
  const items = slots.map(({ index, entry }) => `${wordOf(entry)} in slot ${index}`)
  return { kind: 'entries', text: `Decided: ${items.join(', ')}.`, entry: slots.length === 1 ? slots[0]!.entry : undefined }
}
