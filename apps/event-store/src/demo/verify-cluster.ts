import type { EventJson } from '../node/http/json/event-shapes.ts'
import type { ClusterView } from './cluster-view.ts'
import { compareHistories, compareWithInput, type History, type Input } from './compare-histories.ts'
import { DemoError } from './demo-error.ts'
import { until } from './until.ts'

const samePositionMillisecondsMax = 60_000

/**
 * Resolves when every node has reached `position`.
 * @throws DemoError after a minute, or as soon as a node reports a later position
 */
export async function untilSamePosition(view: ClusterView, position: number, signal: AbortSignal): Promise<void> {
  let positions: readonly (number | undefined)[] = []
  const problem = (): string =>
    `the nodes are at positions ${positions.map((at) => at ?? 'unknown').join(', ')}, but should all be at ${position}`
  await until(
    async () => {
      positions = await Promise.all(view.urls.map((url) => view.position(url)))
      if (positions.some((at) => at !== undefined && at > position)) throw new DemoError(problem())
      return positions.every((at) => at === position) || undefined
    },
    problem,
    samePositionMillisecondsMax,
    signal,
  )
}

export interface Evidence {
  readonly view: ClusterView
  readonly input: Input
  readonly subscriber: { readonly events: readonly EventJson[]; readonly problems: readonly string[] }
}

/**
 * Compares the events in every node's own store, and those that the subscriber received, with what was sent. Returns
 * the differences, or an empty list if there are none.
 */
export async function verifyCluster({ view, input, subscriber }: Evidence): Promise<string[]> {
  const seen: History = { name: 'the subscriber', events: subscriber.events }
  const differences = [...subscriber.problems, ...compareWithInput(input, seen)]
  let first: History | undefined
  for (const [index, url] of view.urls.entries()) {
    const history = { name: `n${index + 1}`, events: await view.readAll(url) }
    differences.push(...compareWithInput(input, history), ...compareHistories(first ?? seen, history))
    first ??= history
  }
  return differences
}
