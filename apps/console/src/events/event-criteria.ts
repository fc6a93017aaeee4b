/** The filters for a list of events, and how they are written in the page's URL. */
import type { EventFilter } from '@synod/client'
import { linkTo, type Parameters, type Route } from '../route.ts'

export interface EventCriteria {
  /** Shows only the events of this stream. It can be combined only with `text` and `before`. */
  readonly stream?: string
  readonly types: readonly string[]
  readonly tags: readonly string[]
  readonly prefixes: readonly string[]
  readonly categories: readonly string[]
  /**
   * Shows only events whose data or metadata contains this text. The page does the search itself, because nodes have no
   * text index.
   */
  readonly text: string
  /**
   * The newest event to show, given as a revision if `stream` is set, and otherwise as a position. If this is absent,
   * the list shows new events as they arrive.
   */
  readonly before?: bigint
}

export function parseEventCriteria({ path, parameters }: Route): EventCriteria {
  const before = parsePosition(parameters.get('before'))
  return {
    ...(path[0] === 'streams' && path[1] !== undefined && { stream: path[1] }),
    types: parameters.getAll('type'),
    tags: parameters.getAll('tag'),
    prefixes: parameters.getAll('prefix'),
    categories: parameters.getAll('category'),
    text: parameters.get('text') ?? '',
    ...(before !== undefined && { before }),
  }
}

/** Parses a position or a revision. Returns undefined if the text is neither. */
export function parsePosition(text: string | null): bigint | undefined {
  return text !== null && /^\d{1,15}$/.test(text) ? BigInt(text) : undefined
}

export function linkToEvents(criteria: Partial<EventCriteria>, more: Parameters = {}): string {
  const { stream, types, tags, prefixes, categories, text, before } = criteria
  const parameters = { type: types, tag: tags, prefix: prefixes, category: categories, text, before, ...more }
  return linkTo(stream === undefined ? ['events'] : ['streams', stream], parameters)
}

export function toFilter({ types, tags, prefixes, categories }: EventCriteria): EventFilter {
  return { ...(types.length + tags.length > 0 && { items: [{ types, tags }] }), prefixes, categories }
}

/**
 * Splits what the user typed at the commas. A value that contains a comma has to be in double quotes. Between those
 * quotes, a double quote is written twice, as in CSV.
 */
export function parseList(text: string): readonly string[] {
  const found = [...text.matchAll(/\s*"((?:[^"]|"")*)"\s*(?=,|$)|[^,]+/g)]
  const values = found.map(([whole, quoted]) => quoted?.replaceAll('""', '"') ?? whole.trim())
  return [...new Set(values.filter((value) => value !== ''))]
}

export function formatList(values: readonly string[]): string {
  return values.map((value) => (/^[\s"]|,|\s$/.test(value) ? `"${value.replaceAll('"', '""')}"` : value)).join(', ')
}
