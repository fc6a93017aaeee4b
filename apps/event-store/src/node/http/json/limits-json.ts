/** The limits on events, requests and names, which apply to every node (docs/limits.md). */
import { clusterLimitsMax, eventLimits, type ClusterLimits } from '@synod/events'
import { z } from 'zod'
import { optionalFields } from './json-shapes.ts'

const limits = Object.fromEntries(
  Object.entries(clusterLimitsMax).map(([name, max]) => {
    const allowed = `must be an integer from 1 to ${max}`
    // Do not use the schema's `default`, because tools would send it in a PATCH, and so reset the other limits.
    const description = `Default: ${eventLimits[name as keyof ClusterLimits]}.`
    return [name, z.int(allowed).min(1, allowed).max(max, allowed).meta({ description })]
  }),
) as Record<keyof ClusterLimits, z.ZodInt>

export const limitsShape = z.object(limits).meta({ id: 'Limits', description: 'See docs/limits.md.' })
export const limitsToSetShape = z.strictObject(optionalFields(limits)).meta({ id: 'LimitsToSet' })
