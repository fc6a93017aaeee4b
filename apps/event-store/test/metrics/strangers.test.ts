/** Tests the metric on which the alert `SynodStrangers` is based. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { transportMetrics } from '../../src/node/metrics/transport-metrics.ts'

const rules = readFileSync(new URL('../../../../deploy/prometheus/synod.rules.yaml', import.meta.url), 'utf8')
const alerted = /synod_frames_refused_total\{reason=~"([^"]+)"/.exec(rules)![1]!.split('|')

/** Returns the values of the series that the alert looks at. */
function alertedValues(log: object, transport: object): number[] {
  const metric = transportMetrics.find(({ name }) => name === 'synod_frames_refused_total')!
  const series = metric.read({ counters: { log, transport } } as never) as [{ reason: string }, number][]
  return series.filter(([{ reason }]) => alerted.includes(reason)).map(([, value]) => value)
}

test('the series begin at 0, because Prometheus does not count the first value of a series as an increase', () => {
  expect(alertedValues({}, {})).toEqual(alerted.map(() => 0))
})

test.each([
  [{ dropped_doppelganger: 3 }, {}],
  [{}, { strangersRefused: 3 }],
  [{}, { messagesFromStrangers: 1, messagesMisaddressed: 2 }],
])('the alert covers refusals by the log (%j) and by the transport (%j)', (log, transport) => {
  expect(alertedValues(log, transport)).toContain(3)
})
