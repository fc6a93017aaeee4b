import { runStatement, withConnection } from './run-statement.ts'

const pageBytes = 8192

/**
 * Overwrites some bytes of a table or index on disk, so that Postgres refuses to read the page. For tests. `which`
 * selects the page: it is either a page number, or a condition that matches a row on that page. There must be no
 * connections to the database.
 */
export function damageTable(connectionString: string, table: string, which: string | number): Promise<void> {
  return overwrite(connectionString, table, which, { source: '/dev/urandom', offset: pageBytes / 2, bytes: 16 })
}

/** Like `damageTable`, but fills the whole page with zeros. Postgres treats such a page of a table as empty. */
export function zeroPage(connectionString: string, table: string, which: string | number): Promise<void> {
  return overwrite(connectionString, table, which, { source: '/dev/zero', offset: 0, bytes: pageBytes })
}

async function overwrite(
  connectionString: string,
  table: string,
  which: string | number,
  { source, offset, bytes }: { readonly source: string; readonly offset: number; readonly bytes: number },
): Promise<void> {
  const [file, page] = await locatePage(connectionString, table, which)
  const database = new URL(connectionString).pathname.slice(1)
  await withConnection(Object.assign(new URL(connectionString), { pathname: '/postgres' }).href, async (client) => {
    // If the server still had the page in memory, it would not notice the damage, and might overwrite it. So replace
    // the database with a copy, whose pages are only on disk.
    await client.query(`create database ${database}_copy template ${database} strategy file_copy`)
    await client.query(`drop database ${database} with (force)`)
    await client.query(`alter database ${database}_copy rename to ${database}`)
    // Let the server overwrite the file, because this process may not be able to reach the data folder by the path that
    // the server uses.
    const seek = (page * pageBytes + offset) / bytes
    const { rows } = await client.query<{ folder: string }>(
      `select 'base/' || oid as folder from pg_database where datname = '${database}'`,
    )
    const command = `dd if=${source} of=${rows[0]?.folder}/${file} bs=${bytes} count=1 seek=${seek} conv=notrunc`
    await client.query(`copy (select where false) to program '${command}'`)
  })
}

async function locatePage(connectionString: string, table: string, which: string | number): Promise<readonly [file: string, page: number]> {
  const page = typeof which === 'number' ? which : `(select (ctid::text::point)[0]::bigint from ${table} where ${which} limit 1)`
  const [row = {}] = await runStatement(connectionString, `select pg_relation_filenode('${table}')::text as file, ${page} as page`)
  if (row.page === null) throw new RangeError(`no row of ${table} matches ${which}`)
  return [String(row.file), Number(row.page)]
}
