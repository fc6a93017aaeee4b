/** A note that tells users which streams or groups their rights are limited to. */
import type { JSX } from 'preact'
import type { Caller } from './cluster/cluster-answer.ts'

const rightOf = {
  events: { right: 'read', action: 'read', what: 'streams' },
  streams: { right: 'read', action: 'read', what: 'streams' },
  groups: { right: 'groups', action: 'use', what: 'consumer groups' },
  append: { right: 'append', action: 'append to', what: 'streams' },
} as const

export function RightsNote({ view, caller }: { readonly view: string; readonly caller: Caller | undefined }): JSX.Element | null {
  if (caller === undefined || !Object.hasOwn(rightOf, view)) return null
  const { right, action, what } = rightOf[view as keyof typeof rightOf]
  const prefixes = caller[right]
  if (prefixes.includes('')) return null
  return (
    <p class="problem" role="note">
      {prefixes.length === 0
        ? `${caller.name} may not ${action} any ${what}: ask an operator for the right “${right}”.`
        : `${caller.name} may only ${action} ${what} that begin with ${prefixes.join(' or ')}.`}
    </p>
  )
}
