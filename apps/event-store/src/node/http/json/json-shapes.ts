/**
 * The shapes that several JSON documents of the API have in common. Requests are checked with them, and the OpenAPI
 * document is generated from them (openapi.ts). The error messages say what is allowed.
 */
import { expectedWords, type EventFilter } from '@synod/event-record'
import { z } from 'zod'
import { wellFormed } from '../../../well-formed.ts'

/** Makes all fields optional. Unlike with zod's `partial`, a field that is present cannot be undefined. */
export function optionalFields<F extends Readonly<Record<string, z.ZodType>>>(fields: F) {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, field.exactOptional()])) as {
    [Name in keyof F]: z.ZodExactOptional<F[Name]>
  }
}

/** Zod does not document `abortEarly`, so many-entries.test.ts checks that it still works. */
const stopEarly: z.core.ParseContextInternal<z.core.$ZodIssue> = { async: false, abortEarly: true }

/** A compiled shape checks valid input faster. Each shape is compiled on its first use, to keep a node's start short. */
const compiledShapes = new WeakMap<z.ZodType, z.ZodType>()

/**
 * Like `safeParse`, but each `listOf` stops at its first invalid entry. Only the first error is reported, and creating
 * one for each entry of a long list would take seconds.
 */
export function parseShape<T>(shape: z.ZodType<T>, value: unknown): z.ZodSafeParseResult<T> {
  let compiled = compiledShapes.get(shape) as z.ZodType<T> | undefined
  if (compiled === undefined) compiledShapes.set(shape, (compiled = z.compile(shape)))
  return compiled.safeParse(value, stopEarly)
}

/**
 * The shape of a list in a request. With `parseShape`, validation stops at the first invalid entry. A plain `z.array`
 * would stop only at a wrong type, not at a failed check or an unknown key.
 */
export function listOf<S extends z.ZodType>(entry: S, error: string | z.core.$ZodArrayParams): z.ZodArray<S> {
  const stopping = entry.check((result) => {
    if (result.issues.length > 0) result.aborted = true
  })
  return z.array(stopping, error)
}

export const integerFrom = (min: number) => z.int('must be an integer').min(min, `must be at least ${min}`)

export const revisionShape = integerFrom(0).describe('The place of the event in its stream, counted from 0.')
export const positionShape = integerFrom(0).describe('The place of the event among all events, counted from 1 without gaps.')

/** Text that can be encoded as UTF-8. It may be empty. */
export const wellFormedShape = z.string('must be a string').check(wellFormed)

export const textShape = wellFormedShape.min(1, 'must not be empty')

const textsShape = listOf(textShape, 'must be an array of strings')

const itemShape = z.strictObject({ types: textsShape.exactOptional(), tags: textsShape.exactOptional() }, 'must be {types?, tags?}').meta({
  id: 'QueryItem',
  description: 'An event matches if its type is one of `types` and it has all `tags`. An absent or empty list matches every event.',
})

/** The items of a filter or a condition. */
export const itemsShape = listOf(itemShape, 'must be an array of {types?, tags?}')

export const filterShape = z
  .strictObject(
    { items: itemsShape.exactOptional(), prefixes: textsShape.exactOptional(), categories: textsShape.exactOptional() },
    'must be {items?, prefixes?, categories?}',
  )
  .describe('An event must match all the given parts. Without a filter, all events match.') satisfies z.ZodType<EventFilter>

/** Returns the shape of an expected revision. `allowed` is the error message, which says what values are allowed. */
export const expectedWith = (allowed: string) => z.union([z.enum(expectedWords), z.int(allowed).min(0, allowed)], allowed)
export const expectedShape = expectedWith(`must be ${expectedWords.join(', ')} or a revision: an integer from 0 to 2^53 - 1`)
