/**
 * A list of events that shows new events as they arrive. The selected event is shown below the list. To stay readable,
 * the list stops moving when the user scrolls down, selects an event, or pauses the list.
 */
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import { formatCount } from '../parts/count.ts'
import { useIsNarrow } from '../parts/use-is-narrow.ts'
import { useKeys } from '../parts/use-keys.ts'
import { useRedraw } from '../parts/use-redraw.ts'
import { VirtualRows } from '../parts/virtual-rows.tsx'
import { linkTo, replaceRoute, useRoute } from '../route.ts'
import { client } from '../store.ts'
import { EventDetail } from './event-detail.tsx'
import { EventFeed } from './event-feed.ts'
import { linkToEvents, parsePosition, type EventCriteria } from './event-criteria.ts'
import { EventRow } from './event-row.tsx'
import { useEventAt } from './use-event-at.ts'

const rowHeight = 26
/** The row height on a narrow screen, where an event's data goes on a second line. */
const narrowRowHeight = 44

export interface EventListProps {
  readonly criteria: EventCriteria
  /** Filters and other controls, which are shown before the list's status indicator. */
  readonly children: ComponentChildren
}

export function EventList({ criteria, children }: EventListProps): JSX.Element {
  const feed = useFeed(criteria)
  const { events } = feed
  const chosen = parsePosition(useRoute().parameters.get('event'))
  const selected = chosen === undefined ? -1 : events.indexOf(chosen)
  const found = useEventAt(chosen, events.at(selected))
  const isInStream = criteria.stream !== undefined
  // The position comes from the URL, so it may belong to an event of another stream.
  const event = isInStream && found?.stream !== criteria.stream ? undefined : found
  const isNarrow = useIsNarrow()
  /** Whether the user has paused the list explicitly, as opposed to just scrolling it. */
  const isPaused = useRef(false)
  useEffect(() => {
    isPaused.current = false
  }, [feed])
  // A link can select an event too.
  useEffect(() => {
    if (event !== undefined) feed.hold()
  }, [feed, event?.position])

  const select = (index: number): void => {
    const next = events.at(index)
    if (next === undefined) return
    feed.hold()
    replaceRoute(linkToEvents(criteria, { event: next.position }))
  }
  const close = (): void => replaceRoute(linkToEvents(criteria))
  const toggle = (): void => {
    isPaused.current = !feed.isStill
    if (!feed.isStill) return feed.hold()
    close()
    feed.resume()
    document.querySelector('.rows')?.scrollTo(0, 0)
  }
  const onScroll = (top: number): void => {
    if (top > rowHeight) feed.hold()
    // A text search does not resume by itself, because it would lose the older matches that the user has waited for.
    else if (top === 0 && chosen === undefined && !isPaused.current && criteria.text === '') feed.resume()
  }
  useKeys({
    ' ': toggle,
    ArrowDown: () => select(selected + 1),
    ArrowUp: () => select(Math.max(0, selected - 1)),
    j: () => select(selected + 1),
    k: () => select(Math.max(0, selected - 1)),
    Escape: close,
  })

  return (
    <div class="page events">
      <div class="toolbar">
        {children}
        {!feed.isTombstoned && <FeedState feed={feed} criteria={criteria} onToggle={toggle} />}
      </div>
      {feed.problem !== undefined && <p class="problem">{feed.problem}</p>}
      <div class={`row row-head ${isInStream ? 'row-stream' : 'row-all'}`} aria-hidden="true">
        <span class="number">{isInStream ? 'revision' : 'position'}</span>
        <span class="time">time</span>
        {!isInStream && <span>stream</span>}
        <span>type</span>
        <span class="data">data</span>
        {isInStream && <span class="metadata">metadata</span>}
      </div>
      {feed.isLoaded && events.length === 0 ? (
        <Nothing criteria={criteria} feed={feed} />
      ) : (
        <VirtualRows
          count={events.length}
          rowHeight={isNarrow ? narrowRowHeight : rowHeight}
          label="Events"
          selected={selected}
          onScroll={onScroll}
          // A text search may have to read all events, so it only continues when the user asks for more.
          onEnd={() => (feed.isStill && criteria.text === '' ? void feed.readOlder() : undefined)}
          renderRow={(index) => {
            const row = events.at(index)
            return row && <EventRow event={row} isInStream={isInStream} isSelected={index === selected} onSelect={() => select(index)} />
          }}
        />
      )}
      {events.length > 0 && <ListEnd criteria={criteria} feed={feed} />}
      {event !== undefined && <EventDetail event={event} onClose={close} />}
    </div>
  )
}

