import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { clone } from './published-packages.ts'

/** Runs `check:dependencies` with a registry that gives these answers. */
async function check(onRequest: RequestListener): Promise<{ readonly code: number; readonly printed: string }> {
  const registry = createServer(onRequest)
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`
  const env = { ...process.env, pnpm_config_registry: url }
  try {
    return await new Promise((resolve) => {
      execFile(process.execPath, [join(clone, '.ci/check-dependencies.ts')], { env }, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : Number(error.code), printed: stdout + stderr }),
      )
    })
  } finally {
    registry.close()
  }
}

test('if the registry does not answer, the check passes and says that nothing was checked', { timeout: 120_000 }, async () => {
  const { code, printed } = await check((_, response) => response.writeHead(405).end())
  expect(printed).toMatch(/vulnerabilities: NOT CHECKED.* 405/)
  expect(code).toBe(0)
})

test('the check fails for serious vulnerabilities in what users install, but not for those in tools', { timeout: 120_000 }, async () => {
  const advisory = (id: number, severity: string): object[] => [
    { id, severity, title: `flaw ${id}`, url: `https://example.com/GHSA-${id}`, vulnerable_versions: '>=0.0.1' },
  ]
  const known = { ws: advisory(1, 'high'), preact: advisory(2, 'critical'), vite: advisory(3, 'critical'), pg: advisory(4, 'moderate') }
  const { code, printed } = await check((_, response) => response.end(JSON.stringify(known)))
  expect(printed.match(/flaw \d/g)).toEqual(['flaw 1', 'flaw 2'])
  expect(code).toBe(1)
})
