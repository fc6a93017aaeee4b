/** Follows the tutorial: writes its files into an empty folder, and runs its commands against a real cluster. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { freePort } from '@synod/local-servers'
import { test } from 'vitest'
import { startCluster } from '../fixtures/local-cluster.ts'
import { blocksOf, clone } from './code-blocks.ts'
import { expectSessionToPass } from './shell-session.ts'

const page = 'docs/tutorial.md'
/** The files that the tutorial tells the reader to copy from the example. */
const copied = ['src/http-service.ts', 'src/service.ts', 'src/main.ts']
/** The number of shell blocks to skip at the start of the tutorial. They install packages and start a cluster. */
const installing = 3
/**
 * Makes the service as slow as on a busy machine: it starts late, and prints its `letter` lines half a second late,
 * after the responses to later requests.
 */
const slowness = `
await new Promise((resolve) => setTimeout(resolve, 3000))
const { log } = console
console.log = (line) => (line.startsWith('letter') ? setTimeout(log, 500, line) : log(line))
`

test('the tutorial works as it is written', { timeout: 240_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-tutorial-'))
  mkdirSync(join(folder, 'node_modules', '@synod'), { recursive: true })
  symlinkSync(join(clone, 'packages', 'client'), join(folder, 'node_modules', '@synod', 'client'))
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}')
  try {
    await using cluster = await startCluster()
    const example = join(clone, 'examples', 'course-enrolment')
    for (const { source, code } of blocksOf(page)) {
      if (source === undefined) continue
      const file = join(folder, source.replace('../examples/course-enrolment/', ''))
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, code.replaceAll('127.0.0.1:2113', `127.0.0.1:${cluster.port}`))
    }
    for (const file of copied) cpSync(join(example, file), join(folder, file))
    const main = join(folder, 'src/main.ts')
    writeFileSync(main, slowness + readFileSync(main, 'utf8'))
    const commands = blocksOf(page).filter(({ language }) => language === 'sh')
    const codes = commands.slice(installing).map(({ code }) => waitingForList(code))
    await expectSessionToPass(codes, cluster, { cwd: folder, servicePort: await freePort() })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})

/** The list of courses lags behind the events. So wait for the list to catch up before each command that shows it. */
function waitingForList(code: string): string {
  return code.replaceAll(
    /^(curl \S+\/courses)\n# …?(.*)$/gm,
    (shown, request: string, list: string) =>
      `for _ in $(seq 300); do [[ $(${request}) = *'${list}' ]] && break; sleep 0.1; done\n${shown}`,
  )
}
