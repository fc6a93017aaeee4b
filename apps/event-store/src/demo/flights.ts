import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { findPackageJSON } from 'node:module'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { DemoError } from './demo-error.ts'

const flightSchema = z.strictObject({
  /** The local time of departure, for example `2001/01/01 00:47`. */
  date: z.string(),
  /** In minutes. Negative if the flight was early. */
  delay: z.number(),
  /** In miles. */
  distance: z.number(),
  /** Airport codes of three letters. */
  origin: z.string(),
  destination: z.string(),
})

export type Flight = z.infer<typeof flightSchema>

/** The event that is sent for a flight. It must come back unchanged. */
export interface FlightEvent {
  /** Generated once, so that an append that is sent again has the same id. */
  readonly id: string
  readonly type: string
  readonly data: Flight
  readonly tags: string[]
}

/**
 * Returns the first `count` of 20,000 real flights, in the order of departure. They come from a file that the package
 * `vega-datasets` contains but does not export. The package is large, so it is only a development dependency, and
 * installing `synod` does not install it.
 * @throws DemoError if the package is not installed
 */
export function loadFlights(count: number): Flight[] {
  const file = join(datasetsFolder(), 'data', 'flights-20k.json')
  return z
    .array(flightSchema)
    .parse(JSON.parse(readFileSync(file, 'utf8')))
    .slice(0, count)
}

/**
 * Creates one stream for each airport of origin. The index of an event in the stream's list is the revision that it
 * will get.
 */
export function flightStreams(flights: readonly Flight[]): ReadonlyMap<string, readonly FlightEvent[]> {
  const events = flights.map((data) => ({ id: randomUUID(), type: 'FlightDeparted', data, tags: [`destination:${data.destination}`] }))
  return Map.groupBy(events, ({ data }) => `airport-${data.origin}`)
}

function datasetsFolder(): string {
  try {
    return dirname(findPackageJSON('vega-datasets', import.meta.url) as string)
  } catch (cause) {
    throw new DemoError('the flights are in a package that is not installed: run npx -p synod -p vega-datasets synod demo', { cause })
  }
}
