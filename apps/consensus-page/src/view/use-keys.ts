import { useEffect } from 'preact/hooks'
import type { PlayerProps } from './page.tsx'

/** The space bar plays and pauses, and the arrow keys step. Fields and buttons still handle their own keys. */
export function useKeys({ player, act }: PlayerProps): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const action = actions[event.key]
      if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return
      const { target } = event
      if (
        target instanceof Element &&
        target.closest(event.key === ' ' ? 'button, a, summary, select, input:not([type=range]), [role=button]' : 'select, input') !== null
      )
        return
      event.preventDefault()
      act(() => action(player))
    }
    // Remove the focus from a button after a click. Otherwise, the next press of the space bar would trigger the
    // button.
    const onClick = ({ detail }: MouseEvent): void => {
      const focused = document.activeElement as HTMLElement | SVGElement | null
      if (detail > 0 && focused?.matches('button, summary, [role=button]')) focused.blur()
    }
    addEventListener('keydown', onKey)
    addEventListener('click', onClick)
    return () => {
      removeEventListener('keydown', onKey)
      removeEventListener('click', onClick)
    }
  }, [player])
}

const actions: Readonly<Record<string, (player: PlayerProps['player']) => void>> = {
  ' ': (player) => (player.isPlaying ? player.pause() : player.play()),
  ArrowRight: (player) => player.step(),
  ArrowLeft: (player) => player.stepBack(),
}
