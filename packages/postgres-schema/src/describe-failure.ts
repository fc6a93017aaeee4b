import pg from 'pg'

export interface PostgresFailure {
  readonly cause: Error
  /** The SQLSTATE, or an empty string if the error did not come from the server. */
  readonly code: string
  /** The message of `cause`, followed by the SQLSTATE if there is one. */
  readonly detail: string
  /** Whether Postgres has found that one of its files is damaged or missing. */
  readonly isDamaged: boolean
  /** Tells the operator how to make Postgres usable again. */
  readonly remedy: string
}

/** Describes any error from pg. The log store and the read side use the result in their error messages. */
export function describeFailure(error: unknown): PostgresFailure {
  const cause = error instanceof Error ? error : new Error(String(error))
  const code = error instanceof pg.DatabaseError ? (error.code ?? '') : ''
  const isDamaged =
    code === 'XX001' ||
    code === 'XX002' ||
    (code === '58P01' && cause.message.includes('base/')) ||
    (code === 'XX000' && cause.message.includes('bad magic number'))
  // If a host has several addresses, the error has no message of its own.
  const message = cause instanceof AggregateError ? cause.errors.map((each: Error) => each.message).join('; ') : cause.message
  return { cause, code, isDamaged, detail: `${message}${code === '' ? '' : ` (SQLSTATE ${code})`}`, remedy: remedyFor(cause) }
}

/** Errors from pg itself and from PgBouncer have no specific code, so they are recognised by their message. */
function remedyFor({ code = '', syscall, message }: NodeJS.ErrnoException): string {
  if (code === '53100') return 'free some space on its disk'
  if (code === '53300') return 'raise max_connections, or the connection limit of the role or the database'
  if (code === '25006' || message.includes('hot standby')) return 'connect to the primary server, because this server is read-only'
  if (code === '42P05' || code === '26000') return 'connect to it directly, or through a pooler in session mode'
  if (code === '42703') return 'install the build that created its tables'
  if (code === '55P03') return 'wait for the session that has locked its tables, such as pg_dump, or end that session'
  if (message.includes('pg_hba.conf'))
    return 'check that pg_hba.conf admits this host, user and database, and set sslmode=verify-full if it requires TLS'
  if (['28P01', '28000', '3D000', '42501'].includes(code) || /client password must be|authentication failed|no such database/.test(message))
    return 'check the user, the password and the database in the connection string'
  if (message.includes('does not support SSL')) return 'turn on TLS in Postgres, or set sslmode=disable in the connection string'
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return 'connect to the host that is named in its certificate'
  if (/CERT|SIGNATURE/.test(code)) return 'check that its certificate is valid, and set sslrootcert to the file of its authority'
  if (syscall === 'open') return 'check the files that sslrootcert, sslcert and sslkey name in the connection string'
  return 'make sure that it is running and reachable'
}
