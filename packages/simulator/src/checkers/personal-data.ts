/**
 * Checks personal data against the log: every node must show the data of each event until the event's subject is
 * forgotten. After that, the data must be gone from all nodes, and the keys must be gone from their disks.
 */
import type { Bytes } from '@synod/codec'
import type { StoredRecord } from '@synod/event-record'
import { KeyTree, leafOf } from '@synod/events'
import { personalDataOf } from '../workload/sim-event.ts'
import type { LogModel } from './log-model.ts'
import type { EventSubject, SubjectModel } from './subject-model.ts'
import type { Violation } from './violation.ts'

/**
 * Checks that the node agrees with the model on whether each event's personal data is shown or forgotten. `events` must
 * have been read from the node when it had applied the same slots as the model.
 */
export function checkPersonalData(node: string, events: readonly StoredRecord[], model: LogModel): Violation[] {
  return events.flatMap((event): Violation | readonly [] => {
    const { subject } = model.events[event.position - 1] ?? {}
    if (subject === undefined) return []
    const [shown, should] = [personalDataOf(event), model.subjects.isCurrent(subject) ? 'shown' : 'forgotten']
    if (shown === should) return []
    const message = `the data of ${subject.subject} at position ${event.position} is ${shown} at ${node}, and should be ${should}`
    return { kind: 'personal data', message }
  })
}

/**
 * Looks for a key that should have been destroyed, but is still in a node's files. Returns that key's subject and
 * key version.
 */
export function findForgottenKey(files: ReadonlyMap<string, Bytes>, { tree: used, forgotten }: SubjectModel): EventSubject | undefined {
  // A node that lacks part 0 of the key tree (the trunk) does not have the tree at all.
  if (!files.has(`${used}-0`)) return undefined
  const parts = [...files].map(([name, nodes]) => [...name.split('-'), nodes] as const)
  const tree = new KeyTree(parts.flatMap(([id, part, nodes]) => (id === used ? [[Number(part), nodes as Bytes]] : [])))
  return forgotten.find(({ subject, keyVersion }) => tree.key(leafOf(subject, keyVersion)) !== undefined)
}
