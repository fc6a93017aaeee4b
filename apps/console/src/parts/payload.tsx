/** Shows the data or the metadata of an event. */
import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { formatJson } from './json-text.ts'

/** The longest text that is formatted and coloured. A longer text would take too much time. */
const formattedCharactersMax = 32 * 1024
/** A long text is cut off after this many characters, until the user asks for more. */
const shownCharacters = 64 * 1024
const shownBytes = 512

export function Payload({ payload, contentType }: { readonly payload: unknown; readonly contentType: string | undefined }): JSX.Element {
  if (payload instanceof Uint8Array) return <Bytes bytes={payload} contentType={contentType} />
  if (typeof payload !== 'string') return <p class="nothing">none</p>
  return payload.length > formattedCharactersMax ? <LongText text={payload} /> : <Json text={payload} />
}

function Json({ text }: { readonly text: string }): JSX.Element {
  const tokens = useMemo(() => formatJson(text), [text])
  return (
    <pre class="json">{tokens.map(({ kind, text: token }) => (kind === 'mark' ? token : <span class={`json-${kind}`}>{token}</span>))}</pre>
  )
}

function LongText({ text }: { readonly text: string }): JSX.Element {
  const [shown, setShown] = useState(shownCharacters)
  return (
    <>
      <pre class="json">{text.slice(0, shown)}</pre>
      {shown < text.length && (
        <button type="button" onClick={() => setShown(shown * 4)}>
          Show more ({text.length.toLocaleString('en')} characters in total)
        </button>
      )}
    </>
  )
}

function Bytes({ bytes, contentType }: { readonly bytes: Uint8Array; readonly contentType: string | undefined }): JSX.Element {
  const lines: string[] = []
  for (let at = 0; at < Math.min(bytes.length, shownBytes); at += 16) {
    const line = [...bytes.subarray(at, at + 16)]
    const hex = line.map((byte) => byte.toString(16).padStart(2, '0')).join(' ')
    const text = line.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '·')).join('')
    lines.push(`${at.toString(16).padStart(4, '0')}  ${hex.padEnd(47)}  ${text}`)
  }
  return (
    <>
      <p class="nothing">
        {contentType}, {bytes.length.toLocaleString('en')} bytes
      </p>
      <pre class="json">{lines.join('\n')}</pre>
    </>
  )
}

/** Returns a one-line preview of a payload, for a row of a list. */
export function previewOf(payload: unknown, contentType: string | undefined): string {
  if (payload instanceof Uint8Array) return `${contentType}, ${payload.length.toLocaleString('en')} bytes`
  return typeof payload === 'string' ? payload.slice(0, 300) : ''
}
