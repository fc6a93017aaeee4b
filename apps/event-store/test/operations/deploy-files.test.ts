/** Tests that the files in `deploy` match the code: every node that they describe must accept its configuration. */
import { spawn } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { parseEnv } from 'node:util'
import { TestCertificates } from '@synod/certificates/testing'
import { freePort } from '@synod/local-servers'
import { pino } from 'pino'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { configVariables, readNodeConfig } from '../../src/config/read-node-config.ts'
import { openOperatingServer } from '../../src/node/http/http-server.ts'
import { NodeMetrics } from '../../src/node/metrics/node-metrics.ts'
import { unprotectedListeners } from '../../src/config/unprotected-listeners.ts'
import { operatingUrl } from '../../src/config/operating-address.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import { hashOfToken } from '../../src/node/access/token.ts'
import type { HttpListener } from '../../src/node/http/http-listener.ts'
import { runSynodHere } from '../command-line/run-synod-here.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { root } from './three-machines.ts'

type Variables = Readonly<Record<string, string>>

interface ComposeFile {
  readonly services: Readonly<Record<string, { readonly environment: Variables }>>
}

interface ScrapeFile {
  readonly scrape_configs: readonly [
    { readonly scheme: string; readonly static_configs: readonly [{ readonly targets: readonly string[] }] },
  ]
}

interface Probe {
  readonly httpGet: { readonly path: string }
}

interface Container {
  readonly env: readonly { readonly name: string; readonly value?: string }[]
  readonly startupProbe: Probe
  readonly livenessProbe: Probe
  readonly readinessProbe: Probe
}

interface Manifest {
  readonly kind: string
  readonly data: Readonly<Record<string, string>>
  readonly spec: {
    readonly replicas: number
    readonly template: {
      readonly spec: { readonly containers: readonly [Container] }
    }
  }
}

const folder = mkdtempSync(join(tmpdir(), 'synod-deploy-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const cluster = '5ca1ab1e0ddba11500d5ea51de11fade'
const text = (file: string): string => readFileSync(join(root, 'deploy', file), 'utf8')
const compose = (file: string): ComposeFile => parse(text(file), { merge: true }) as ComposeFile
const manifests = parseAllDocuments(text('kubernetes/synod.yaml')).map((document) => document.toJS() as Manifest)
const manifest = (kind: string): Manifest => manifests.find((each) => each.kind === kind)!

function accepted(config: string, environment: Variables): ReturnType<typeof readNodeConfig> {
  const file = join(folder, 'node.json')
  writeFileSync(file, config)
  const unknown = Object.keys(environment).filter((name) => !['PGPASSWORD', 'SYNOD_LOG'].includes(name) && !(name in configVariables))
  expect(unknown).toEqual([])
  const read = readNodeConfig(file, { environment })
  // Unless `insecure` is set, a node refuses to start if `unprotectedListeners` finds anything.
  if (!read.insecure) expect(unprotectedListeners(read)).toEqual([])
  return read
}

test('all images are pinned to an exact version, and Node has the version that the tests use', () => {
  const files = ['compose/Dockerfile', 'compose/compose.yaml', 'compose/three-nodes.yaml', 'kubernetes/synod.yaml'].map(text).join('\n')
  const images = [...files.matchAll(/^(?:FROM| *image:) (\S+)/gm)].map(([, image = '']) => image).filter((image) => image !== 'synod')
  const { devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { devDependencies: { node: string } }
  const expected = [
    `node:${devDependencies.node}-trixie-slim`,
    expect.stringMatching(/^postgres:\d+\.\d+$/),
    'registry.example.com/synod:0.1.0',
  ]
  expect([...new Set(images)]).toEqual(expected)
})

test('the dashboard counts 0 nodes if all of them are down, because Grafana would otherwise show the last count', () => {
  const { panels } = JSON.parse(text('grafana/synod.json')) as { panels: { title: string; targets: { expr: string }[] }[] }
  expect(panels.find(({ title }) => title === 'Nodes that accept appends')?.targets[0]?.expr).toMatch(/ or vector\(0\)$/)
})

describe('a node accepts its configuration', () => {
  test('with systemd', () => {
    const environment = { ...(parseEnv(text('systemd/synod.env')) as Variables), SYNOD_CLUSTER: cluster }
    expect(accepted(text('config/node.json'), environment)).toMatchObject({ id: 'n1', http: { host: '10.0.0.1' } })
  })

  test('in a container on each of three machines', () => {
    const { SYNOD_ADDRESS: _, ...values } = parseEnv(text('compose/example.env')) as Variables
    const { SYNOD_INSECURE = '', ...taken } = compose('compose/compose.yaml').services.node!.environment
    expect(Object.keys(taken).toSorted()).toEqual(Object.keys(values).toSorted())
    expect(accepted(text('compose/node.json'), { ...values, SYNOD_CLUSTER: cluster, SYNOD_INSECURE }).id).toBe('n1')
  })

  test.each(['n1', 'n2', 'n3'])('in the container %s of a cluster on one machine', (id) => {
    const { environment } = compose('compose/three-nodes.yaml').services[id]!
    const variables = Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, String(value)]))
    const { peers, http } = accepted(text('compose/three-nodes.json'), variables)
    expect(peers[id]?.url).toBe(`http://127.0.0.1:${http.port}`)
  })

  test('in every pod', () => {
    const { replicas, template } = manifest('StatefulSet').spec
    const { env } = template.spec.containers[0]
    const pods = Array.from({ length: replicas }, (_, at) => `synod-${at}`)
    for (const pod of pods) {
      const values: Variables = { SYNOD_ID: pod, SYNOD_CLUSTER: cluster }
      const environment = Object.fromEntries(env.map(({ name, value = values[name] ?? '' }) => [name, value]))
      const { peers } = accepted(manifest('ConfigMap').data['node.json']!, environment)
      expect(Object.keys(peers)).toEqual(pods)
    }
  })
})

