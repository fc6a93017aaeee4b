import { describe } from 'vitest'
import { appendingConformance } from './appending.ts'
import { causingConformance } from './causing.ts'
import { clientTest } from './client-test.ts'
import { consumingConformance } from './consuming.ts'
import { decidingConformance } from './deciding.ts'
import { forgettingConformance } from './forgetting.ts'
import { managingStreamsConformance } from './managing-streams.ts'
import { readingConformance } from './reading.ts'
import { subscribingConformance } from './subscribing.ts'
import { upcastingConformance } from './upcasting.ts'

export { all, takeEvents } from './client-test.ts'

/**
 * Tests a client against a working store, which can be a cluster or a node in memory. `urls` returns the addresses of
 * the store's nodes. It is called when the tests run.
 */
export function clientConformance(urls: () => readonly string[]): void {
  describe('a client', () => {
    const test = clientTest(urls)
    appendingConformance(test)
    readingConformance(test)
    decidingConformance(test)
    subscribingConformance(test)
    managingStreamsConformance(test)
    forgettingConformance(test)
    consumingConformance(test)
    upcastingConformance(test)
    causingConformance(test)
  })
}
