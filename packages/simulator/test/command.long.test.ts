/**
 * Tests `pnpm simulate`: the printed command replays a failed seed, traces have the documented columns, and an
 * interrupted run can continue.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { modes, runSeed, traceText } from '@synod/simulator'
import { afterAll, describe, expect, test } from 'vitest'

const command = fileURLToPath(new URL('../src/command/main.ts', import.meta.url))
const document = readFileSync(new URL('../../../docs/simulation.md', import.meta.url), 'utf8')
const folder = mkdtempSync(join(tmpdir(), 'synod-simulate-'))
afterAll(() => rmSync(folder, { recursive: true }))

interface Ended {
  readonly text: string
  readonly errors: string
  readonly code: number | null
}

/** `onText` gets the whole output so far, and can interrupt the command. */
function simulate(args: readonly string[], onText: (text: string, interrupt: () => void) => void = () => {}): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [command, ...args, '--folder', folder], { stdio: ['ignore', 'pipe', 'pipe'] })
    let text = ''
    let errors = ''
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk
      onText(text, () => child.kill('SIGINT'))
    })
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (errors += chunk))
    child.once('error', reject)
    child.once('close', (code) => resolve({ text, errors, code }))
  })
}

/** Interrupts the command when its output contains `mark`. */
function interrupted(args: readonly string[], mark: RegExp): Promise<Ended> {
  let isTold = false
  return simulate(args, (text, interrupt) => {
    if (isTold || !mark.test(text)) return
    isTold = true
    interrupt()
  })
}

describe('pnpm simulate', () => {
  test('the command that a failing seed prints replays it', async () => {
    const many = await simulate(['--protocol', 'multi', '--fault', 'send-before-sync', '--seeds', '2', '--from', '3', '--threads', '1'])
    expect(many.code).toBe(1)
    const [, args = '', kinds = '', file = ''] = /^pnpm simulate (.*?) {3}# (.*?); (.*)$/m.exec(many.text) ?? []
    const trace = readFileSync(file, 'utf8')
    const again = await simulate(args.split(' '))
    expect(again.code).toBe(1)
    for (const kind of kinds.split(', ')) expect(again.text).toContain(`  ${kind}: `)
    expect(readFileSync(file, 'utf8')).toBe(trace)
    expect(trace).toMatch(/^ +\d+\.\d{6} {2}n1 +start +n1\/1$/m)
  }, 240_000)

  test('a fault in a core is planted before the core is loaded', async () => {
    const { text } = await simulate(['--protocol', 'basic', '--fault', 'vote-not-persisted', '--seeds', '1', '--threads', '1'])
    expect(text).toMatch(/^basic 1 /m)
  }, 240_000)

  test.each([
    { more: [], suffix: '' },
    { more: ['--from', '2'], suffix: '-from-2' },
  ])(
    'an interrupted run continues where it stopped, and remembers the failures: $more',
    async ({ more, suffix }) => {
      const args = ['--protocol', 'basic', '--fault', 'send-before-sync', '--seeds', '5000', '--threads', '1', ...more]
      const state = (): { failed: { seed: number }[]; figures: { basic: { seeds: number } } } =>
        JSON.parse(readFileSync(join(folder, `basic-send-before-sync${suffix}-seeds-5000.json`), 'utf8'))
      const first = await interrupted(args, /^basic \d+ /m)
      expect(first.text).toContain('Interrupted. Run the same command again to continue.')
      expect(first.code).toBe(1)
      const { failed, figures } = state()
      expect(failed.length).toBeGreaterThan(0)
      const second = await interrupted(args, /seeds, .* simulated hours/)
      expect(second.text).toMatch(/^Continuing from seed /)
      expect(second.code).toBe(1)
      expect(second.text).toContain(`--seed ${failed[0]?.seed} `)
      expect(state().figures.basic.seeds).toBeGreaterThan(figures.basic.seeds)
    },
    240_000,
  )

  test('a run with another limit does not continue an interrupted run', async () => {
    const args = ['--protocol', 'raft', '--short', '--threads', '1']
    await interrupted([...args, '--seeds', '2000'], /seeds, .* simulated hours/)
    expect((await simulate([...args, '--seeds', '1'])).text).toMatch(/^1 of 1 seeds/)
  }, 240_000)

  test('a run does not continue if its earlier seeds ran on other code', async () => {
    writeFileSync(join(folder, 'fast.json'), JSON.stringify({ version: 2, next: 200, done: [], failed: [], figures: {} }))
    const refused = await interrupted(['--protocol', 'fast', '--threads', '1'], /seeds, .* simulated hours/)
    expect(refused.code).toBe(1)
    expect(refused.errors).toMatch(/^error: the code has changed since .*fast\.json was written: remove it to start again$/m)
  }, 240_000)

  test.each([
    [['--seed', '1.5'], /'1\.5' is invalid\. Expected a whole number above 0/],
    [['--threads', '0.5'], /'0\.5' is invalid\. Expected a whole number above 0/],
    [['--protocol', 'zab'], /'zab' is invalid\. Allowed choices are basic, /],
    [['--seeds', '0'], /'0' is invalid\. Expected a whole number above 0/],
    [['--seed', '3', '--seeds', '9'], /option '--seed <number>' cannot be used with option '--seeds <count>'/],
  ])('%j is refused, and not mistaken for something else', async (args, why) => {
    const refused = await simulate(args)
    expect(refused.code).toBe(1)
    expect(refused.errors).toMatch(why)
    expect(refused.text).toBe('')
  })

  test('if the saved state cannot be read, the error names the file and says what to do', async () => {
    writeFileSync(join(folder, 'multi-seeds-1.json'), '{"version":2')
    const refused = await simulate(['--protocol', 'multi', '--seeds', '1', '--threads', '1'])
    expect(refused.code).toBe(1)
    expect(refused.errors).toMatch(/^error: .*multi-seeds-1\.json is damaged: remove it to start again$/m)
    expect(refused.text).toBe('')
  })

  test('the documentation lists exactly the events that occur in traces', async () => {
    const [, table = ''] = /\n\| event \| actor \| details \|\n.*\n((?:\|.*\n)+)/.exec(document) ?? []
    const documented = table.split('\n').flatMap((row) => [...(row.split('|')[1] ?? '').matchAll(/`(\w+)`/g)].map(([, name = '']) => name))
    const seen = new Set<string>()
    for (let seed = 1; seed <= 12; seed++) {
      for (const mode of modes) {
        const { trace } = await runSeed({ mode, seed, isTraced: true, isShort: true })
        for (const { event } of trace) seen.add(event)
        for (const line of traceText(trace.slice(0, 50)).split('\n').slice(0, -1)) expect(line).toMatch(/^ *\d+\.\d{6} {2}\w+ +\w+ +.*$/)
      }
    }
    expect([...seen, 'violation'].toSorted()).toEqual(documented.toSorted())
  }, 240_000)
})
