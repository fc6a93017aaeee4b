/** All consumer groups, and how far behind they are. */
import type { GroupSummary } from '@synod/client'
import type { JSX } from 'preact'
import { formatCount } from '../parts/count.ts'
import { useAnswer } from '../parts/use-answer.ts'
import { linkTo } from '../route.ts'
import { client } from '../store.ts'

const refreshMilliseconds = 1_000

export function GroupsPage(): JSX.Element {
  const { answer: groups, problem } = useAnswer(() => client.groups.list(), refreshMilliseconds)
  return (
    <div class="page groups">
      {problem !== undefined && <p class="problem">{problem}</p>}
      {groups === undefined && problem === undefined && <p class="nothing-here">Asking the nodes…</p>}
      {groups?.length === 0 && (
        <div class="nothing-here">
          <p>There are no consumer groups to show.</p>
          <p class="dim">
            Create one with <code>client.groups.put</code>, <code>synod groups create</code> or <code>PUT /groups/name</code>.
          </p>
        </div>
      )}
      {groups !== undefined && groups.length > 0 && (
        <div class="table">
          <table>
            <thead>
              <tr>
                <th>group</th>
                <th class="number">behind</th>
                <th class="number">parked</th>
                <th class="number">consumers</th>
                <th>blocked by</th>
              </tr>
            </thead>
            <tbody>
              {groups.map((group) => (
                <GroupRow key={group.group} group={group} />
              ))}
            </tbody>
          </table>
        </div>
      )}
    </div>
  )
}

function GroupRow({ group: { group, lag, parked, consumers, why } }: { readonly group: GroupSummary }): JSX.Element {
  return (
    <tr>
      <th scope="row">
        <a href={linkTo(['groups', group])}>{group}</a>
      </th>
      <td class="number">{formatCount(lag)}</td>
      <td class={`number ${parked > 0 ? 'bad' : ''}`}>{formatCount(parked)}</td>
      <td class="number">{consumers.length}</td>
      <td class="why">{why ?? <span class="dim">nothing</span>}</td>
    </tr>
  )
}
