import type { JSX } from 'preact'
import { bytesToHex } from '@synod/codec'
import type { Proposal } from '@synod/consensus/lab'
import { wordOf } from '../entries.ts'
import type { Player } from '../player.ts'
import { Word } from './story.tsx'

const shownMax = 2

const outcomes: Readonly<Record<Proposal['outcome'], string>> = {
  open: 'is waiting for a decision',
  offered: 'is decided',
  refused: 'was refused, because the node cannot reach a majority',
  abandoned: 'was abandoned. It may still be decided',
  crashed: 'got no answer: the node crashed. It may still be decided',
}

/** Shows the newest proposals, with the answers that a service would have received. */
export function Proposals({ player: { world } }: { readonly player: Player }): JSX.Element {
  return (
    <ul class="proposals" aria-label="Proposals">
      {world.proposals.slice(-shownMax).map(({ node, entry, outcome }) => (
        <li key={bytesToHex(entry)}>
          <Word word={wordOf(entry)} /> at {node} {outcomes[outcome]}.
        </li>
      ))}
    </ul>
  )
}