test('the certificate of a pod is valid for the name of the service through which clients connect', async () => {
  const file = join(folder, 'pods.json')
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(manifest('ConfigMap').data['node.json']!) as object), cluster }))
  for (const what of ['authority', 'node'])
    expect(await runSynodHere(['certificates', what, '--config', file], [])).toMatchObject({ code: 0 })
  const certificate = new X509Certificate(readFileSync(join(folder, 'certificates', 'node-synod-0.pem')))
  const hosts = ['synod', 'synod-0.synod-nodes', 'synod-1.synod-nodes']
  expect(hosts.filter((host) => certificate.checkHost(host, { subject: 'never' }))).toEqual(['synod', 'synod-0.synod-nodes'])
})

describe('a node with HTTPS and an access file', () => {
  const admin = 'the-token-of-prometheus'
  const trusted = getCACertificates('default')
  let certificates: TestCertificates
  let locked: SoloNode
  let access: AccessFile
  let operating: HttpListener

  beforeAll(async () => {
    const accessFile = join(folder, 'access.json')
    writeFileSync(accessFile, JSON.stringify({ names: { prometheus: { tokens: [hashOfToken(admin)], monitor: true } } }))
    certificates = await TestCertificates.create('n1')
    locked = await openSoloNode({ certificates: certificates.of('n1'), accessFile })
    access = new AccessFile({ path: accessFile, cluster: '', passes: { holderOf: async () => undefined }, warn: () => undefined })
    const { limits } = nodeConfigSchema.pick({ limits: true }).parse({})
    const listener = { host: '127.0.0.1', port: 0, certificates: certificates.of('n1'), access, node: locked.life, limits }
    operating = await openOperatingServer({ ...listener, logger: pino({ level: 'silent' }), metrics: new NodeMetrics(locked.life) })
  })
  afterAll(async () => {
    setDefaultCACertificates(trusted)
    await operating?.close()
    access?.close()
    await locked?.close()
    certificates?.remove()
  })

  test("passes Docker's health check, as does a node without them", async () => {
    const [, command = ''] = /^HEALTHCHECK .* CMD (\[.*\])$/m.exec(text('compose/Dockerfile')) ?? []
    const [, ...given] = JSON.parse(command) as string[]
    const check = async (port: number): Promise<unknown> => {
      const child = spawn(process.execPath, given, { env: { SYNOD_HTTP_PORT: String(port) }, stdio: 'inherit' })
      return (await once(child, 'close'))[0]
    }
    await using open = await openSoloNode()
    expect(await Promise.all([locked.port, open.port, await freePort()].map(check))).toEqual([0, 0, 1])
  })

  test('answers the probes of Kubernetes, which check no certificate', async () => {
    const [{ startupProbe, livenessProbe, readinessProbe }] = manifest('StatefulSet').spec.template.spec.containers
    for (const { httpGet } of [startupProbe, livenessProbe, readinessProbe]) {
      const asked = get({ host: '127.0.0.1', port: locked.port, path: httpGet.path, rejectUnauthorized: false })
      const [answer] = (await once(asked, 'response')) as [IncomingMessage]
      expect(answer.resume().statusCode).toBe(200)
    }
  })

  test('shows its metrics to Prometheus', async () => {
    const { scrape_configs: configs } = parse(text('prometheus/prometheus.yaml')) as ScrapeFile
    const [{ scheme, static_configs: groups }] = configs
    // As the comment in the file says, the operating port has to be reachable.
    const environment = { ...(parseEnv(text('systemd/synod.env')) as Variables), SYNOD_CLUSTER: cluster, SYNOD_OPERATING_HOST: '10.0.0.1' }
    const target = new URL(operatingUrl(accepted(text('config/node.json'), environment)))
    expect([`${scheme}:`, groups[0].targets[0]]).toEqual([target.protocol, target.host])
    setDefaultCACertificates([...trusted, certificates.of('n1').current().ca])
    const scrape = (headers: Record<string, string>) => fetch(`${scheme}://127.0.0.1:${operating.port}/metrics`, { headers })
    expect((await scrape({})).status).toBe(401)
    expect(await (await scrape({ authorization: `Bearer ${admin}` })).text()).toContain('synod_state')
  })
})
