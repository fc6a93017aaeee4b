import { spawn } from 'node:child_process'
import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasExited, waitUntil } from './process-table.ts'
import { ServerError } from './server-error.ts'
import { watchdog } from './watchdog.ts'

export interface BackgroundServer {
  readonly pid: number
  readonly isOver: () => boolean
  readonly exited: Promise<void>
  /** Ends the server and deletes its temporary folder. May be called repeatedly. */
  end(signal: 'SIGTERM' | 'SIGKILL'): Promise<void>
}

const stopMillisecondsMax = 10_000

/**
 * Starts a server that writes to a log file. It runs in its own session, so that Ctrl-C at the terminal does not stop
 * it before this process has shut down. The server exits soon after this process does, even if this process is killed.
 * @param folder a temporary folder that only this server uses
 */
export function startInBackground(path: string, parameters: readonly string[], folder: string, logFile: string): BackgroundServer {
  const log = openSync(logFile, 'a')
  const child = spawn(path, parameters, { detached: true, stdio: ['ignore', log, log] })
  closeSync(log)
  child.on('error', () => {}) // a server that could not be started has no pid
  const { pid } = child
  if (pid === undefined) throw new ServerError('server_did_not_start', `${path} cannot be started: is it executable?`)
  child.unref()
  const pidFile = join(folder, 'pid')
  writeFileSync(pidFile, `${pid}\n`)
  const guard = watchdog({ pid, pidFile, folder, signal: 'KILL' })
  const exited = new Promise<void>((settle) => child.once('exit', () => settle()))
  // Remove the pid file once the server has exited. Another process may reuse the id, and the watchdog must not kill
  // that process.
  void exited.then(() => rmSync(pidFile, { force: true }))
  const isOver = (): boolean => hasExited(child)
  return {
    pid,
    isOver,
    exited,
    async end(signal) {
      if (!isOver()) {
        child.ref() // keeps this process alive until the server has ended
        child.kill(signal)
        if (!(await waitUntil(isOver, stopMillisecondsMax))) child.kill('SIGKILL')
        await exited
      }
      guard.dismiss()
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
    },
  }
}
