import { useEffect } from 'preact/hooks'
import type { PlayerProps } from './page.tsx'

/** How long each change stays on the screen at normal speed, for visitors who prefer reduced motion. */
const stillMs = 900
/**
 * The maximum elapsed time that is counted for a single frame. With this cap, the scene continues where it left off
 * after the browser has suspended the page.
 */
const frameMsMax = 100

/**
 * Advances the scene's time on each animation frame while it is playing. For visitors who prefer reduced motion, time
 * jumps from one change to the next instead.
 */
export function useFrames({ player, act }: PlayerProps): void {
  useEffect(() => {
    const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
    let [frame, last, stillSince] = [0, performance.now(), 0]
    const onFrame = (now: number): void => {
      frame = requestAnimationFrame(onFrame)
      const passedMs = Math.min(now - last, frameMsMax)
      last = now
      if (!player.isPlaying) return
      if (!reducedMotion.matches) act(() => player.frame(passedMs))
      else if (now - stillSince >= stillMs / player.speed) {
        stillSince = now
        act(() => player.jump())
      }
    }
    frame = requestAnimationFrame(onFrame)
    return () => cancelAnimationFrame(frame)
  }, [player])
}
