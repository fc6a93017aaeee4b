/** The path and query parameters of the routes. */
import { consistencies, directions, expectedWords, type EventFilter } from '@synod/event-record'
import { z } from 'zod'
import { expectedWith } from '../json/json-shapes.ts'
import { decoded, integerParameter, listParameter, toNumber, wordParameter } from '../query.ts'

export const streamPath = z.object({ stream: z.string().min(1).describe('The name of the stream, percent-encoded.') })
export const snapshotPath = z.object({
  request: z
    .string()
    .regex(/^([0-9a-f]{2}){1,64}$/, 'must be hex-encoded bytes')
    .describe('The request in hexadecimal digits, as in packages/log/src/snapshot/snapshot-messages.ts.'),
})
export const groupPath = z.object({ group: z.string().min(1).describe('The name of the group, percent-encoded.') })

export const consistencyParameter = wordParameter(...consistencies)
  .default('linearizable')
  .describe('`linearizable` sees every append that was acknowledged before the read. `local` reads what this node has.')

export const atLeastParameter = integerParameter(0).exactOptional().describe('The node answers only when it has applied this position.')

export const fromRevision = integerParameter(0).exactOptional().describe('The revision at which to begin, inclusive.')
export const fromPosition = integerParameter(0)
  .exactOptional()
  .describe('The position at which to begin, inclusive. In a forward read, 0 and 1 both mean the first event.')

export const pageParameters = {
  direction: wordParameter(...directions)
    .default('forward')
    .describe('The order of the events. A backward read without `from` begins at the end.'),
  limit: integerParameter(1, 4096).default(256).describe('The maximum number of events.'),
  consistency: consistencyParameter,
  atLeast: atLeastParameter,
}

export const streamPageQuery = z.object({ from: fromRevision, ...pageParameters })

export const expectedParameter = decoded(
  expectedWith(`${expectedWords.join(', ')} or an integer from 0 to ${Number.MAX_SAFE_INTEGER}`),
  toNumber,
)
  .default('any')
  .describe('The expected state of the stream. A number is its last revision.')

const separated = 'Separate values with commas, and percent-encode each value first.'
export const filterParameters = {
  types: listParameter.exactOptional().describe(`The type of the event is one of these. ${separated}`),
  tags: listParameter.exactOptional().describe(`The event has all these tags. ${separated}`),
  prefix: listParameter.exactOptional().describe(`The name of the stream begins with one of these. ${separated}`),
  category: listParameter.exactOptional().describe(`The part of the stream name before the first \`-\` is one of these. ${separated}`),
}

/** Returns the filter that events must pass, or undefined if no filter parameter is given. */
export function toFilter({ types, tags, prefix, category }: z.infer<z.ZodObject<typeof filterParameters>>): EventFilter | undefined {
  const items = types === undefined && tags === undefined ? undefined : [{ types, tags }]
  if (items === undefined && prefix === undefined && category === undefined) return undefined
  return { items, prefixes: prefix, categories: category }
}
