/** A list of any length with rows of one height. Only the visible rows are rendered. */
import { elementScroll, observeElementOffset, observeElementRect, Virtualizer } from '@tanstack/virtual-core'
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { useRedraw } from './use-redraw.ts'

export interface VirtualRowsProps {
  readonly count: number
  readonly rowHeight: number
  readonly label: string
  /** The index of the selected row, which is scrolled into view when the selection changes. -1 means none. */
  readonly selected?: number
  readonly renderRow: (index: number) => ComponentChildren
  readonly onScroll?: (top: number) => void
  /** Called when the last rows are in view. */
  readonly onEnd?: () => void
}

const overscan = 8

export function VirtualRows({ count, rowHeight, label, selected = -1, renderRow, onScroll, onEnd }: VirtualRowsProps): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null)
  const redraw = useRedraw()
  const options = {
    count,
    overscan,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    scrollToFn: elementScroll,
    observeElementRect,
    observeElementOffset,
    onChange: redraw,
  }
  const [virtualizer] = useState(() => new Virtualizer<HTMLDivElement, Element>(options))
  virtualizer.setOptions(options)
  useLayoutEffect(() => virtualizer._didMount(), [virtualizer])
  useLayoutEffect(() => virtualizer._willUpdate())
  useLayoutEffect(() => virtualizer.measure(), [virtualizer, rowHeight])
  useLayoutEffect(() => {
    if (selected >= 0) virtualizer.scrollToIndex(selected, { align: 'auto' })
  }, [virtualizer, selected])
  const rows = virtualizer.getVirtualItems()
  const isAtEnd = (rows.at(-1)?.index ?? 0) >= count - 1
  useLayoutEffect(() => {
    if (isAtEnd) onEnd?.()
  }, [isAtEnd, count])
  return (
    <div
      class="rows"
      ref={scroller}
      role="grid"
      aria-label={label}
      aria-rowcount={count}
      tabIndex={0}
      onScroll={() => onScroll?.(scroller.current?.scrollTop ?? 0)}
    >
      <div class="rows-inside" style={{ height: `${virtualizer.getTotalSize()}px` }}>
        {rows.map(({ index, start }) => (
          <div class="row-container" key={index} style={{ transform: `translateY(${start}px)`, height: `${rowHeight}px` }}>
            {renderRow(index)}
          </div>
        ))}
      </div>
    </div>
  )
}
