import { spawn, spawnSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  lchownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ServerError, startPostgres, type PostgresOptions, type PostgresServer } from '@synod/local-servers'
import { Client } from 'pg'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { findPostgres } from '../src/find-postgres.ts'
import { openForServer, serverEnvironment } from '../src/postgres-cluster.ts'
import { readPostmasterFile, stopLeftover } from '../src/postmaster-file.ts'
import { postgresProcessesIn } from '../src/process-table.ts'
import { unprivilegedUser } from '../src/unprivileged-user.ts'
import { isRunning, killHard, runAsChild } from './processes.ts'

async function query(server: { readonly connectionString: string }, text: string): Promise<Record<string, unknown>[]> {
  const client = new Client({ connectionString: server.connectionString })
  client.on('error', () => {})
  await client.connect()
  try {
    return (await client.query<Record<string, unknown>>(text)).rows
  } finally {
    await client.end()
  }
}

/** These `setpriv` arguments drop a capability that root does not have in a Docker container. */
const withoutPtrace = ['--bounding-set', '-sys_ptrace']
const canDropPtrace = process.getuid?.() === 0 && spawnSync('setpriv', [...withoutPtrace, 'true']).status === 0

/** These `unshare` arguments hide all other processes and their shared memory from a program, as a container does. */
const inContainer = ['--pid', '--ipc', '--fork', '--mount-proc']
const canUnshare = spawnSync('unshare', [...inContainer, 'true']).status === 0

let folder: string
let dataDir: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-servers-test-')) // it has mode 0700, so if this process is root, `nobody` cannot enter it
  dataDir = join(folder, 'n1', 'postgres')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

