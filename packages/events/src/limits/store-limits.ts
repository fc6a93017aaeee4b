/** Reads and changes the limits of the cluster. */
import { checkPrincipal, invalid } from '../check-arguments.ts'
import { clusterLimitsMax } from './event-limits.ts'
import { kindWriter } from '../machine/command-kinds.ts'
import { linearize } from '../read/linearize.ts'
import type { ChangeOptions } from '../event-store.ts'
import type { StoreParts } from '../store-parts.ts'
import { writeLimits, type ClusterLimits, type ClusterLimitsControl } from './cluster-limits.ts'

const names = Object.keys(clusterLimitsMax) as (keyof ClusterLimits)[]

export class StoreLimits implements ClusterLimitsControl {
  readonly #parts: StoreParts

  constructor(parts: StoreParts) {
    this.#parts = parts
  }

  async get({ signal }: Pick<ChangeOptions, 'signal'> = {}): Promise<ClusterLimits> {
    this.#parts.proposing.checkOpen()
    await linearize(this.#parts.log, 'linearizable', signal)
    return this.#now()
  }

  async set(limits: Partial<ClusterLimits>, options: ChangeOptions = {}): Promise<ClusterLimits> {
    const { proposing } = this.#parts
    proposing.checkOpen()
    checkPrincipal(options.principal ?? '')
    const problem = problemWith(limits)
    if (problem !== undefined) throw invalid(problem)
    const verdict = await proposing.change(writeLimits(kindWriter('limits'), limits).finish(), options)
    if (verdict.kind !== 'limitsSet') throw new Error(`a change to the limits was answered with ${verdict.kind}`)
    return this.#now()
  }

  #now(): ClusterLimits {
    return Object.fromEntries(names.map((name) => [name, this.#parts.limits[name]])) as ClusterLimits
  }
}

/** Returns a description of what is wrong with the limits, or undefined if they are valid. */
function problemWith(limits: Readonly<Record<string, unknown>>): string | undefined {
  for (const [name, value] of Object.entries(limits)) {
    if (!isClusterLimit(name)) return `${JSON.stringify(name.slice(0, 64))} is not the name of a cluster limit`
    const most = clusterLimitsMax[name]
    if (!Number.isInteger(value) || (value as number) < 1 || (value as number) > most) return `${name} must be an integer from 1 to ${most}`
  }
  return undefined
}

function isClusterLimit(name: string): name is keyof ClusterLimits {
  return Object.hasOwn(clusterLimitsMax, name)
}
