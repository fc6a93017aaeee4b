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
 * The type parsers for the connections of a store. A store does not use pg's default parsers, because the whole process
 * shares them. An application may replace them, for example to get `bigint` columns as BigInt. Types that are not
 * listed above, including `bigint`, are returned as text.
 */
export const typeParsers = { getTypeParser: (type: number): Parser => parsers.get(type) ?? String }

/** Reads both formats that the setting `bytea_output` can select (Postgres documentation, "Binary Data Types"). */
function parseBytes(text: string): Buffer {
  if (text.startsWith('\\x')) return Buffer.from(text.slice(2), 'hex')
  const unescaped = text.replaceAll(/\\(\\|[0-7]{3})/g, (_, code: string) =>
    code === '\\' ? code : String.fromCharCode(Number.parseInt(code, 8)),
  )
  return Buffer.from(unescaped, 'latin1')
}