function useFeed(criteria: EventCriteria): EventFeed {
  const redraw = useRedraw()
  const feed = useMemo(() => new EventFeed(criteria, redraw), [linkToEvents(criteria)])
  useEffect(() => {
    feed.start()
    return () => feed.stop()
  }, [feed])
  return feed
}

interface FeedStateProps {
  readonly feed: EventFeed
  readonly criteria: EventCriteria
  readonly onToggle: () => void
}

function FeedState({ feed, criteria, onToggle }: FeedStateProps): JSX.Element {
  const redraw = useRedraw()
  useEffect(() => {
    const timer = setInterval(redraw, 1000)
    return () => clearInterval(timer)
  }, [])
  const { before, ...following } = criteria
  if (before !== undefined) {
    return (
      <a class="button" href={linkToEvents(following)}>
        Follow new events
      </a>
    )
  }
  const skipped = feed.skipped > 0n ? `, ${formatCount(feed.skipped)} skipped` : ''
  // Check the connections too, because `isFollowing` stays true while the client reconnects.
  const isLive = feed.isFollowing && client.status().connections.some(({ state }) => state === 'open')
  const state = isLive ? `live${feed.rate > 0 ? ` · ${formatCount(feed.rate)}/s` : ''}${skipped}` : 'connecting…'
  return (
    <span class="feed">
      <span class={`feed-state ${isLive && !feed.isStill ? 'live' : ''}`} role="status">
        {feed.isReading ? 'reading…' : feed.isStill ? `${formatCount(feed.missed)} new` : state}
      </span>
      <button type="button" class={feed.isStill ? 'primary' : ''} title="Space" onClick={onToggle}>
        {feed.isStill ? 'Resume' : 'Pause'}
      </button>
    </span>
  )
}

/** The end of the list. If there may be more events, it offers the user a way to continue. */
function ListEnd({ criteria, feed }: { readonly criteria: EventCriteria; readonly feed: EventFeed }): JSX.Element | null {
  const { events } = feed
  if (events.isFull) {
    const oldest = criteria.stream === undefined ? events.oldest?.position : events.oldest?.revision
    return (
      <p class="list-end">
        The list is full. <a href={linkToEvents({ ...criteria, before: oldest ?? 0n })}>Continue with older events</a>
      </p>
    )
  }
  if (criteria.text === '' || events.isComplete) return null
  return (
    <p class="list-end">
      {events.searchedDownTo !== undefined && `Searched down to ${formatCount(events.searchedDownTo)}. `}
      <SearchButton feed={feed} />
    </p>
  )
}

function SearchButton({ feed }: { readonly feed: EventFeed }): JSX.Element {
  return (
    <button type="button" disabled={feed.isReading} onClick={() => void feed.readOlder()}>
      {feed.isReading ? 'Searching…' : 'Search older events'}
    </button>
  )
}

function Nothing({ criteria, feed }: { readonly criteria: EventCriteria; readonly feed: EventFeed }): JSX.Element {
  const { stream } = criteria
  const isFiltered = linkToEvents(criteria) !== linkToEvents(stream === undefined ? {} : { stream })
  return (
    <div class="rows nothing-here">
      <p>{isFiltered ? 'No event matches.' : 'There are no events to show.'}</p>
      {!feed.events.isComplete && <SearchButton feed={feed} />}
      {!isFiltered && <a href={linkTo(['append'], { stream })}>Append an event</a>}
    </div>
  )
}
