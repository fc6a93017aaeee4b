/**
 * The part of the answer to `GET /cluster` (docs/http.md) that the console uses. The console cannot import the node's
 * type, so apps/event-store/test/http/answer-types.test.ts checks that the two agree.
 */
export interface ClusterAnswer {
  readonly cluster: string
  /** The node that answered. */
  readonly id: string
  readonly role: string
  readonly leader: string | null
  readonly protocol: string
  readonly mode: string
  readonly transport: string
  readonly epoch: number
  /** Absent if the node has no access control. */
  readonly caller?: Caller | undefined
  readonly nodes: readonly ClusterNode[]
}

/** The user of the console. Each right (`read`, `append`, `groups`) lists the name prefixes that it applies to. */
export interface Caller {
  readonly name: string
  readonly read: readonly string[]
  readonly append: readonly string[]
  readonly groups: readonly string[]
}

export interface ClusterNode {
  readonly id: string
  readonly url: string
  readonly operating: string | null
  readonly pid: number | null
  readonly state: string
  /** The version of Synod. Absent if the node does not answer. */
  readonly version?: string
  readonly why?: string
  readonly appliedSlot: number | null
  readonly position: number | null
  readonly appended: number | null
}

export function isServing({ state }: ClusterNode): boolean {
  return state === 'serving'
}

/** Returns the highest position that any of the nodes has reached. */
export function endOf({ nodes }: ClusterAnswer): number {
  return Math.max(0, ...nodes.map(({ position }) => position ?? 0))
}
