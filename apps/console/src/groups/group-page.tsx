/** One consumer group: the progress of each partition, its consumers, and its parked events. */
import type { GroupStatus, PartitionStatus } from '@synod/client'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { formatCount } from '../parts/count.ts'
import { useAnswer } from '../parts/use-answer.ts'
import { VirtualRows } from '../parts/virtual-rows.tsx'
import { linkToEvents } from '../events/event-criteria.ts'
import { client } from '../store.ts'
import { ParkedEvents } from './parked-events.tsx'

const refreshMilliseconds = 1_000
const rowHeight = 26

export function GroupPage({ group }: { readonly group: string }): JSX.Element {
  const { answer: status, problem, refresh } = useAnswer(() => client.groups.get(group), refreshMilliseconds)
  return (
    <div class="page group">
      <div class="stream-head">
        <h1>{group}</h1>
        {status !== undefined && <Summary status={status} />}
      </div>
      {problem !== undefined && <p class="problem">{problem}</p>}
      {status?.why !== undefined && <p class="problem">{status.why}</p>}
      {status !== undefined && (
        <>
          <ParkedEvents group={group} parked={status.parked} onReplayed={refresh} />
          <Partitions status={status} />
        </>
      )}
    </div>
  )
}

function Summary({ status: { lag, parked, consumers, definition } }: { readonly status: GroupStatus }): JSX.Element {
  const { partitionBy, attemptsMax, ackDeadlineMs } = definition
  const key = partitionBy === 'stream' ? 'stream' : `tag ${partitionBy.tagPrefix}…`
  return (
    <>
      <span>
        <b>{formatCount(lag)}</b> positions behind
      </span>
      <span class={parked > 0 ? 'bad' : ''}>
        <b>{formatCount(parked)}</b> parked
      </span>
      <span>
        {consumers.length === 0
          ? 'no consumer'
          : consumers.map(({ consumer, node, partitions }) => `${consumer} at ${node} (${partitions})`).join(', ')}
      </span>
      <span class="dim">
        ordered by {key} · {attemptsMax} attempts of {formatCount(ackDeadlineMs)} ms
      </span>
    </>
  )
}

function Partitions({ status }: { readonly status: GroupStatus }): JSX.Element {
  const [isAll, setIsAll] = useState(false)
  const end = status.settled + status.lag
  // `inFlight` is unknown if the partition's consumer is on another node. In that case, the partition counts as behind
  // if `settled` has not reached the end.
  const behind = status.partitions.filter(
    ({ oldest, why, inFlight, parked, settled }) =>
      oldest !== undefined || why !== undefined || parked > 0 || (inFlight === undefined ? settled < end : inFlight > 0),
  )
  const shown = isAll ? status.partitions : behind
  return (
    <section class="partitions">
      <h2>
        Partitions{' '}
        <label class="dim">
          <input type="checkbox" checked={isAll} onChange={({ currentTarget }) => setIsAll(currentTarget.checked)} /> also show the{' '}
          {status.partitions.length - behind.length} with nothing to do
        </label>
      </h2>
      <div class="row row-head row-partition" aria-hidden="true">
        <span class="number">no.</span>
        <span class="number">behind</span>
        <span class="number">oldest event</span>
        <span class="number">in flight</span>
        <span class="number">parked</span>
        <span>consumer</span>
        <span>why it is stuck</span>
      </div>
      <VirtualRows
        count={shown.length}
        rowHeight={rowHeight}
        label="Partitions"
        renderRow={(index) => {
          const partition = shown[index]
          return partition && <PartitionRow partition={partition} end={end} />
        }}
      />
    </section>
  )
}

function PartitionRow({ partition, end }: { readonly partition: PartitionStatus; readonly end: bigint }): JSX.Element {
  const { partition: number, settled, oldest, inFlight, parked, consumer, why } = partition
  const behind = end > settled ? end - settled : 0n
  return (
    <div role="row" class="row row-partition">
      <span role="gridcell" class="number">
        {number}
      </span>
      <span role="gridcell" class="number">
        {formatCount(behind)}
      </span>
      <span role="gridcell" class="number">
        {oldest === undefined ? (
          '–'
        ) : (
          <a href={linkToEvents({ before: oldest.position }, { event: oldest.position })} title={`${oldest.attempts} attempts`}>
            {formatCount(oldest.position)}
          </a>
        )}
      </span>
      <span role="gridcell" class="number">
        {inFlight ?? <span title="Only the consumer's node knows this number.">?</span>}
      </span>
      <span role="gridcell" class={`number ${parked > 0 ? 'bad' : ''}`}>
        {parked}
      </span>
      <span role="gridcell">{consumer ?? <span class="dim">none</span>}</span>
      <span role="gridcell" class="why" title={why}>
        {why}
      </span>
    </div>
  )
}
