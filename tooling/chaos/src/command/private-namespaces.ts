/**
 * Runs this program again in its own namespaces for processes, mounts and networks. Whatever it starts or mounts there
 * is gone when it ends, even if it is killed.
 */
import { spawn } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { run } from '../machines/run-program.ts'

const variable = 'SYNOD_CHAOS_INSIDE'

export const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export const isInside = process.env[variable] === '1'

/** Runs the same command line inside the namespaces, with these variables in its environment. Returns its exit code. */
export async function runInside(environment: Readonly<Record<string, string>>): Promise<number> {
  const own = [process.execPath, ...process.execArgv, ...process.argv.slice(1)]
  const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc']
  // The shell is the first process (PID 1) in the namespace, so it adopts the children of any process that is killed.
  const child = spawn('unshare', [...namespaces, 'sh', '-c', '"$@"; exit $?', 'sh', ...own], {
    env: { ...process.env, ...environment, [variable]: '1' },
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  })
  // Forward signals to the child process. It gets Ctrl-C directly from the terminal, but not the other signals.
  for (const name of endingSignals) process.on(name, () => child.connected && child.send(name))
  return new Promise((resolve) => child.once('exit', (code) => resolve(code ?? 1)))
}

/** Prepares the namespaces for this process. Call it only from inside them. */
export async function settleInside(): Promise<void> {
  process.on('disconnect', () => process.exit(1))
  process.channel?.unref()
  await run('mount', '--make-rprivate', '/')
  // `ip netns` keeps the names of network namespaces here. They must not be visible outside our private namespaces.
  mkdirSync('/run/netns', { recursive: true })
  await run('mount', '-t', 'tmpfs', 'none', '/run/netns')
}
