/** One event in full, with links to the events that have something in common with it. */
import type { JSX } from 'preact'
import { CopyButton } from '../parts/copy-button.tsx'
import { formatCount } from '../parts/count.ts'
import { Payload } from '../parts/payload.tsx'
import { formatTime } from '../parts/time.ts'
import { linkTo } from '../route.ts'
import type { StoredEvent } from '../store.ts'
import { correlationsOf } from './correlations.ts'
import { formatList, linkToEvents } from './event-criteria.ts'

/** The search for related events begins this many positions after the event, and goes backward. */
const eventsAfter = 2_000n

export function EventDetail({ event, onClose }: { readonly event: StoredEvent; readonly onClose: () => void }): JSX.Element {
  const { stream, revision, position, id, type, tags, recordedAt, data, metadata, contentType, metadataContentType, principal } = event
  return (
    <section class="detail" aria-label="Event">
      <header>
        <h2>{type}</h2>
        <a href={linkToEvents({ stream }, { event: position })}>
          {stream} <span class="dim">@ {formatCount(revision)}</span>
        </a>
        <span class="dim">
          {formatTime(recordedAt)}
          {principal !== undefined && `, by ${principal}`}
        </span>
        <button type="button" class="quiet close" title="Close (Esc)" aria-label="Close" onClick={onClose}>
          ✕
        </button>
      </header>
      <nav class="related" aria-label="Related events">
        <a href={linkToEvents({ types: [type] })}>all {type}</a>
        {tags.map((tag) => (
          <a class="tag" href={linkToEvents({ tags: [tag] })}>
            {tag}
          </a>
        ))}
        {correlationsOf(metadata).map(({ name, value }) => (
          <a href={linkToEvents({ text: value, before: position + eventsAfter })} title={`Events that contain ${value}`}>
            same {name}
          </a>
        ))}
        <a href={linkToEvents({ before: position }, { event: position })}>position {formatCount(position)}</a>
        <a href={linkToCopy(event)}>append another</a>
        <CopyButton text={id} label="copy id" />
      </nav>
      <div class="payloads">
        <div>
          <h3>Data</h3>
          {event.forgotten ? (
            <p class="nothing">The data was deleted, because {event.subject} was forgotten.</p>
          ) : (
            <Payload payload={data} contentType={contentType} />
          )}
        </div>
        <div>
          <h3>Metadata</h3>
          <Payload payload={metadata} contentType={metadataContentType} />
        </div>
      </div>
    </section>
  )
}

/**
 * Returns a link to the append form, prefilled from this event. Personal data is left out, because the link ends up in
 * the browser's history.
 */
function linkToCopy({ stream, type, tags, subject, data }: StoredEvent): string {
  const isDataCopied = subject === undefined && typeof data === 'string' && data.length < 2000
  return linkTo(['append'], {
    stream,
    type,
    tags: formatList(tags.filter((tag) => tag !== subject)),
    subject,
    ...(isDataCopied && { data }),
  })
}
