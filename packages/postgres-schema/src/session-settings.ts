import pg from 'pg'

/**
 * Settings that the session must not inherit from the server, the database or the role. These settings also make
 * Postgres use index scans, which read in order and can stop early. Without this restriction, Postgres could plan a
 * full scan or sort while a table is empty, and still use that plan when the table is large.
 */
const sessionSettings: Readonly<Record<string, string>> = {
  synchronous_commit: 'on',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  statement_timeout: '0',
  lock_timeout: '0',
  transaction_timeout: '0',
  idle_session_timeout: '0',
  idle_in_transaction_session_timeout: '60s',
  // TCP keepalive probes. The timeout above does not apply during a COPY. If the node's machine fails during one, only
  // these probes make Postgres release the session's locks. By default, the first probe is sent after two hours.
  tcp_keepalives_idle: '30',
  tcp_keepalives_interval: '10',
  tcp_keepalives_count: '3',
  plan_cache_mode: 'force_generic_plan',
  enable_seqscan: 'off',
  enable_bitmapscan: 'off',
  jit: 'off',
  bytea_output: 'hex',
}

/**
 * Applies the settings above, except for those that this version of Postgres does not have. The settings in `own` take
 * precedence.
 */
export async function applySessionSettings(client: pg.ClientBase, own: Readonly<Record<string, string>> = {}): Promise<void> {
  const settings = { ...sessionSettings, ...own }
  await client.query(
    `select set_config(given.name, given.value, false)
     from unnest($1::text[], $2::text[]) as given (name, value) join pg_settings s on s.name = given.name`,
    [Object.keys(settings), Object.values(settings)],
  )
  // Make Postgres end a statement when its connection is closed. Otherwise, every statement that times out while it
  // waits for a lock would leave a session behind. Postgres refuses this setting on Windows, and before version 14.
  await client.query('set client_connection_check_interval = 500').catch((error: unknown) => {
    if (!(error instanceof pg.DatabaseError && ['22023', '42704'].includes(error.code ?? ''))) throw error
  })
}
