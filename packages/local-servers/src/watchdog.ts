import { spawn } from 'node:child_process'

/**
 * Stops a temporary server and deletes its folder after this process exits, even if this process was killed.
 *
 * For Postgres, pass the signal `QUIT`, which stops the server together with its children. The signal is sent only if
 * the first line of `pidFile` still holds the server's process id, so that an unrelated process that has reused the id
 * is not killed.
 */
export function watchdog(options: {
  readonly pid: number
  readonly pidFile: string
  readonly folder: string
  readonly signal: 'QUIT' | 'KILL'
}): { dismiss(): void } {
  const script = `
    if [ "$(head -n 1 "$2")" = "$1" ]; then kill -"$4" "$1"; fi
    for _ in 1 2 3 4 5 6 7 8 9 10; do kill -0 "$1" 2>/dev/null || break; sleep 0.2; done
    rm -rf -- "$3"`
  return runAfterExit(script, [String(options.pid), options.pidFile, options.folder, options.signal])
}

/**
 * Runs a shell script after this process exits. A helper shell waits until its standard input is closed. The kernel
 * closes that input no matter how this process exits. `dismiss` sends the shell a line of input, which makes it exit
 * without running the script.
 */
export function runAfterExit(script: string, parameters: readonly string[]): { dismiss(): void } {
  const child = spawn('sh', ['-c', `if read -r _; then exit 0; fi\n${script}`, 'synod-watchdog', ...parameters], {
    detached: true, // runs in its own session, so that Ctrl-C at the terminal does not end it before it has cleaned up
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  child.on('error', () => {}) // the server also works without a watchdog, and its owner still stops it
  child.unref()
  child.stdin.on('error', () => {}) // the shell has already ended
  ;(child.stdin as unknown as { unref?(): void }).unref?.()
  return { dismiss: () => void child.stdin.end('done\n') }
}
