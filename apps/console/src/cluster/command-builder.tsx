/**
 * Shows the command that changes the protocol or the members. The page cannot make the change itself: only the
 * operating port of a node accepts changes, and a web page must not reach that port
 * (docs/decisions/0060-the-console-changes-no-cluster.md).
 */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { CopyButton } from '../parts/copy-button.tsx'
import { isServing, type ClusterAnswer } from './cluster-answer.ts'

interface Task {
  readonly label: string
  readonly command: string
}

export function CommandBuilder({ answer }: { readonly answer: ClusterAnswer }): JSX.Element {
  const tasks = tasksFor(answer)
  // The choice is kept as a label, because the tasks move in the list when the members change.
  const [chosen, setChosen] = useState<string>()
  const task = tasks.find(({ label }) => label === chosen) ?? tasks[0]
  const command = `synod ${task?.command} --nodes ${nodeFor(answer)}`
  return (
    <section>
      <h2>Change the cluster</h2>
      <label>
        I want to{' '}
        <select value={task?.label} onChange={({ currentTarget }) => setChosen(currentTarget.value)}>
          {tasks.map(({ label }) => (
            <option key={label} value={label}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <p class="command">
        <code>{command}</code>
        <CopyButton text={command} label="copy" />
      </p>
      <p class="dim">Run it on the machine of a node. Clients can continue to append, and this page will show the new epoch.</p>
    </section>
  )
}

function tasksFor({ nodes, protocol, mode }: ClusterAnswer): readonly Task[] {
  const protocols = [
    { label: 'Multi-Paxos', name: '@synod/consensus-paxos', mode: 'multi', options: ` --options '{"mode": "multi"}'` },
    { label: 'Raft', name: '@synod/consensus-raft', options: '' },
    { label: 'Fast Paxos', name: '@synod/consensus-fast-paxos', options: '' },
    { label: 'Paxos without a leader', name: '@synod/consensus-paxos', mode: 'basic', options: ` --options '{"mode": "basic"}'` },
  ]
  return [
    ...protocols
      .filter((other) => other.name !== protocol || (other.mode !== undefined && other.mode !== mode))
      .map(({ label, name, options }) => ({ label: `switch to ${label}`, command: `switch --consensus ${name}${options}` })),
    { label: 'add a node', command: 'members add <id> --address <host:port> --url <url>' },
    ...nodes.map(({ id }) => ({ label: `replace ${id}, which lost its store`, command: `members replace ${id}` })),
    ...nodes.map(({ id }) => ({ label: `remove ${id}`, command: `members remove ${id}` })),
  ]
}

/** Returns the address of the leader or, if there is none, of another node that is serving. */
function nodeFor({ nodes, leader }: ClusterAnswer): string {
  return (nodes.find(({ id }) => id === leader) ?? nodes.find(isServing) ?? nodes[0])?.url ?? ''
}
