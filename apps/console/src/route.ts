/**
 * The fragment of the page's address, such as `#/streams/order-1?event=7`, determines which view is shown. So every
 * view has a link that can be shared, and the nodes serve the same file for all views.
 */
import { useEffect, useMemo, useState } from 'preact/hooks'

export interface Route {
  readonly path: readonly string[]
  readonly parameters: URLSearchParams
}

/** The query parameters of a link. A list becomes a repeated parameter. Undefined and empty values are left out. */
export type Parameters = Readonly<Record<string, string | bigint | readonly string[] | undefined>>

export function parseRoute(fragment: string): Route {
  const [path = '', query] = fragment.replace(/^#?\/?/, '').split(/\?(.*)/s)
  return {
    path: path
      .split('/')
      .filter((part) => part !== '')
      .map(decode),
    parameters: new URLSearchParams(query),
  }
}

export function linkTo(path: readonly string[], parameters: Parameters = {}): string {
  const query = new URLSearchParams()
  for (const [name, value] of Object.entries(parameters))
    for (const one of typeof value === 'object' ? value : [value]) if (one !== undefined && one !== '') query.append(name, String(one))
  return `#/${path.map(encodeURIComponent).join('/')}${query.size === 0 ? '' : `?${query}`}`
}

export function go(link: string): void {
  location.hash = link
  announceRoute()
}

/** Changes the address without a new entry in the browser's history. */
export function replaceRoute(link: string): void {
  if (location.hash !== link) location.replace(link)
  announceRoute()
}

/**
 * Tells the views about the new address at once. The user may type more characters before the browser fires its own
 * `hashchange` event. A field that shows a part of the address would then lose those characters.
 */
function announceRoute(): void {
  dispatchEvent(new HashChangeEvent('hashchange'))
}

/** Returns the `Route` that the page's URL names. The result stays the same object until the URL changes. */
export function useRoute(): Route {
  const [fragment, setFragment] = useState(location.hash)
  useEffect(() => {
    const onChange = (): void => setFragment(location.hash)
    addEventListener('hashchange', onChange)
    return () => removeEventListener('hashchange', onChange)
  }, [])
  return useMemo(() => parseRoute(fragment), [fragment])
}

/** Decodes a part of the URL. An invalid part is returned unchanged, because the user may have typed a stray `%`. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}
