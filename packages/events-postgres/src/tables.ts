/**
 * The tables that hold the state, with their columns in the order in which flushes and snapshots copy them. If this
 * list changes, the snapshot's format identifier (`form` in copy-pages.ts) must change too.
 */
export const tableColumns = {
  streams: ['number', 'name'],
  runs: ['stream', 'count', 'revision', 'places'],
  slots: ['slot', 'first_position', 'count', 'index'],
  keys: ['sequence', 'principal', 'key', 'digest', 'answer'],
  postings: ['last', 'first', 'count', 'term', 'positions'],
  cells: ['key', 'value'],
}

export type TableName = keyof typeof tableColumns

export const tableNames = Object.keys(tableColumns) as readonly TableName[]

export function copyStatement(schema: string, table: TableName, direction: 'from stdin' | 'to stdout'): string {
  return `copy "${schema}".${table} (${tableColumns[table].join(', ')}) ${direction} (format binary)`
}
