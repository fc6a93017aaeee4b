/** Runs `pnpm chaos` as a user would: for a minute, and with damage that the command has to detect. */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const program = join(import.meta.dirname, '../src/command/main.ts')

function chaos(...given: readonly string[]): Promise<{ readonly code: number; readonly printed: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [program, ...given], (error, out, err) => resolve({ code: Number(error?.code ?? 0), printed: out + err }))
  })
}

test('no event is lost, duplicated or reordered during a minute of faults', { timeout: 400_000 }, async () => {
  const { code, printed } = await chaos('--minutes', '1')
  console.log(printed)
  expect(printed).toContain('0 lost, 0 duplicated, 0 reordered, 0 other violations')
  expect(code).toBe(0)
})

test.each(['lost', 'reordered'])('one event that is %s on one node is noticed', { timeout: 300_000 }, async (damage) => {
  const { code, printed } = await chaos('--minutes', '0.05', '--faults', 'kill-follower', '--plant', damage)
  expect(printed).toMatch(new RegExp(`[1-9]\\d* ${damage}`))
  expect(code).toBe(1)
  const [, folder = ''] = /what the clients saw are in (\S+);/.exec(printed) ?? []
  rmSync(folder, { recursive: true })
})
