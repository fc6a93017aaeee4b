import type { JSX } from 'preact'
import { words } from '../entries.ts'
import type { PlayerProps } from './page.tsx'

const marked = new RegExp(`\\b(${words.join('|')}|n[1-5])\\b`)

export function Story({ player, act }: PlayerProps): JSX.Element {
  const { scene, part } = player
  return (
    <article class="story">
      <h2>{scene.title}</h2>
      <p aria-live="polite">{withMarks(scene.parts[part]!.text)}</p>
      {scene.parts.length > 1 && (
        <div class="parts">
          <button type="button" onClick={() => act(() => player.previous())} disabled={part === 0}>
            Back
          </button>
          <button type="button" class="main" onClick={() => act(() => player.next())} disabled={!player.hasNext}>
            Next
          </button>
          <span>
            {part + 1} of {scene.parts.length}
          </span>
        </div>
      )}
    </article>
  )
}

/** Shows entries in their colours, and the names of nodes in bold. */
function withMarks(text: string): (string | JSX.Element)[] {
  return text.split(marked).map((piece, at) => {
    if (at % 2 === 0) return piece
    return /^n\d$/.test(piece) ? <b key={at}>{piece}</b> : <Word key={at} word={piece} />
  })
}

export function Word({ word }: { readonly word: string }): JSX.Element {
  return (
    <span class="word" data-word={word}>
      {word}
    </span>
  )
}
