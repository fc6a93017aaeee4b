import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CertificateFolder } from '@synod/certificates'
import { freePort } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { initStore } from '../../src/node/found-store.ts'
import { openCertificates } from '../../src/config/open-certificates.ts'
import { soloCluster, soloConfig, soloPeer } from '../fixtures/solo-config.ts'

const solo = join(import.meta.dirname, '../fixtures/solo-loglet.ts')

test('a node that reopens keeps its certificate, even if the file has since been damaged', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-certificates-'))
  const created = new CertificateFolder({ folder, cluster: soloCluster })
  await created.createAuthority(10)
  await created.issue('n1', 5)
  const peers = { n1: { ...soloPeer, address: `127.0.0.1:${await freePort()}` } }
  const tls = { mode: 'require', authority: created.authority, certificate: created.pathOf('n1') }
  const config = nodeConfigSchema.parse(
    soloConfig('reopened', { peers, consensus: { package: solo }, transport: { package: '@synod/transport-tcp' }, tls }),
  )
  await initStore(config, import.meta.filename)
  const callbacks = { onFailure: () => {}, warn: () => {} }
  const certificates = openCertificates(config, import.meta.filename, callbacks.warn)
  writeFileSync(created.pathOf('n1'), 'half a fi')
  await expect(composeNode(config, import.meta.filename, callbacks)).rejects.toThrow(/node-n1.pem has no certificate/)
  const node = await composeNode(config, import.meta.filename, { ...callbacks, certificates })
  expect(node.certificateExpiresAt?.()).toBeDefined()
  expect(node.certificateExpiresAt?.()).toEqual(certificates?.expiresAt)
  await node.close()
  rmSync(folder, { recursive: true })
})
