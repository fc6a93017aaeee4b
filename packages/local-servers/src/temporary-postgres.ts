import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { PostgresServer } from './start-postgres.ts'
import { startPostgres } from './start-postgres.ts'
import { watchdog } from './watchdog.ts'

export interface TemporaryPostgres extends PostgresServer, AsyncDisposable {
  /** Starts the server again in the same folder after `stop` or `kill`, to test recovery. */
  restart(): Promise<TemporaryPostgres>
  /** Stops the server and deletes its folder. */
  remove(): Promise<void>
}

/**
 * Starts a Postgres server for tests or benchmarks, in a new folder. The server and the folder are removed soon after
 * this process exits, even if this process is killed.
 */
export async function temporaryPostgres(
  options: { readonly settings?: Readonly<Record<string, string>> } = {},
): Promise<TemporaryPostgres> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-postgres-'))
  try {
    return await startIn(folder, options.settings ?? {})
  } catch (error) {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
    throw error
  }
}

async function startIn(folder: string, settings: Readonly<Record<string, string>>): Promise<TemporaryPostgres> {
  const dataDir = join(folder, 'postgres')
  const server = await startPostgres({ dataDir, settings })
  const guard = watchdog({ pid: server.pid, pidFile: join(dataDir, 'postmaster.pid'), folder, signal: 'QUIT' })
  const remove = async (): Promise<void> => {
    await server.stop('immediate')
    guard.dismiss()
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  }
  return {
    ...server,
    remove,
    [Symbol.asyncDispose]: remove,
    async restart() {
      await server.stop('immediate')
      const next = await startIn(folder, settings)
      guard.dismiss() // the new server already has its own watchdog, so the folder is always guarded
      return next
    },
  }
}
