import { useEffect } from 'preact/hooks'
import type { Played } from './page.tsx'

/** How long each change stays on the screen for visitors who prefer less motion. */
const stillMs = 900
/** The longest time that one frame counts for. So if the browser pauses the page, time continues where it left off. */
const frameMsMax = 100

/**
 * Lets time run while the page plays. For visitors who prefer less motion, time jumps from one change to the next
 * instead.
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
