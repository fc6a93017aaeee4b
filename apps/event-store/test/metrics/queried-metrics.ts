/**
 * Lists the metrics that are queried by the alert rules and the dashboard in `deploy`, with the labels that the queries
 * expect.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'

interface Rules {
  readonly groups: readonly { readonly rules: readonly { readonly expr: string; readonly annotations: { readonly summary: string } }[] }[]
}

interface Dashboard {
  readonly panels: readonly { readonly targets: readonly { readonly expr: string; readonly legendFormat: string }[] }[]
}

export interface QueriedMetric {
  /** The name of the metric family, without the histogram suffixes `_bucket`, `_count` and `_sum`. */
  readonly name: string
  readonly labels: readonly string[]
}

/** Labels that metrics do not declare: Prometheus adds them when it scrapes a node, and every histogram has `le`. */
const added = new Set(['job', 'instance', 'le'])

export function queriedMetrics(): readonly QueriedMetric[] {
  const deploy = join(import.meta.dirname, '../../../../deploy')
  const { groups } = parse(readFileSync(join(deploy, 'prometheus/synod.rules.yaml'), 'utf8')) as Rules
  const { panels } = JSON.parse(readFileSync(join(deploy, 'grafana/synod.json'), 'utf8')) as Dashboard
  return [
    ...groups.flatMap(({ rules }) => rules.flatMap(({ expr, annotations }) => queriedBy(expr, annotations.summary))),
    ...panels.flatMap(({ targets }) => targets.flatMap(({ expr, legendFormat }) => queriedBy(expr, legendFormat))),
  ]
}

/**
 * Returns the metrics and labels that a query uses. `text` is the alert summary or legend that is shown with the
 * result. It may refer to labels, as in `{{ $labels.peer }}` or `{{peer}}`.
 */
function queriedBy(expression: string, text: string): QueriedMetric[] {
  const shown = [...text.matchAll(/\{\{ ?(?:\$labels\.)?(\w+) ?\}\}/g)].map(([, label = '']) => label)
  const grouped = [...expression.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, labels = '']) => labels.split(/, */))
  return [...expression.matchAll(/\b((?:synod|process|nodejs)_\w+)(?:\{([^}]*)\})?/g)].map(([, name = '', selector = '']) => {
    const selected = [...selector.matchAll(/(\w+) *(?:=~|!~|!=|=)/g)].map(([, label = '']) => label)
    const labels = new Set([...selected, ...grouped, ...shown].filter((label) => !added.has(label)))
    return { name: name.replace(/_(bucket|count|sum)$/, ''), labels: [...labels] }
  })
}
