/** One stream: its properties, and its events with data and metadata side by side. */
import type { StreamMetadata } from '@synod/client'
import type { JSX } from 'preact'
import { EventList } from '../events/event-list.tsx'
import { linkToEvents, parseEventCriteria } from '../events/event-criteria.ts'
import { formatCount } from '../parts/count.ts'
import { useAnswer } from '../parts/use-answer.ts'
import { linkTo, type Route } from '../route.ts'
import { client } from '../store.ts'

const refreshMilliseconds = 5_000

export function StreamPage({ route, stream }: { readonly route: Route; readonly stream: string }): JSX.Element {
  const { answer } = useAnswer(() => client.streamMetadata(stream, { consistency: 'local' }), refreshMilliseconds)
  const category = stream.split('-')[0] ?? stream
  return (
    <EventList criteria={parseEventCriteria(route)}>
      <div class="stream-head">
        <h1>{stream}</h1>
        {answer !== undefined && answer.state !== 'open' && answer.state !== 'absent' && <span class="state bad">{answer.state}</span>}
        {describeRetention(answer?.metadata ?? {}).map((rule) => (
          <span class="dim">{rule}</span>
        ))}
        {category !== '' && <a href={linkToEvents({ categories: [category] })}>category {category}</a>}
        <a href={linkTo(['append'], { stream })}>append</a>
      </div>
    </EventList>
  )
}

function describeRetention({ maxCount, maxAgeSeconds, truncateBefore }: StreamMetadata): readonly string[] {
  return [
    ...(maxCount === undefined ? [] : [`keeps ${formatCount(maxCount)} events`]),
    ...(maxAgeSeconds === undefined ? [] : [`keeps events for ${formatCount(maxAgeSeconds)} s`]),
    ...(truncateBefore === undefined ? [] : [`begins at revision ${formatCount(truncateBefore)}`]),
  ]
}
