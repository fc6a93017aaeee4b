/**
 * Refuses settings under which Postgres may lose acknowledged writes, or return data that it knows to be damaged. In
 * tests, a power cut lost everything without an error when `fsync` was off, and lost the last second of writes when
 * `synchronous_commit` was off. The check covers the current session's settings, and the defaults that the database and
 * the role give to every new session. It runs before this package changes any setting.
 */
import type { ClientBase } from 'pg'

const unsafe: Readonly<Record<string, { readonly value: string; readonly danger: string }>> = {
  fsync: { value: 'off', danger: 'a power cut loses acknowledged writes' },
  synchronous_commit: { value: 'off', danger: 'a crash loses acknowledged writes' },
  full_page_writes: { value: 'off', danger: 'a power cut leaves torn pages' },
  zero_damaged_pages: { value: 'on', danger: 'a damaged page reads as an empty one' },
  ignore_checksum_failure: { value: 'on', danger: 'a damaged page is served' },
  data_sync_retry: { value: 'on', danger: 'an fsync that has failed counts as successful when it is retried' },
}

interface Found {
  readonly name: string
  readonly value: string
  /** Where the setting was made: `configuration file`, `database`, `user`, `role synod`… */
  readonly source: string
}

const query = `
  select name, setting as value, source from pg_settings where name = any($1)
  union all
  select split_part(entry, '=', 1), split_part(entry, '=', 2),
    concat_ws(' of ', case when s.setrole <> 0 then 'role ' || current_user end, case when s.setdatabase <> 0 then 'database ' || current_database() end)
  from pg_db_role_setting s, unnest(s.setconfig) as entry
  where s.setdatabase in (0, (select oid from pg_database where datname = current_database()))
    and s.setrole in (0, (select oid from pg_roles where rolname = session_user), (select oid from pg_roles where rolname = current_user))
    and split_part(entry, '=', 1) = any($1)`

/**
 * If a setting is unsafe, passes `refusal` a message that names the setting and the remedy, and throws the result.
 * A server that is too old is refused in the same way. Warns if the database has no page checksums.
 */
export async function refuseUnsafeSettings(
  client: ClientBase,
  refusal: (message: string) => Error,
  warn?: (message: string) => void,
): Promise<void> {
  const { rows } = await client.query<Found>(query, [[...Object.keys(unsafe), 'data_checksums', 'server_version_num']])
  for (const { name, value, source } of rows) {
    if (name === 'server_version_num' && Number(value) < 150_000)
      throw refusal(
        `the Postgres server runs version ${Math.floor(Number(value) / 10_000)}, which is too old. Upgrade it to version 15 or newer.`,
      )
    const rule = unsafe[name]
    if (rule !== undefined && /* @fault unsafe-settings-accepted */ normalised(value) === rule.value) {
      throw refusal(
        `Postgres runs with ${name} = ${value} (set by: ${source}): ${rule.danger}. ${remedy(name, rule.value === 'off' ? 'on' : 'off', source)}`,
      )
    }
    if (name === 'data_checksums' && value === 'off') {
      warn?.(
        'Postgres runs without data checksums, so it may return damaged data without noticing. Stop it and run: pg_checksums --enable -D <data folder>',
      )
    }
  }
}

/** Normalises a boolean, which can be written in many ways in the settings of a role or a database. */
function normalised(value: string): string {
  const lower = value.toLowerCase()
  if (/^(off|0|f|fa|fal|fals|false|n|no)$/.test(lower)) return 'off'
  return /^(on|1|t|tr|tru|true|y|ye|yes)$/.test(lower) ? 'on' : lower
}

function remedy(name: string, wanted: string, source: string): string {
  if (source === 'client') return `Take ${name} out of the connection string.`
  const ofDatabase = source.includes('database')
  const ofRole = source.includes('user') || source.includes('role')
  if (ofDatabase && ofRole) return `Run: ALTER ROLE <role> IN DATABASE <database> RESET ${name}; and connect again.`
  if (ofRole) return `Run: ALTER ROLE <role> RESET ${name}; and connect again.`
  if (ofDatabase) return `Run: ALTER DATABASE <database> RESET ${name}; and connect again.`
  return `Set ${name} = ${wanted} in postgresql.conf (or on the command line) and restart Postgres.`
}
