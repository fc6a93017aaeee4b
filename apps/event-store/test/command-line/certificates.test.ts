import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createAuthority, issueToClients, issueToNodes } from '../../src/command-line/access/certificates.ts'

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

function writeConfig(): string {
  const config = join(folder, 'node.json')
  cpSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), config)
  writeFileSync(config, JSON.stringify({ ...(JSON.parse(readFileSync(config, 'utf8')) as object), cluster: '5e'.repeat(16) }))
  return config
}

test('certificates can be issued from a config file that has no node id', async () => {
  const config = writeConfig()
  const codes = [await createAuthority({ config, days: 10 }), await issueToNodes([], { config, days: 10 })]
  expect(printed).toMatch(/created .*authority.pem[^]*created .*node-n1.pem[^]*created .*node-n3.pem/)
  expect(printed).not.toContain('warning')
  expect(codes).toEqual([0, 0])
})

test.each([issueToNodes, issueToClients])('%o warns if the authority expires before the certificate should', async (issue) => {
  const config = writeConfig()
  await createAuthority({ config, days: 10 })
  expect(await issue(['n1'], { config, days: 365 })).toBe(0)
  expect(printed).toMatch(/warning: the authority expires on \d{4}-\d\d-\d\d.*To replace the authority/)
})

test('a new authority does not overwrite the key of an authority whose certificate is missing', async () => {
  const config = writeConfig()
  await createAuthority({ config, days: 10 })
  const readKey = (): string => readFileSync(join(folder, 'certificates/authority-key.pem'), 'utf8')
  const key = readKey()
  rmSync(join(folder, 'certificates/authority.pem'))
  expect(await createAuthority({ config, days: 10 })).toBe(1)
  expect(printed).toMatch(/authority-key.pem already exists/)
  expect(readKey()).toBe(key)
})

test('a new authority does not replace a link to a key whose disk is not mounted', async () => {
  const config = writeConfig()
  mkdirSync(join(folder, 'certificates'))
  symlinkSync(join(folder, 'disk/key.pem'), join(folder, 'certificates/authority-key.pem'))
  expect(await createAuthority({ config, days: 10 })).toBe(1)
  expect(printed).toMatch(/authority-key.pem already exists/)
})

test('a certificate that is a link is not renewed, and neither the link nor its target changes', async () => {
  const config = writeConfig()
  await createAuthority({ config, days: 10 })
  const target = join(folder, 'n1.pem')
  writeFileSync(target, 'expired')
  symlinkSync(target, join(folder, 'certificates/node-n1.pem'))
  expect(await issueToNodes(['n1'], { config, days: 10 })).toBe(1)
  expect(printed).toContain('node-n1.pem is a link')
  expect(readFileSync(join(folder, 'certificates/node-n1.pem'), 'utf8')).toBe('expired')
})

test.each(['', 'x'.repeat(65)])('the client %j gets no certificate, because no access file can have that name', async (name) => {
  const config = writeConfig()
  await createAuthority({ config, days: 10 })
  expect(await issueToClients(['orders', name], { config, days: 10 })).toBe(1)
  expect(printed).toContain('1 to 64 characters')
  expect(printed).not.toContain('client-orders.pem')
})

test('a node that is not in the config gets no certificate, because its host is unknown', async () => {
  const config = writeConfig()
  await createAuthority({ config, days: 10 })
  expect(await issueToNodes(['n1', 'n4'], { config, days: 10 })).toBe(1)
  expect(printed).toMatch(/n4 is not in "peers"/)
  expect(printed).not.toContain('node-n1.pem')
})