describe('startPostgres', () => {
  it('starts a durable server with checksums on loopback, and keeps its port and data after a stop', async () => {
    const first = await startPostgres({ dataDir })
    const settings = await query(
      first,
      `select name, setting from pg_settings where name in ('fsync', 'data_checksums', 'synchronous_commit', 'full_page_writes', 'listen_addresses')`,
    )
    expect(Object.fromEntries(settings.map((row) => [row.name, row.setting]))).toEqual({
      fsync: 'on',
      data_checksums: 'on',
      synchronous_commit: 'on',
      full_page_writes: 'on',
      listen_addresses: '127.0.0.1',
    })
    await query(first, 'create table kept as select 42 as answer')
    await first.stop()
    await first.stop()
    expect(isRunning(first.pid)).toBe(false)

    const second = await startPostgres({ dataDir })
    expect(second.port).toBe(first.port)
    expect(await query(second, 'select answer from kept')).toEqual([{ answer: 42 }])
    await second.stop()
  })

  it('lets nobody in without the password', async () => {
    const server = await startPostgres({ dataDir })
    await expect(query({ connectionString: server.connectionString.replace(server.password, 'wrong') }, 'select 1')).rejects.toThrow(
      /password/,
    )
    await server.stop()
  })

  it('recovers committed data after the postmaster and its children were killed', async () => {
    const first = await startPostgres({ dataDir })
    await query(first, 'create table kept as select 42 as answer')
    await first.kill()
    const second = await startPostgres({ dataDir })
    expect(await query(second, 'select answer from kept')).toEqual([{ answer: 42 }])
    await second.stop()
  })

  it('starts although busy children of a killed postmaster are still running', async () => {
    const first = await startPostgres({ dataDir })
    const client = new Client({ connectionString: first.connectionString })
    client.on('error', () => {})
    await client.connect()
    const busy = client.query(`do $$ declare n bigint := 0; begin loop n := n + 1; end loop; end $$`).catch(() => 'cut off')
    await query(first, 'select pg_sleep(0.1)')
    process.kill(first.pid, 'SIGKILL')
    await first.exited
    const second = await startPostgres({ dataDir })
    expect(await busy).toBe('cut off')
    expect(await query(second, 'select 1 as one')).toEqual([{ one: 1 }])
    await second.stop()
  })

  it('replaces the server of an owner that was killed', async () => {
    const { child, printed } = await runAsChild<{ pid: number }>(
      `import { startPostgres } from '@synod/local-servers'; console.log(JSON.stringify({ pid: (await startPostgres({ dataDir: ${JSON.stringify(dataDir)} })).pid }))`,
    )
    await expect(startPostgres({ dataDir })).rejects.toMatchObject({ code: 'data_folder_in_use' })
    await killHard(child)
    expect(isRunning(printed.pid)).toBe(true)
    const server = await startPostgres({ dataDir })
    expect(server.pid).not.toBe(printed.pid)
    expect(isRunning(printed.pid)).toBe(false)
    expect(await query(server, 'select 1 as one')).toEqual([{ one: 1 }])
    await server.stop()
  })

  it.runIf(canUnshare)('does not start beside the server that a killed owner has left in another container', async () => {
    const start = `(await import('@synod/local-servers')).startPostgres({ dataDir: ${JSON.stringify(dataDir)} })`
    const { child, printed } = await runAsChild<number>(`console.log(String((await ${start}).pid))`)
    await killHard(child)
    const script = `console.log(await ${start}.then(() => 'started', (error) => error.code))`
    const command = [...inContainer, process.execPath, '--input-type=module', '--eval', script]
    const { stdout } = spawnSync('unshare', command, { cwd: import.meta.dirname, encoding: 'utf8' })
    const pidInFile = readPostmasterFile(dataDir)?.pid
    await stopLeftover(dataDir)
    expect({ stdout, pidInFile }).toEqual({ stdout: 'data_folder_in_use\n', pidInFile: printed })
  })

  it.runIf(canDropPtrace)('replaces a leftover server even if root may not inspect the processes of other users', async () => {
    const left = await startPostgres({ dataDir })
    rmSync(`${dataDir}.lock`)
    const script = `import { startPostgres } from '@synod/local-servers'; await (await startPostgres({ dataDir: ${JSON.stringify(dataDir)} })).stop()`
    const command = [...withoutPtrace, process.execPath, '--input-type=module', '--eval', script]
    const { status, stderr } = spawnSync('setpriv', command, { cwd: import.meta.dirname, encoding: 'utf8' })
    await left.stop('immediate')
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  })

  it('replaces a server that was started by hand, and so has no cluster name', async ({ onTestFinished, skip }) => {
    const first = await startPostgres({ dataDir, settings: { fsync: 'off' } })
    const canInspect = existsSync(`/proc/${first.pid}/cwd`)
    await first.stop()
    skip(!canInspect)
    const [programs, seen] = [await findPostgres(dataDir), openForServer(dataDir)]
    const settings = ['-h', '127.0.0.1', '-p', String(first.port), '-k', '', '-c', 'timezone=GMT', '-c', 'log_timezone=GMT']
    const byHand = spawn(programs.postgres, ['-D', seen.name, ...settings], {
      ...unprivilegedUser(dataDir),
      cwd: '/',
      env: serverEnvironment(programs),
      stdio: ['ignore', 'ignore', 'ignore', ...seen.stdio],
    })
    onTestFinished(() => void byHand.kill('SIGQUIT'))
    seen.close()
    await expect.poll(() => readPostmasterFile(dataDir)?.ready).toBe(true)
    const server = await startPostgres({ dataDir })
    await server.stop()
    expect(isRunning(byHand.pid!)).toBe(false)
  })

  it('does not stop an unrelated process that has the id in a stale postmaster.pid', async () => {
    const first = await startPostgres({ dataDir })
    const file = join(dataDir, 'postmaster.pid')
    const stale = readFileSync(file, 'utf8').replace(String(first.pid), String(process.pid))
    await first.kill()
    writeFileSync(file, stale)
    const second = await startPostgres({ dataDir })
    expect(await query(second, 'select 1 as one')).toEqual([{ one: 1 }])
    await second.stop()
  })

  it('moves to another port if its own was taken in the meantime', async () => {
    const first = await startPostgres({ dataDir })
    await first.stop()
    const thief = createServer().listen(first.port, '127.0.0.1')
    const second = await startPostgres({ dataDir })
    expect(second.port).not.toBe(first.port)
    await second.stop()
    thief.close()
  })

  it('refuses a second owner, and a folder that belongs to something else', async () => {
    const server = await startPostgres({ dataDir })
    await expect(startPostgres({ dataDir })).rejects.toBeInstanceOf(ServerError)
    await expect(startPostgres({ dataDir })).rejects.toMatchObject({ code: 'data_folder_in_use' })
    await server.stop()

    const foreign = join(folder, 'foreign')
    mkdirSync(foreign)
    writeFileSync(join(foreign, 'letter.txt'), 'dear reader')
    await expect(startPostgres({ dataDir: foreign })).rejects.toMatchObject({ code: 'data_folder_foreign' })
    expect(existsSync(join(foreign, 'letter.txt'))).toBe(true)

    // Do not advise emptying a database that has only lost its password.
    rmSync(join(dataDir, 'synod-server.json'))
    await expect(startPostgres({ dataDir })).rejects.toMatchObject({ code: 'data_folder_damaged' })
  })

  it.each(['empty', 'missing'])('does not replace a link whose target is %s, because its disk may not be mounted', async (state) => {
    const [link, target] = [join(folder, 'link'), join(folder, 'disk')]
    if (state === 'empty') mkdirSync(target)
    symlinkSync(target, link)
    await expect(startPostgres({ dataDir: link })).rejects.toThrow(/is a link.*mount/)
    expect(readlinkSync(link)).toBe(target)
  })

  it('reports a wrong setting with the text of the log', async () => {
    await expect(startPostgres({ dataDir, settings: { shared_buffers: 'many' } })).rejects.toThrow(/shared_buffers/)
  })

  it.runIf(process.getuid?.() === 0)('can use the folder of an ordinary user when run as root', async () => {
    const first = await startPostgres({ dataDir })
    await first.stop()
    const ids = { uid: 12_345, gid: 12_345 }
    for (const name of ['.', ...readdirSync(dataDir, { recursive: true })]) lchownSync(join(dataDir, String(name)), ids.uid, ids.gid)
    const second = await startPostgres({ dataDir })
    expect(statSync(`/proc/${second.pid}`).uid).toBe(ids.uid)
    await second.stop()
  })

  it('gives the folder to only one of several processes that start at the same time', async () => {
    const outcomes = await Promise.allSettled([startPostgres({ dataDir }), startPostgres({ dataDir }), startPostgres({ dataDir })])
    const started = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
    expect(started).toHaveLength(1)
    expect(await query(started[0]!, 'select 1 as one')).toEqual([{ one: 1 }])
    await started[0]!.stop()
  })

  it('creates a cluster even if the Postgres user cannot enter the temporary folder', async ({ onTestFinished }) => {
    vi.stubEnv('TMPDIR', folder)
    onTestFinished(() => void vi.unstubAllEnvs())
    const server = await startPostgres({ dataDir, settings: { fsync: 'off' } })
    expect(await query(server, 'select 1 as one')).toEqual([{ one: 1 }])
    await server.stop()
  })

  it('starts behind a symbolic link that leads into a folder that the Postgres user cannot enter', async () => {
    const target = join(folder, 'closed', 'data')
    mkdirSync(target, { recursive: true })
    chmodSync(join(folder, 'closed'), 0o700)
    chmodSync(folder, 0o755)
    symlinkSync(target, join(folder, 'n1'))
    const server = await startPostgres({ dataDir, settings: { fsync: 'off' } })
    expect(await query(server, 'select 1 as one')).toEqual([{ one: 1 }])
    await server.stop()
  })

  it('starts over after an interrupted initdb', async () => {
    mkdirSync(`${dataDir}.new-1`, { recursive: true })
    writeFileSync(join(`${dataDir}.new-1`, 'PG_VERSION'), '18\n')
    chmodSync(join(folder, 'n1'), 0o755)
    const server = await startPostgres({ dataDir })
    expect(existsSync(`${dataDir}.new-1`)).toBe(false)
    await server.stop()
  })
})

