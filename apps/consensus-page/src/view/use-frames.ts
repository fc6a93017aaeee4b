import { useEffect } from 'preact/hooks'
import type { Played } from './page.tsx'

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
export function useFrames({ player, refresh }: Played): void {
  useEffect(() => {
    const stills = matchMedia('(prefers-reduced-motion: reduce)')
    let [frame, last, stillSince] = [0, performance.now(), 0]
    const onFrame = (now: number): void => {
      frame = requestAnimationFrame(onFrame)
      const passedMs = Math.min(now - last, frameMsMax)
      last = now
      if (!player.isPlaying) return
      if (!stills.matches) player.frame(passedMs)
      else if (now - stillSince < stillMs / player.speed) return
      else {
        stillSince = now
        player.jump()
      }
      refresh()
    }
    frame = requestAnimationFrame(onFrame)
    return () => cancelAnimationFrame(frame)
  }, [player])
}
