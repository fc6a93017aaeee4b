/** The newest events of all streams, with filters. */
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { formText } from '../parts/form-text.ts'
import { useKeys } from '../parts/use-keys.ts'
import { go, type Route } from '../route.ts'
import { EventList } from './event-list.tsx'
import { formatList, linkToEvents, parseEventCriteria, parseList, type EventCriteria } from './event-criteria.ts'

const filters = [
  { name: 'types', label: 'type', hint: 'any of…' },
  { name: 'tags', label: 'tag', hint: 'all of…' },
  { name: 'prefixes', label: 'stream', hint: 'begins with…' },
  { name: 'categories', label: 'category', hint: 'any of…' },
] as const

export function EventsPage({ route }: { readonly route: Route }): JSX.Element {
  const criteria = parseEventCriteria(route)
  return (
    <EventList criteria={criteria}>
      <EventFilters criteria={criteria} />
    </EventList>
  )
}

function EventFilters({ criteria }: { readonly criteria: EventCriteria }): JSX.Element {
  const form = useRef<HTMLFormElement>(null)
  useKeys({ '/': () => form.current?.querySelector('input')?.focus() })
  const apply = (): void => {
    if (form.current === null) return
    const given = new FormData(form.current)
    const lists = Object.fromEntries(filters.map(({ name }) => [name, parseList(formText(given, name))]))
    go(linkToEvents({ ...criteria, ...lists, text: formText(given, 'text').trim() }))
  }
  const submit = (event: Event): void => {
    event.preventDefault()
    apply()
  }
  return (
    <form class="filters" ref={form} role="search" onSubmit={submit} onChange={apply}>
      {filters.map(({ name, label, hint }) => (
        <label key={name}>
          {label}
          <input name={name} value={formatList(criteria[name])} placeholder={hint} autocomplete="off" spellcheck={false} />
        </label>
      ))}
      <label>
        text
        <input name="text" value={criteria.text} placeholder="contains…" autocomplete="off" spellcheck={false} />
      </label>
      <button type="submit" hidden />
    </form>
  )
}
