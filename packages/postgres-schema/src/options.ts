import pg from 'pg'
import { typeParsers } from './type-parsers.ts'

/** The parameters that a connection string may have. */
const parameters = `host port user password options application_name fallback_application_name client_encoding ssl sslmode
  sslrootcert sslcert sslkey sslpassword sslnegotiation uselibpqcompat connect_timeout statement_timeout lock_timeout
  idle_in_transaction_session_timeout`.split(/\s+/)

/**
 * Checks the options of a store: a connection string, the name of a schema, and whole numbers. Absent options get their
 * defaults. If an option is invalid, throws the error that `invalid` returns. `invalid` is called with the name of the
 * option and a description of what it must be. A number must be at least 1, unless `minimums` says otherwise.
 */
export function checkOptions<D extends { readonly schema: string }>(
  given: unknown,
  defaults: D,
  invalid: (name: string, wanted: string) => Error,
  minimums: Readonly<Record<string, number>>,
): D & { readonly connectionString: string } {
  if (typeof given !== 'object' || given === null) throw invalid('options', 'an object with a connectionString')
  const { connectionString, ...rest } = given as Record<string, unknown>
  // The error never quotes the connection string, because it contains a password.
  if (typeof connectionString !== 'string' || !/^postgres(ql)?:\/\//.test(connectionString))
    throw invalid('connectionString', 'postgres://user:password@host:port/database')
  // A `#`, `?` or `/` in the password ends the host early. pg could then mistake a part of the password for the host,
  // and show it in an error message.
  if (/#|^[^?]*\?[^=]*@|^\w+:\/\/[^/?]*\/[^?]*@[^?]*[:/]/.test(connectionString))
    throw invalid('connectionString', 'a URL whose password is percent-encoded (%23 for #, %3F for ?, %2F for /)')
  // If `password=` is not at the start of a parameter, the password becomes part of another value, such as the name of
  // the database. Postgres would show that value in an error message.
  if (/^[^?]*password=|\?.*[?;,\s]password=/is.test(connectionString.replace(/^\w+:\/\/[^/?]*@/, '')))
    throw invalid('connectionString', 'a URL with the password before the host, as in postgres://user:password@host:port/database')
  // The host may be empty if a parameter names a socket. pg accepts that, although it is not a valid URL.
  const url = URL.parse(connectionString.replace('@/', '@socket/'))
  if (url === null || url.searchParams.getAll('port').some((port) => !/^\d*$/.test(port) || Number(port) > 65_535))
    throw invalid('connectionString', 'a URL with one host and a valid port, as in postgres://user:password@host:port/database')
  // This parameter would override `statementTimeoutMs`, and would also limit the long queries that take a snapshot.
  if (url.searchParams.has('query_timeout')) throw invalid('connectionString', 'a URL without query_timeout: use statementTimeoutMs')
  // pg silently ignores other parameters. A misspelled `sslmode` would therefore leave the connection unencrypted.
  if (url.searchParams.keys().some((name) => !parameters.includes(name)) || /\?.*\?ssl/i.test(url.search))
    throw invalid(
      'connectionString',
      `a URL with no parameters other than ${parameters.join(', ')}, joined by &. For TLS, use sslmode=verify-full`,
    )
  if (hasWrongEncoding(connectionString)) throw invalid('connectionString', 'a URL that is percent-encoded (%25 for %)')
  const set = Object.entries(rest).filter(([, value]) => value !== undefined)
  for (const [name, value] of set) {
    if (!(name in defaults))
      throw invalid(name, `left out, because the only options are connectionString, ${Object.keys(defaults).join(', ')}`)
    const min = minimums[name] ?? 1
    if (name === 'schema') {
      if (typeof value !== 'string' || !/^[a-z_][a-z0-9_]{0,47}$/.test(value) || value.startsWith('pg_'))
        throw invalid(name, 'a name of at most 48 lower-case letters, digits and underscores that does not begin with a digit or pg_')
    } else if (!Number.isSafeInteger(value) || Number(value) < min) throw invalid(name, `a whole number of at least ${min}`)
    // A Node.js timer with a longer delay than this limit would fire immediately.
    if (name.endsWith('Ms') && Number(value) > 2_147_483_647) throw invalid(name, 'at most 2147483647')
  }
  return { ...defaults, ...Object.fromEntries(set), connectionString }
}

/**
 * Whether pg rejects the URL's percent-encoding. A check of our own could be too strict, because pg accepts a bare `%`
 * in some cases.
 */
function hasWrongEncoding(connectionString: string): boolean {
  try {
    // oxlint-disable-next-line no-new -- the constructor parses the connection string, and does not connect
    new pg.Client({ connectionString })
    return false
  } catch (error) {
    return error instanceof URIError
  }
}

/** Returns the options for a pg connection. Postgres shows `name` in its list of connections. */
export function connectionOptions(
  { connectionString, statementTimeoutMs }: { readonly connectionString: string; readonly statementTimeoutMs: number },
  name: string,
) {
  return {
    connectionString,
    application_name: name,
    connectionTimeoutMillis: statementTimeoutMs,
    query_timeout: statementTimeoutMs,
    keepAlive: true,
    types: typeParsers,
  }
}
