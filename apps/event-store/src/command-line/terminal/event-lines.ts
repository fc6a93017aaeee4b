/**
 * Formats events for the commands that print them: as the JSON of the HTTP API for programs (docs/http.md), and in
 * columns for people.
 */
import { styleText } from 'node:util'
import type { EventType, RecordedEvent } from '@synod/client'
import { bytesMembers } from '../../node/http/json/payload-fields.ts'
import { printable } from './printable.ts'

/**
 * An event whose data and metadata are the stored JSON text or bytes. The text is not parsed, so no digit of a long
 * number is lost.
 */
export interface TextEventType extends EventType {
  readonly data: string | Uint8Array
  readonly metadata?: string | Uint8Array | undefined
}

export type TextEvent = RecordedEvent<TextEventType>

/** Formats an event as one line of JSON. */
export function eventJson(event: TextEvent): string {
  const { stream, revision, position, id, type, data, contentType, metadata = 'null', metadataContentType } = event
  const { tags, subject, principal, recordedAt } = event
  const head = JSON.stringify({ stream, revision: Number(revision), position: Number(position), id, type })
  const tail = JSON.stringify({ tags, subject, principal, recordedAt: recordedAt.toISOString() })
  const dataJson = event.forgotten ? '"forgotten":true' : payloadJson('data', data, contentType)
  return `${head.slice(0, -1)},${dataJson},${payloadJson('metadata', metadata, metadataContentType)},${tail.slice(1)}`
}

function payloadJson(field: 'data' | 'metadata', content: string | Uint8Array, contentType = ''): string {
  return typeof content === 'string' ? `"${field}":${oneLine(content)}` : bytesMembers(field, content, contentType)
}

function payloadText(content: string | Uint8Array, contentType = ''): string {
  return typeof content === 'string' ? printable(oneLine(content)) : `${printable(contentType)} (${content.length} bytes)`
}

/**
 * Replaces line breaks with spaces. This is safe because valid JSON has line breaks only between tokens: in strings,
 * they are escaped.
 */
function oneLine(json: string): string {
  return json.replace(/[\r\n]/g, ' ')
}

const columnCharactersMax = 40

/**
 * Formats events in columns, which grow to the widest value seen, up to a limit. Lines that are already printed keep
 * their layout. Colours are used if standard output is a terminal that supports them (see NO_COLOR and FORCE_COLOR).
 */
export class EventColumns {
  readonly #widths = { position: 6, place: 12, type: 12 }

  line(event: TextEvent): string {
    const position = this.#column('position', String(event.position), 'start')
    const place = this.#column('place', `${printable(event.stream)}@${event.revision}`)
    const type = this.#column('type', printable(event.type))
    const parts = [
      styleText('dim', event.recordedAt.toISOString().replace('T', ' ')),
      position,
      styleText('cyan', place),
      styleText('bold', type),
      event.forgotten ? styleText('dim', 'forgotten') : payloadText(event.data, event.contentType),
    ]
    for (const tag of event.tags) parts.push(styleText('yellow', `#${printable(tag)}`))
    if (event.metadata !== undefined) parts.push(styleText('dim', `metadata ${payloadText(event.metadata, event.metadataContentType)}`))
    return parts.join('  ')
  }

  #column(name: 'position' | 'place' | 'type', text: string, pad: 'start' | 'end' = 'end'): string {
    const width = Math.max(this.#widths[name], Math.min(text.length, columnCharactersMax))
    this.#widths[name] = width
    return pad === 'start' ? text.padStart(width) : text.padEnd(width)
  }
}
