import { randomBytes } from 'node:crypto'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { reservePortBlock } from '@synod/local-servers'
import { expect, onTestFinished, test } from 'vitest'
import { soloConfig } from '../fixtures/solo-config.ts'

const source = new URL('../../src', import.meta.url).href

test('the warning about an even size counts the members, not the peers in the config file', { timeout: 60_000 }, async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-size-'))
  const block = await reservePortBlock()
  onTestFinished(() => block.release())
  const [n1, n2, n3] = [2, 3, 4].map((at) => ({
    address: `127.0.0.1:${block.port + at}`,
    url: `http://127.0.0.1:${at}`,
    incarnation: randomBytes(16).toString('hex'),
  }))
  const founded = soloConfig('n1', {
    peers: { n1, n2 },
    http: { port: block.port },
    operating: { port: block.port + 1 },
    consensus: { package: '@synod/consensus-paxos' },
    transport: { package: '@synod/transport-tcp' },
  })
  const configFile = join(folder.path, 'node.json')
  writeFileSync(configFile, JSON.stringify({ ...founded, peers: { n1, n2, n3 } }))
  // The store is in memory, so the node's own process has to found it.
  const script = `
    import { nodeConfigSchema } from '${source}/config/node-config.ts'
    import { initStore } from '${source}/node/found-store.ts'
    import { runNode } from '${source}/node/run-node.ts'
    await initStore(nodeConfigSchema.parse(${JSON.stringify(founded)}), process.argv[1])
    process.exit(await runNode({ configFile: process.argv[1] }))`
  const node = spawn(process.execPath, ['--input-type=module', '-e', script, configFile], {
    cwd: import.meta.dirname,
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  onTestFinished(() => void node.kill('SIGKILL'))
  const lines: string[] = []
  for await (const line of createInterface(node.stderr)) {
    lines.push(line)
    if (line.includes('"opened"')) break
  }
  expect(lines.at(-1)).toContain('"opened"')
  expect(lines.join('\n')).toContain('2 nodes tolerate no more failures than 1 would')
})
