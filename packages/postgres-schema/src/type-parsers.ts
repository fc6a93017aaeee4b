import pg from 'pg'

type Parser = (text: string) => unknown

const { BOOL, BYTEA, INT2, INT4 } = pg.types.builtins
const parsers = new Map<number, Parser>([
  [BOOL, (text) => text === 't'],
  [BYTEA, parseBytes],
  [INT2, Number],
  [INT4, Number],
])

/**
 * The type parsers for the connections of a store. pg's default parsers are shared by the whole process, and an
 * application may replace them, for example to get `bigint` columns as BigInt. Types that are not listed above,
 * including `bigint`, are returned as text.
 */
export const typeParsers = { getTypeParser: (type: number): Parser => parsers.get(type) ?? String }

function parseBytes(text: string): unknown {
  if (text.startsWith('\\x')) return Buffer.from(text.slice(2), 'hex')
  // The server is configured with `bytea_output = escape`, which is rare.
  return (pg.types.getTypeParser(BYTEA) as Parser)(text)
}