describe('a slow recovery', () => {
  /** Starts a server whose recovery continues only when the file `continue` appears in its folder. */
  async function startSlowly(options: Omit<PostgresOptions, 'dataDir'>): Promise<{ readonly starting: Promise<PostgresServer> }> {
    await (await startPostgres({ dataDir, settings: { wal_level: 'replica' } })).stop()
    writeFileSync(join(dataDir, 'recovery.signal'), '')
    const wait = 'touch recovering; for _ in $(seq 600); do [ -e continue ] || sleep 0.05; done; touch continue; exit 1'
    const starting = startPostgres({ ...options, dataDir, settings: { wal_level: 'replica', hot_standby: 'off', restore_command: wait } })
    starting.catch(() => {}) // the test gets the error
    await expect.poll(() => existsSync(join(dataDir, 'recovering'))).toBe(true)
    return { starting }
  }

  it('is not cut short, because it would begin again at every start', async () => {
    const reports: string[] = []
    const { starting } = await startSlowly({ report: (message) => void reports.push(message) })
    const now = performance.now.bind(performance)
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 3_600_000)
    onTestFinished(() => clock.mockRestore())
    await sleep(200)
    writeFileSync(join(dataDir, 'continue'), '')
    await (await starting).stop('immediate')
    expect(reports).toEqual([expect.stringMatching(/is still starting.*postgres\.log/)])
  })

  it('fails with the name of the signal if the server is killed, because the log of the server omits it', async () => {
    const { starting } = await startSlowly({})
    process.kill(readPostmasterFile(dataDir)!.pid, 'SIGKILL')
    await expect(starting).rejects.toThrow('ended by SIGKILL')
    writeFileSync(join(dataDir, 'continue'), '')
    await expect.poll(() => postgresProcessesIn(dataDir)).toEqual([])
  })

  it('does not delay an owner that is stopping', async () => {
    const stopping = new AbortController()
    const { starting } = await startSlowly({ signal: stopping.signal })
    stopping.abort(new Error('stopping'))
    await expect(starting.then((server) => server.stop('immediate'))).rejects.toThrow('stopping')
    expect(existsSync(join(dataDir, 'continue'))).toBe(false)
    expect(readPostmasterFile(dataDir)).toBeUndefined()
  })
})
