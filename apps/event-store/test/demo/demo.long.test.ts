import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, globSync, mkdtempDisposableSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { isAlive } from '@synod/local-servers'
import { expect, it, vi } from 'vitest'

// Runs the command in its own process, as a user does, and checks its output, its exit code, and that it leaves
// nothing behind.

const main = join(import.meta.dirname, '..', '..', 'src', 'main.ts')

it.concurrent('has --help', async () => {
  const { code, out } = await runDemo(['--help'])
  expect(code).toBe(0)
  expect(out).toMatch(/Usage: synod demo \[options\]/)
  expect(out).toContain('--flights')
})

it.concurrent.each([['--flights', '7'], ['--flights', 'many'], ['--fligths', '1000'], ['now']])(
  'refuses %s %s with a usage error',
  async (...argv) => {
    const { code, err } = await runDemo(argv.filter(Boolean))
    expect(code).toBe(2)
    expect(err).toMatch(/^error: /)
  },
)

it.concurrent('passes although the leader is killed, and leaves nothing behind', { timeout: 280_000 }, async () => {
  const { code, out, lines, left } = await runDemo(['--flights', '3000'])
  expect(lines.at(-1)).toBe('demo passed')
  expect(code).toBe(0)
  expect(out).toMatch(/kill -9 of the leader n\d, process \d+/)
  expect(out).toMatch(/kill to caught up +\d+\.\d\d s/)
  expect(left).toEqual([])
})

it.concurrent('cleans up when it is interrupted', { timeout: 180_000 }, async () => {
  const { code, lines, left } = await runDemo([], (line, interrupt) => line.includes('a subscriber follows') && interrupt())
  expect(lines.slice(-2)).toEqual(['demo failed:', '  stopped by SIGINT'])
  expect(code).toBe(1)
  expect(left).toEqual([])
})

it.concurrent('leaves no server behind if it is killed', { timeout: 180_000 }, async () => {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'synod-demo-test-'))
  chmodSync(temporary.path, 0o711)
  const child = spawn(process.execPath, [main, 'demo'], {
    env: { ...process.env, TMPDIR: temporary.path },
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  for await (const line of createInterface(child.stdout)) if (line.includes('a subscriber follows')) break
  const servers = globSync(join(temporary.path, '*/*/postgres/postmaster.pid')).map((file) => Number.parseInt(readFileSync(file, 'utf8')))
  child.kill('SIGKILL')
  expect(servers).toHaveLength(3)
  await vi.waitFor(() => expect([...servers.filter(isAlive), ...readdirSync(temporary.path)]).toEqual([]), 60_000)
})

/** Runs the demo. In the result, `left` lists the files that the demo left behind in its temporary folder. */
async function runDemo(argv: readonly string[], onText: (text: string, interrupt: () => void) => unknown = () => undefined) {
  const temporary = mkdtempSync(join(tmpdir(), 'synod-demo-test-'))
  chmodSync(temporary, 0o711) // if this is root, Postgres runs as another user
  try {
    const child = spawn(process.execPath, [main, 'demo', ...argv], {
      env: { ...process.env, TMPDIR: temporary },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const closed = once(child, 'close') as Promise<[number | null]>
    child.stdout.on('data', (chunk: Buffer) => onText(chunk.toString(), () => child.kill('SIGINT')))
    const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), closed])
    return { code, out, err, lines: out.trimEnd().split('\n'), left: readdirSync(temporary) }
  } finally {
    rmSync(temporary, { recursive: true, force: true, maxRetries: 5 })
  }
}
