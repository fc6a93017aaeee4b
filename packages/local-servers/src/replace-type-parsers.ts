import { types } from 'pg'

const { BOOL, BYTEA, INT4, INT8 } = types.builtins
const replacements = new Map<typeof BOOL, (text: string) => unknown>([
  [BOOL, String],
  [BYTEA, String],
  [INT4, String],
  [INT8, BigInt],
])

/**
 * Replaces the type parsers that pg shares across the whole process, as some applications and libraries do. Use it to
 * test that a store does not depend on them. Returns a function that restores the previous parsers.
 */
export function replaceTypeParsers(): () => void {
  const previous = [...replacements.keys()].map((type) => [type, types.getTypeParser(type) as (text: string) => unknown] as const)
  for (const [type, parser] of replacements) types.setTypeParser(type, parser)
  return () => {
    for (const [type, parser] of previous) types.setTypeParser(type, parser)
  }
}
