/** Checks that docs/metrics.md and the alert rules name exactly the metrics that a node exports. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { openNode } from './one-node.ts'
import { valueOf } from './prometheus-text.ts'
import { queriedMetrics } from './queried-metrics.ts'

const root = join(import.meta.dirname, '../../../..')
const page = readFileSync(join(root, 'docs/metrics.md'), 'utf8')
const rules = readFileSync(join(root, 'deploy/prometheus/synod.rules.yaml'), 'utf8')

/** Returns the name and the type from each table row that describes a metric. */
function documented(): Map<string, string> {
  const rows = [...page.matchAll(/^\| `([a-z0-9_]+)` \| (counter|gauge|histogram|summary) \|/gm)]
  return new Map(rows.map(([, name = '', type = '']) => [name, type]))
}

describe('the documentation of the metrics', async () => {
  await using node = await openNode('metrics page')
  const families = await node.scrape()

  test('lists exactly the exported metrics, with their types', () => {
    expect(documented().size).toBeGreaterThan(70)
    const exported = new Map([...families].map(([name, { type }]) => [name, type]))
    expect(Object.fromEntries(documented())).toEqual(Object.fromEntries(exported))
  })

  test('names every label', () => {
    const missing = [...families].flatMap(([name, { samples }]) => {
      const row = page.split('\n').find((line) => line.startsWith(`| \`${name}\` |`)) ?? ''
      const labels = new Set([...samples.keys()].flatMap((sample) => [...sample.matchAll(/([a-z_]+)="/g)].map(([, label = '']) => label)))
      return name.startsWith('synod_')
        ? [...labels].filter((label) => label !== 'le' && !row.includes(`\`${label}\``)).map((label) => `${name} ${label}`)
        : []
    })
    expect(missing).toEqual([])
  })

  test('metric names have a unit: seconds, bytes or total', () => {
    const wrong = [...families].filter(
      ([name, { type }]) =>
        name.startsWith('synod_') &&
        ((type === 'counter') !== name.endsWith('_total') || /(_ms|_milliseconds|_mib|_percent)(_|$)/.test(name)),
    )
    expect(wrong.map(([name]) => name)).toEqual([])
  })

  test('the rules and the page have the same alerts, which use exported metrics', () => {
    const alerts = [...rules.matchAll(/alert: (\w+)/g)].map(([, name = '']) => name)
    const rows = [...page.matchAll(/^\| `(Synod\w+)` \| (page|ticket) \| ([^|]+)\|/gm)]
    expect(rows.map(([, name = '']) => name).toSorted()).toEqual(alerts.toSorted())
    for (const [, name = '', severity = '', builtOn = ''] of rows) {
      const rule = rules.slice(rules.indexOf(`alert: ${name}`)).split('- alert:')[0] ?? ''
      expect(rule).toContain(`severity: ${severity}`)
      for (const [, metric = ''] of builtOn.matchAll(/`(\w+)`/g)) {
        expect(rule).toContain(metric)
        expect(metric === 'up' || families.has(metric)).toBe(true)
      }
    }
  })

  test.for(['synod_missing_keys', 'synod_split'])('%s is 0 on a healthy node, and has an alert', (name) => {
    expect(families.get(name)?.samples.get(name)).toBe(0)
    expect(queriedMetrics().map((queried) => queried.name)).toContain(name)
  })

  test.for([
    'synod_append_seconds_count{outcome="appended"}',
    'synod_append_seconds_count{outcome="busy"}',
    'synod_append_seconds_count{outcome="unavailable"}',
    'synod_append_seconds_count{outcome="aborted"}',
    'synod_refused_total{code="busy"}',
    'synod_refused_total{code="unavailable"}',
  ])('%s begins at 0, because Prometheus does not count the first value of a series as an increase', (sample) => {
    expect(valueOf(families, sample)).toBe(0)
  })

  test('the rules and the dashboard query only exported metrics and documented labels', () => {
    const queried = queriedMetrics()
    expect(queried.length).toBeGreaterThan(40)
    const missing = queried.flatMap(({ name, labels }) => {
      const row = page.split('\n').find((line) => line.startsWith(`| \`${name}\` |`)) ?? ''
      return [
        ...(families.has(name) ? [] : [name]),
        ...labels.filter((label) => !row.includes(`\`${label}\``)).map((label) => `${name} ${label}`),
      ]
    })
    expect(missing).toEqual([])
  })
})
