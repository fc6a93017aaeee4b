/**
 * Runs the shell commands of a documentation page against a real cluster, in one shell session. The page gives the
 * expected output in comments on their own lines: `# {"position":1,…}`. A comment that begins with a capital letter is
 * an explanation, not output.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import { processGroup } from '@synod/local-servers'
import { expect } from 'vitest'
import { operatingPort } from '../../src/config/operating-address.ts'
import { main } from '../command-line/run-synod.ts'
import type { LocalCluster } from '../fixtures/local-cluster.ts'

/**
 * In the session, `npx -y pnpm@12 start` does nothing, because the cluster is already running. `curl` also prints the
 * status, to standard error. A subscription (`-N`) does not end, so it is cut off after three seconds unless it runs in
 * the background. All output goes through one pipe, because output from two pipes could be read out of order.
 */
const prelude = String.raw`
exec 2>&1
synod() { "$SYNOD_TEST_NODE" "$SYNOD_TEST_MAIN" "$@"; }
npx() {
  if [ "$1" = synod ]; then shift; elif [ "$3" = synod ]; then shift 3; elif [ "$3" = start ]; then return; else command npx "$@"; return; fi
  synod "$@"
}
curl() {
  local limit=60
  if [ $BASHPID = $$ ] && [[ " $* " = *N\ * ]]; then limit=3; fi
  command curl -s --max-time $limit -w '%{stderr}\n%{http_code}\n' "$@"
}
trap 'code=$?; [ $code = 28 ] || echo "FAILED with $code: $BASH_COMMAND"' ERR
`

/**
 * Runs the commands, and fails the test if a command fails, if there is an HTTP status of 400 or higher that the page
 * does not mention, or if an expected line is not printed. If the page starts a service on port 3000, `servicePort` is
 * used instead.
 */
export async function expectSessionToPass(
  blocks: readonly string[],
  { port, urls }: LocalCluster,
  { cwd = tmpdir(), servicePort = 0 }: { readonly cwd?: string; readonly servicePort?: number } = {},
): Promise<void> {
  const atService = blocks.join('\n').replaceAll('127.0.0.1:3000', `127.0.0.1:${servicePort}`)
  const code = atService.replaceAll(/127\.0\.0\.1:2([12])1([3-5])\b/g, (_, kind: string, digit: string) => {
    const own = port + Number(digit) - 3
    return `127.0.0.1:${kind === '1' ? own : operatingPort(own)}`
  })
  const environment = {
    PATH: `${dirname(process.execPath)}:${process.env['PATH']}`,
    PORT: String(servicePort),
    SYNOD_NODES: urls.join(','),
    SYNOD_TEST_NODE: process.execPath,
    SYNOD_TEST_MAIN: main,
  }
  const shell = spawn('bash', ['-c', `${prelude}${code}`], {
    cwd,
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true, // the leader of a process group
  })
  const group = processGroup(shell)
  const closed = once(shell, 'close')
  let printed = ''
  shell.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text))
  await once(shell, 'exit')
  // The commands may have left processes running in the background.
  group.signal('SIGKILL')
  await closed
  const mentioned = [...code.matchAll(/^.*#.*\b([45]\d\d)\b/gm)].map(([, status]) => status)
  const failed = printed.split('\n').filter((line) => {
    if (!/^[45]\d\d$/.test(line)) return line.startsWith('FAILED')
    return mentioned.splice(mentioned.indexOf(line), 1)[0] !== line
  })
  const problems = [...new Set(failed), ...missingFrom(printed, code).map((line) => `not printed: ${line}`)]
  // The problems come first in the message, because the summary of `.ci/run` shows only its start, and no diff.
  expect(problems, `${problems.join('\n')}\n\nThe commands printed:\n${printed}`).toEqual([])
}

/**
 * Every expected line must be printed after the one before it. `…` stands for anything. A line that ends with
 * `(a moment later)` comes from a background process, so the following lines may overtake it.
 */
function missingFrom(printed: string, code: string): string[] {
  let at = 0
  return [...code.matchAll(/^# (?!\p{Lu}(?!TTP))(.*?)(?: {3,}.*)?$/gmu)].flatMap(([comment, line = '']) => {
    const [, status = '', body = line] = /^(\d{3}) (\{.*)$/.exec(line) ?? []
    const parts = body.split('…').map((part) => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`))
    const found = new RegExp(`${parts.join('.*')}${status === '' ? '' : `[^]*?\n${status}\n`}`, 'g')
    found.lastIndex = at
    if (!found.test(printed)) return [line]
    if (!comment.endsWith('(a moment later)')) at = found.lastIndex
    return []
  })
}
