import type { JSX } from 'preact'
import type { PlayerProps } from './page.tsx'

export function Controls({ player, act }: PlayerProps): JSX.Element {
  const { isPlaying, span, time } = player
  return (
    <div class="controls" role="group" aria-label="Time">
      <button type="button" title="Step back (left arrow)" aria-label="Step back" onClick={() => act(() => player.stepBack())}>
        <Icon path="M15 5v14L6 12z M4 5h2v14H4z" />
      </button>
      <button
        type="button"
        class="main"
        title={isPlaying ? 'Pause (space)' : 'Play (space)'}
        aria-label={isPlaying ? 'Pause' : 'Play'}
        onClick={() => act(() => (isPlaying ? player.pause() : player.play()))}
      >
        <Icon path={isPlaying ? 'M7 5h4v14H7z M14 5h4v14h-4z' : 'M7 4v16l13-8z'} />
      </button>
      <button type="button" title="Step forward (right arrow)" aria-label="Step forward" onClick={() => act(() => player.step())}>
        <Icon path="M9 5v14l9-7z M18 5h2v14h-2z" />
      </button>
      <input
        type="range"
        aria-label="Time in milliseconds"
        min={Math.floor(span.start)}
        max={Math.ceil(span.end)}
        step="any"
        value={time}
        onInput={({ currentTarget }) => act(() => player.seek(Number(currentTarget.value)))}
      />
      <output>{Math.round(time)} ms</output>
      <select
        aria-label="Speed"
        value={player.speed}
        onChange={({ currentTarget }) => act(() => (player.speed = Number(currentTarget.value)))}
      >
        <option value={0.5}>½ ×</option>
        <option value={1}>1 ×</option>
        <option value={2}>2 ×</option>
        <option value={4}>4 ×</option>
      </select>
    </div>
  )
}

function Icon({ path }: { readonly path: string }): JSX.Element {
  return (
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={path} />
    </svg>
  )
}
