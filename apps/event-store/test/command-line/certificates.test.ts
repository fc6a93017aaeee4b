import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createAuthority, issueToNodes } from '../../src/command-line/access/certificates.ts'

let folder: string
let printed: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-certificates-'))
  printed = ''
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      printed += String(text)
      return true
    })
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true, force: true })
})

test('the config file of the service is enough, although the id of the node is in the environment of the service', async () => {
  const config = join(folder, 'node.json')
  cpSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), config)
  writeFileSync(config, JSON.stringify({ ...(JSON.parse(readFileSync(config, 'utf8')) as object), cluster: '5e'.repeat(16) }))
  const codes = [await createAuthority({ config, days: 10 }), await issueToNodes([], { config, days: 10 })]
  expect(printed).toMatch(/created .*authority.pem[^]*created .*node-n1.pem[^]*created .*node-n3.pem/)
  expect(codes).toEqual([0, 0])
})
