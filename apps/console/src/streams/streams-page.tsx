/** Lists all streams, sorted by their last change or by name. */
import type { ListedStream, StreamOrder } from '@synod/client'
import type { JSX } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import { linkToEvents } from '../events/event-criteria.ts'
import { formatCount } from '../parts/count.ts'
import { formatAge, formatTime } from '../parts/time.ts'
import { useKeys } from '../parts/use-keys.ts'
import { VirtualRows } from '../parts/virtual-rows.tsx'
import { linkTo, replaceRoute, type Route } from '../route.ts'
import { StreamListing } from './stream-listing.ts'
import { useRedraw } from '../parts/use-redraw.ts'

const rowHeight = 28
const refreshMilliseconds = 2_000

export function StreamsPage({ route: { parameters } }: { readonly route: Route }): JSX.Element {
  const prefix = parameters.get('prefix') ?? ''
  const chosen = parameters.get('order') ?? undefined
  // With a prefix, sort by name by default, because that is the order of the index. Sorting by last change might force
  // a node to read the whole log just to find a few matching streams.
  const order = toOrder(chosen ?? (prefix === '' ? 'lastChange' : 'name'))
  const listing = useListing(prefix, order)
  const input = useRef<HTMLInputElement>(null)
  useKeys({ '/': () => input.current?.focus() })
  const show = (more: { readonly prefix?: string; readonly order?: string }): void =>
    replaceRoute(linkTo(['streams'], { prefix, order: chosen, ...more }))
  return (
    <div class="page streams">
      <div class="toolbar">
        <form class="filters" role="search" onSubmit={(event) => event.preventDefault()}>
          <label>
            stream
            <input
              ref={input}
              value={prefix}
              placeholder="begins with…"
              autocomplete="off"
              spellcheck={false}
              onInput={({ currentTarget }) => show({ prefix: currentTarget.value })}
            />
          </label>
          <label>
            order
            <select value={order} onChange={({ currentTarget }) => show({ order: currentTarget.value })}>
              <option value="lastChange">last change first</option>
              <option value="name">by name</option>
            </select>
          </label>
        </form>
        <span class="feed-state" role="status">
          {listing.isReading ? 'reading…' : `${formatCount(listing.streams.length)}${listing.isComplete ? '' : '+'}`}
        </span>
      </div>
      {listing.problem !== undefined && <p class="problem">{listing.problem}</p>}
      <div class="row row-head row-listed" aria-hidden="true">
        <span>stream</span>
        <span class="number">revision</span>
        <span class="number">position</span>
        <span>last change</span>
      </div>
      {listing.isComplete && listing.streams.length === 0 ? (
        <div class="rows nothing-here">
          <p>{prefix === '' ? 'There are no streams to show.' : `No stream begins with ${prefix}`}</p>
          <a href="#/append">Append an event</a>
        </div>
      ) : (
        <VirtualRows
          count={listing.streams.length}
          rowHeight={rowHeight}
          label="Streams"
          onEnd={() => void listing.readMore()}
          renderRow={(index) => {
            const stream = listing.streams[index]
            return stream && <StreamRow stream={stream} />
          }}
        />
      )}
    </div>
  )
}

function toOrder(text: string): StreamOrder {
  return text === 'name' ? 'name' : 'lastChange'
}

function StreamRow({ stream: { stream, revision, position, recordedAt } }: { readonly stream: ListedStream }): JSX.Element {
  return (
    <div role="row" class="row row-listed">
      <span role="gridcell">
        <a class="whole-row" href={linkToEvents({ stream })}>
          {stream}
        </a>
      </span>
      <span role="gridcell" class="number">
        {formatCount(revision)}
      </span>
      <span role="gridcell" class="number dim">
        {formatCount(position)}
      </span>
      <span role="gridcell" class="dim" title={formatTime(recordedAt)}>
        {formatAge(recordedAt)}
      </span>
    </div>
  )
}

function useListing(prefix: string, order: StreamOrder): StreamListing {
  const redraw = useRedraw()
  const listing = useMemo(() => new StreamListing({ prefix, order }, redraw), [prefix, order])
  useEffect(() => {
    void listing.readMore()
    const timer = setInterval(() => listing.refresh(), refreshMilliseconds)
    return () => {
      clearInterval(timer)
      listing.stop()
    }
  }, [listing])
  return listing
}
