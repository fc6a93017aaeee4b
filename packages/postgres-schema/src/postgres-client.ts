import pg from 'pg'

/** How long to wait for Postgres to close its side of a connection after the session has been ended. */
const endMsMax = 1000

/**
 * A pg client whose connection may be lost at any time. It differs from `pg.Client` in four ways:
 *
 * - A lost connection does not crash the process. The running statement, or the next one, reports the error.
 * - The constructor does not throw if a certificate file cannot be read, because a pool calls it where nobody can catch
 *   the error. `connect` reports the error instead.
 * - A login that fails in pg itself, for example without a password, closes the socket. pg would leave it open.
 * - `end` takes at most a second. pg would wait until Postgres closes its side, which never happens if the connection
 *   has gone silent. The open socket would also keep the process running.
 */
export class PostgresClient extends pg.Client {
  constructor(options?: pg.ClientConfig) {
    try {
      super(options)
    } catch (error) {
      super()
      this.connect = ((done?: () => void) =>
        done === undefined ? Promise.reject(error) : process.nextTick(done, error)) as this['connect']
    }
    this.on('error', () => {})
    this.connection.on('error', () => this.cut())
  }

  /** Closes the connection without waiting. A running statement fails with `reason`, and its outcome is unknown. */
  cut(reason?: Error): void {
    this.connection.stream.destroy(reason)
  }

  override end(): Promise<void>
  override end(callback: (error: Error) => void): void
  override end(callback?: (error: Error) => void): Promise<void> | void {
    setTimeout(() => this.cut(), endMsMax).unref()
    return callback === undefined ? super.end() : super.end(callback)
  }
}
