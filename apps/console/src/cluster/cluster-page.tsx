/** Shows the nodes, what they are doing, and how to change the cluster. */
import type { JSX } from 'preact'
import { Chart } from '../parts/chart.tsx'
import { formatCount } from '../parts/count.ts'
import { formatClock } from '../parts/time.ts'
import { endOf, isServing, type ClusterAnswer, type ClusterNode } from './cluster-answer.ts'
import { useCluster, type Change } from './cluster-watch.ts'
import { CommandBuilder } from './command-builder.tsx'

export function ClusterPage(): JSX.Element {
  const { answer, problem, samples, changes } = useCluster()
  if (answer === undefined) return <p class="page nothing-here">Asking the node…</p>
  const times = samples.map(({ time }) => time)
  const ids = answer.nodes.map(({ id }) => id)
  return (
    <div class="page cluster">
      {problem !== undefined && <p class="problem">This view is out of date, because {answer.id} does not answer.</p>}
      <Facts answer={answer} events={samples.at(-1)?.events} />
      <div class="table">
        <table>
          <thead>
            <tr>
              <th>node</th>
              <th>state</th>
              <th class="number">position</th>
              <th class="number">behind</th>
              <th class="number">appends/s</th>
              <th class="number wide">slot</th>
              <th>address</th>
            </tr>
          </thead>
          <tbody>
            {answer.nodes.map((node) => (
              <NodeRow key={node.id} node={node} answer={answer} appends={samples.at(-1)?.appends.get(node.id)} />
            ))}
          </tbody>
        </table>
      </div>
      <div class="charts">
        <Chart
          title="Appends acknowledged"
          unit="per second"
          times={times}
          curves={ids.map((id) => ({ label: id, values: samples.map(({ appends }) => appends.get(id)) }))}
        />
        <Chart
          title="Linearizable read, from this page"
          unit="ms"
          times={times}
          curves={[{ label: 'round trip', values: samples.map(({ readMilliseconds }) => readMilliseconds) }]}
        />
      </div>
      <p>
        <a href="consensus/">See consensus work</a>: the protocols of this cluster in your browser, in slow motion.
      </p>
      <div class="columns">
        <CommandBuilder answer={answer} />
        <Changes changes={changes} />
      </div>
    </div>
  )
}

function Facts({ answer, events }: { readonly answer: ClusterAnswer; readonly events: number | undefined }): JSX.Element {
  const facts = [
    ['leader', answer.leader ?? (answer.role === 'replica' ? 'none needed' : 'none')],
    ['epoch', String(answer.epoch)],
    ['protocol', `${answer.protocol.replace('@synod/consensus-', '')}${answer.mode === '' ? '' : ` (${answer.mode})`}`],
    ['transport', answer.transport.replace('@synod/transport-', '')],
    ['events/s', events === undefined ? '–' : formatCount(Math.round(events))],
    ['version', [...new Set(answer.nodes.flatMap(({ version = [] }) => version))].join(' and ') || '–'],
    ['cluster', answer.cluster],
  ] as const
  return (
    <dl class="facts">
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

interface NodeRowProps {
  readonly node: ClusterNode
  readonly answer: ClusterAnswer
  readonly appends: number | undefined
}

function NodeRow({ node, answer, appends }: NodeRowProps): JSX.Element {
  const end = endOf(answer)
  const show = (count: number | null | undefined): string => (count === null || count === undefined ? '–' : formatCount(count))
  return (
    <>
      <tr>
        <th scope="row">
          {node.id} {node.id === answer.leader && <span class="badge">leads</span>}
          {node.id === answer.id && <span class="dim"> this page</span>}
        </th>
        <td>
          <span class={`state ${isServing(node) ? 'good' : 'bad'}`}>{node.state}</span>
        </td>
        <td class="number">{show(node.position)}</td>
        <td class="number">{show(node.position === null ? null : end - node.position)}</td>
        <td class="number">{show(appends === undefined ? undefined : Math.round(appends))}</td>
        <td class="number wide">{show(node.appliedSlot)}</td>
        <td>
          <a href={node.url}>{node.url}</a>
        </td>
      </tr>
      {node.why !== undefined && (
        <tr class="why">
          <td colSpan={7}>{node.why}</td>
        </tr>
      )}
    </>
  )
}

function Changes({ changes }: { readonly changes: readonly Change[] }): JSX.Element {
  return (
    <section>
      <h2>What changed while this page was open</h2>
      {changes.length === 0 ? (
        <p class="dim">Nothing yet. New leaders, epochs and states of nodes appear here.</p>
      ) : (
        <ol class="changes">
          {changes.map(({ time, text }) => (
            <li key={`${time.getTime()} ${text}`}>
              <time class="dim">{formatClock(time)}</time> {text}
            </li>
          ))}
        </ol>
      )}
    </section>
  )
}
