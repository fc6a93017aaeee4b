import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { nextWord, wordOf } from '../entries.ts'
import { logOf, type ShownSlot } from '../node-log.ts'
import { propose } from '../scenes/scene.ts'
import type { PlayerProps } from './page.tsx'
import { Proposals } from './proposals.tsx'
import { Word } from './story.tsx'

const slotsMax = 6

/** The log of each node as a row of slots, with the buttons for the node. */
export function Logs({ player, act }: PlayerProps): JSX.Element {
  const { world, protocol } = player
  const [typed, setTyped] = useState('')
  const logs = world.members.map((id) => logOf(world.node(id), protocol))
  const last = Math.max(slotsMax, ...logs.map(({ length }) => length))
  const indexes = Array.from({ length: slotsMax }, (_, at) => last - slotsMax + at + 1)
  const word = typed.trim() === '' ? nextWord(world.proposals) : typed.trim()
  return (
    <section class="logs">
      <div class="head">
        <h2>The log of each node</h2>
        <label>
          Next entry <input maxLength={8} value={typed} placeholder={word} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
        </label>
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">Slot</th>
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
            <td />
          </tr>
        </thead>
        <tbody>
          {world.members.map((id, at) => {
            const node = world.node(id)
            const isDown = node.core === undefined
            return (
              <tr key={id} class={isDown ? 'down' : ''} data-node={id}>
                <th scope="row">
                  {id} <small>{isDown ? 'crashed' : (protocol.promiseIn(node.meta, world.members) ?? '')}</small>
                </th>
                {indexes.map((index) => (
                  <Slot key={index} slot={logs[at]![index - 1]} />
                ))}
                <td class="acts">
                  <button
                    type="button"
                    disabled={isDown}
                    onClick={() => {
                      act(() => player.change((now) => propose(now, id, word)))
                      setTyped('')
                    }}
                  >
                    Propose
                  </button>
                  <button type="button" onClick={() => act(() => player.toggleNode(id))}>
                    {isDown ? 'Restart' : 'Crash'}
                  </button>
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      <Proposals player={player} />
      <details>
        <summary>What do these words mean?</summary>
        <p>
          <b>Promised</b>: the node will accept nothing under a lower ballot or in an older term. <b>Accepted</b>: the node has the entry on
          its disk, but does not know whether it is decided. <b>Decided</b>: the node knows that enough nodes have accepted the entry. It
          can never change again.
        </p>
      </details>
    </section>
  )
}

function Slot({ slot }: { readonly slot: ShownSlot | undefined }): JSX.Element {
  if (slot === undefined || slot.state === 'empty') return <td class="slot" />
  const { state, entry, ballot } = slot
  return (
    <td class={`slot ${state}`}>
      {entry !== undefined && <Word word={wordOf(entry)} />}
      <small>{state === 'decided' ? 'decided' : `${state} ${ballot ?? ''}`}</small>
    </td>
  )
}
