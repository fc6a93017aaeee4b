import type { JSX } from 'preact'
import { formatCount } from '../parts/count.ts'
import { previewOf } from '../parts/payload.tsx'
import { formatShortTime } from '../parts/time.ts'
import type { StoredEvent } from '../store.ts'

export interface EventRowProps {
  readonly event: StoredEvent
  /** In the list of a single stream, rows show the revision and metadata instead of the position and stream name. */
  readonly isInStream: boolean
  readonly isSelected: boolean
  readonly onSelect: () => void
}

export function EventRow({ event, isInStream, isSelected, onSelect }: EventRowProps): JSX.Element {
  const { stream, revision, position, type, tags, recordedAt, data, metadata, contentType, metadataContentType } = event
  return (
    <div
      role="row"
      class={`row ${isInStream ? 'row-stream' : 'row-all'} ${isSelected ? 'selected' : ''}`}
      aria-selected={isSelected}
      data-position={String(position)}
      onClick={onSelect}
    >
      <span role="gridcell" class="number">
        {formatCount(isInStream ? revision : position)}
      </span>
      <span role="gridcell" class="dim time">
        {formatShortTime(recordedAt)}
      </span>
      {!isInStream && (
        <span role="gridcell" class="name">
          {stream}
        </span>
      )}
      <span role="gridcell" class="type" style={{ '--hue': hueOf(type) }}>
        {type}
      </span>
      <span role="gridcell" class="data">
        {tags.length > 0 && <span class="row-tags">{tags.join(' ')}</span>}
        {event.forgotten ? <span class="dim">forgotten</span> : previewOf(data, contentType)}
      </span>
      {isInStream && (
        <span role="gridcell" class="dim metadata">
          {previewOf(metadata, metadataContentType)}
        </span>
      )}
    </div>
  )
}

/** Derives a colour from the name of a type, so that an event of a different type stands out in a long list. */
function hueOf(type: string): number {
  let hue = 0
  for (let index = 0; index < type.length; index++) hue = (hue * 31 + type.charCodeAt(index)) % 360
  return hue
}
