import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Player } from '../player.ts'
import { scenes, sceneOf } from '../scenes/index.ts'
import { Controls } from './controls.tsx'
import { Logs } from './logs.tsx'
import { Menu } from './menu.tsx'
import { Stage } from './stage.tsx'
import { Story } from './story.tsx'
import { useFrames } from './use-frames.ts'
import { useKeys } from './use-keys.ts'
import { Wire } from './wire.tsx'

/** The props of the components that control the player. */
export interface PlayerProps {
  readonly player: Player
  /** Runs an action that changes the player, and then redraws the page. */
  readonly act: (action: () => void) => void
}

export function Page(): JSX.Element {
  const [player, setPlayer] = useState(playerOfAddress)
  const [, setDrawn] = useState(0)
  useEffect(() => {
    const onAddress = (): void => setPlayer(playerOfAddress())
    addEventListener('hashchange', onAddress)
    return () => removeEventListener('hashchange', onAddress)
  }, [])
  const act = (action: () => void): void => {
    action()
    setDrawn((drawn) => drawn + 1)
  }
  const props = { player, act }
  useFrames(props)
  useKeys(props)
  return (
    <>
      <header>
        <h1>See consensus work</h1>
        <p>
          The nodes below run the very code that <b>Synod</b> runs in production. Here it runs in your browser, in slow motion.
        </p>
      </header>
      <Menu scene={player.scene} />
      <main>
        <Story {...props} />
        <section class="cluster" aria-label="Cluster">
          <Stage {...props} />
          <p class="hint">Click a node to crash it, or a link to cut it.</p>
          <Controls {...props} />
          <Wire player={player} />
        </section>
        <Logs {...props} />
      </main>
    </>
  )
}

/**
 * Opens the scene that the page's address names, for example `#duel`, or `#duel/3` for its third part. If the scene has
 * no script, time starts running immediately.
 */
function playerOfAddress(): Player {
  const [id = '', part = '1'] = location.hash.slice(1).split('/')
  const player = new Player(sceneOf(id) ?? scenes[0]!)
  if (player.scene.parts.length === 1) player.play()
  for (let at = 1; at < Math.min(Number(part), player.scene.parts.length); at++) player.next()
  return player
}
