/** The events that a group has set aside, with the reason, and buttons that deliver them again. */
import type { ParkedEvent } from '@synod/client'
import { messageOf } from '@synod/codec'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { linkToEvents } from '../events/event-criteria.ts'
import { charactersMax, sizeOf } from '../events/event-window.ts'
import { formatCount } from '../parts/count.ts'
import { previewOf } from '../parts/payload.tsx'
import { useAnswer } from '../parts/use-answer.ts'
import { client } from '../store.ts'

const refreshMilliseconds = 2_000
/** The maximum number of parked events that are shown at the same time. */
const shownMax = 100

export interface ParkedEventsProps {
  readonly group: string
  /** The number of parked events. */
  readonly parked: number
  readonly onReplayed: () => Promise<void>
}

export function ParkedEvents({ group, parked, onReplayed }: ParkedEventsProps): JSX.Element | null {
  const listed = useAnswer(() => readParked(group), refreshMilliseconds)
  const { events = [], isFull = false } = listed.answer ?? {}
  const [outcome, setOutcome] = useState<string>()
  const [isReplaying, setIsReplaying] = useState(false)
  const replay = async (positions?: readonly bigint[]): Promise<void> => {
    setIsReplaying(true)
    setOutcome(await replayIn(group, positions))
    await Promise.all([listed.refresh(), onReplayed()])
    setIsReplaying(false)
  }
  if (parked === 0 && outcome === undefined) return null
  return (
    <section class="parked">
      <h2>
        Parked events{' '}
        {parked > 0 && (
          <button type="button" class="primary" disabled={isReplaying} onClick={() => void replay()}>
            Replay all {formatCount(parked)}
          </button>
        )}
        {outcome !== undefined && (
          <span class="dim" role="status">
            {outcome}
          </span>
        )}
      </h2>
      {listed.problem !== undefined && <p class="problem">{listed.problem}</p>}
      <ul>
        {events.map((one) => (
          <ParkedRow
            key={String(one.event.position)}
            parked={one}
            isDisabled={isReplaying}
            onReplay={() => void replay([one.event.position])}
          />
        ))}
      </ul>
      {isFull && parked > events.length && <p class="dim">These are the first {events.length}.</p>}
    </section>
  )
}

interface ParkedRowProps {
  readonly parked: ParkedEvent
  readonly isDisabled: boolean
  readonly onReplay: () => void
}

function ParkedRow({ parked: { event, attempts, reason }, isDisabled, onReplay }: ParkedRowProps): JSX.Element {
  const { stream, position, type, data, contentType } = event
  return (
    <li>
      <button type="button" disabled={isDisabled} title="Deliver this event again" onClick={onReplay}>
        Replay
      </button>
      <a href={linkToEvents({ stream }, { event: position })}>{stream}</a>
      <span class="type">{type}</span>
      <span class="reason" title={`${reason}, after ${attempts} attempts`}>
        {reason === 'follows' ? 'follows a parked event with the same key' : reason}
      </span>
      <code>{previewOf(data, contentType)}</code>
    </li>
  )
}

/** Reads the first parked events, until their number or their total size reaches the limit. */
async function readParked(group: string): Promise<{ readonly events: readonly ParkedEvent[]; readonly isFull: boolean }> {
  const events: ParkedEvent[] = []
  let characters = 0
  for await (const parked of client.groups.parked(group, { limit: shownMax })) {
    events.push(parked)
    characters += sizeOf(parked.event)
    if (characters >= charactersMax) return { events, isFull: true }
  }
  return { events, isFull: events.length === shownMax }
}

async function replayIn(group: string, positions: readonly bigint[] | undefined): Promise<string> {
  try {
    const { replayed } = await client.groups.replay(group, positions === undefined ? {} : { positions })
    return `${replayed === 1 ? 'One event is' : `${formatCount(replayed)} events are`} being delivered again`
  } catch (error) {
    return messageOf(error)
  }
}
