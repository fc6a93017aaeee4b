import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempDisposableSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { Command } from 'commander'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { createProgram } from '../../src/command-line/program.ts'
import { readNodeConfig } from '../../src/config/read-node-config.ts'
import { adapters, soloCluster, soloConfig, soloPeer } from '../fixtures/solo-config.ts'
import { runSynodHere } from './run-synod-here.ts'
import { main, runSynod, SynodProcess } from './run-synod.ts'

const nowhere = ['http://127.0.0.1:9']

describe('usage errors', () => {
  test.each([
    [['apend'], /Did you mean append\?/],
    [['read', '--limt', '3'], /Did you mean --limit\?/],
    [['read', '--limit', '0'], /an integer from 1 to/],
    [['read', '--from', 'soon'], /an integer from 0 to 2\^53-1/],
    [['read', '--nodes', 'localhost'], /"localhost" is not an http or https URL/],
    [['subscribe', '--from', '1', '--after', '2'], /cannot be used with/],
    [['append', 's'], /an event needs a type/],
    [['append', 's', 'T', '{x}'], /data is not JSON.*double quotes/],
    [['append', 's', 'T', '1', '--expected', 'none'], /any, noStream, streamExists/],
    [['append', 's', 'T', '1', '--expected', '7n'], /any, noStream, streamExists/],
    [['append', 's', 'T', '1', '--id', 'seven'], /id must be a UUID/],
    [['append', 's', 'T', '--skip', '3'], /--skip is only for JSON lines/],
    [['append', '--expected', 'any', '--tag', 'a'], /--tag, --expected are only for a single event/],
    [['read', 's', '--tag', 'x'], /--tag works only across all streams: leave out the stream/],
    [['streams', 'inof', 's'], /Did you mean info\?/],
    [['streams', 'metadata', 's', '--clear', '--max-age', '5'], /--clear removes all metadata: give it without other options/],
    [['streams', 'metadata', 's', '--custom', '[]'], /--custom must be a JSON object/],
    [['groups', 'create', 'g', '--from', 'now'], /a position, or end/],
    [['groups', 'create', 'g', '--partitions', '0'], /from 1 to 1024\./],
    [['groups', 'create', 'g', '--attempts', '0'], /from 1 to 1000000\./],
    [['groups', 'create', 'g', '--parked-max', '0'], /from 1 to 10000\./],
    [['limits', 'set', 'tagMax=3'], /there is no limit "tagMax": did you mean tagsMax\?/],
    [['limits', 'set', 'tagsMax=0'], /tagsMax must be an integer from 1 to 256/],
    [['limits', 'set', 'tagsMax'], /tagsMax must be an integer .*name=value/],
    [['restore', 'backups', '--config', 'n1.json', '--to-time', '2026-04-31T10:00:00Z'], /The date 2026-04-31 does not exist/],
    [['append', 's', 'T', '--subject', 'a', '--subject', 'b', '--timeout', '0.1'], /'--subject <subject>' takes only one value/],
    [['status', '--nodes', 'http://127.0.0.1:9', '--nodes=http://127.0.0.1:1'], /'--nodes <urls>' takes only one value/],
    [['certificates', 'node', '--config', 'a.json', '--config', 'b.json'], /'--config <file>' takes only one value/],
    [['demo', '--flights', '2000', '--flights', '3000', '--help'], /'--flights <count>' takes only one value/],
    [['limits', 'set', 'tagsMax=3', 'tagsMax=4', '--timeout', '0.1'], /tagsMax takes only one value/],
    [['backup', 'orders.tar.zst', '--timeout', '0.1'], /would be a folder.*synod backup -/],
    [['node', '--config', 'n1.json', '--lock', 'n1.json'], /It must end in \.lock/],
    [['backup', '', '--timeout', '0.1'], /It must not be empty/],
    [['subscribe', '--checkpoint-file', '', '--timeout', '0.1'], /It must not be empty/],
    [['append', '--source', '', '--timeout', '0.1'], /It must not be empty/],
    [['append', 's', 'T', '"caf\uFFFD"', '--timeout', '0.1'], /an argument is not UTF-8/],
    [['append', 's', 'T', '\uFFFD', '--content-type', 'image/png', '--timeout', '0.1'], /an argument is not UTF-8/],
    [['subjects', 'forget', 'm\uFFFDller', '--timeout', '0.1'], /an argument is not UTF-8/],
    [['completion', 'tcsh'], /bash, zsh, fish/],
    [['status', '--config', '/nowhere/node.json'], /\/nowhere\/node\.json cannot be read \(ENOENT\)/],
  ])('%j', async (given, message) => {
    const { code, out, err } = await runSynodHere(given, nowhere)
    expect(err).toMatch(message)
    expect({ code, out }).toEqual({ code: 2, out: '' })
  })

  test.each([
    [['status', '--nodes', 'http://ada:hunter2@n1:2113'], "'http://…@n1:2113' is invalid. A URL must have no user name"],
    [['status', '--nodes', 'http://ada:hunter2, hunter2/@hunter2@n1'], 'must have no user name'],
    [['status', '--nodes', 'ada:hunter2@n1'], 'must have no user name'],
    [['streams', 'list', '--node=http://ada:hunter2@n1'], "unknown option '--node=…'"],
    [['status', '--token=hunter2'], "unknown option '--token=…'"],
    [['status', 'postgres://ada:hunter2@db/synod'], 'postgres://…@db/synod'],
    [['status', '-phunter2'], "unknown option '-p…'"],
    [['status', '--nodes', 'hunter2@n1'], "'…@n1'"],
    [['status', '--nodes', 'ada:hunter2 hunter2@n1'], "option '--nodes <urls>' argument '…@n1' is invalid"],
    [['status', "ada:hunter2' hunter2 @n1"], 'got 1: …@n1'],
    [['ada:hunter2 hunter2@n1'], "unknown command '…@n1'"],
    [['status', '--ada:hunter2 hunter2@n1'], "unknown option '…@n1'"],
    [['verify', 'postgres://db/synod?user=ada&password=hunter2'], "synod?…' is invalid"],
    [['verify', 'postgres://db/synod?secret=hunter2&password=hunter2@hunter2'], "'postgres://…@…' is invalid"],
    [['status', '--nodes', 'http://ada:hunter2&token=hunter2@n1'], "'http://…@…' is invalid"],
    [['status', '--nodes', 'http://n1/#key=hunter2'], "#…' is invalid"],
    [['status', "postgres://db?password='a hunter2'"], 'postgres://db?…'],
    [['status', 'password="a hunter2"'], 'password=…'],
    [['status', 'Host=db;Password = hunter2'], 'Password = …'],
    [['status', "host=db password='hunter2 hunter2'"], 'got 1: host=db password=…'],
    [['status', '--nodes', 'http://127.0.0.1:1/?access_token=hunter2'], "?…' is invalid. A URL must have no query"],
    [['limits', 'set', 'postgres://ada:hunter2=hunter2@db'], 'write each limit as name=value'],
    [['status', '@synod/consensus-raft'], 'got 1: @synod/consensus-raft'],
  ])('the error for %j shows no password', async (given, message) => {
    const { code, err } = await runSynodHere(given, nowhere)
    expect(err).not.toContain('hunter2')
    expect(err).toContain(message)
    expect(code).toBe(2)
  })

  test.each([
    'status --config',
    'status --token-file',
    'init --new --config',
    'append --from-file',
    'append-writes',
    'verify',
    'restore --config n1.json',
    'access list --config',
    'certificates authority --config',
  ])('%s refuses a URL instead of a path, and shows no password', async (command) => {
    const { code, err } = await runSynodHere([...command.split(' '), 'postgres://ada:hunter2@db/synod'], nowhere)
    expect(err).not.toContain('hunter2')
    expect(err).toMatch(/'postgres:\/\/…@db\/synod' is invalid.*It must be a path on this machine, not a URL/)
    expect(code).toBe(2)
  })

  test('a token that is passed to --token-file by mistake is not printed', async () => {
    const { out, err } = await runSynodHere(['status', '--token-file', 'hunter2'.padEnd(43, 'x')], nowhere)
    expect(err).toMatch(/^error: the token file cannot be read/)
    expect(out + err).not.toContain('hunter2')
  })

  test.each(['read --type a --type b', 'members force n3 --without n1 --without n2', 'read --limit 1 --limit 1 --json --json'])(
    '%s is accepted, because no value is lost',
    async (command) => {
      const { err } = await runSynodHere([...command.split(' '), '--config', '/nowhere/node.json'], nowhere)
      expect(err).toContain('node.json cannot be read')
    },
  )

  test('a command has --help', async () => {
    const { code, out } = await runSynodHere(['groups', 'create', '--help'], nowhere)
    expect(out).toMatch(/Usage: synod groups create[^]*Examples:\n.*synod/)
    expect(code).toBe(0)
  })
})

describe('every command', () => {
  const page = readFileSync(join(import.meta.dirname, '..', '..', '..', '..', 'docs', 'command-line.md'), 'utf8')
  const commandsOf = (parent: Command): Command[] => parent.commands.flatMap((command) => [command, ...commandsOf(command)])
  const elsewhere = ['start', 'demo', 'node', 'init']
  const named = commandsOf(createProgram()).map((command): [string, Command] => {
    const outer = command.parent?.parent ? `${command.parent.name()} ` : ''
    return [`${outer}${command.name()}`, command]
  })

  test.each(named)('%s has help with examples', (_, command) => {
    let help = ''
    command.configureOutput({ writeOut: (text) => (help += text) }).outputHelp()
    expect(help).toMatch(/Examples:\n.*synod/)
  })

  test.each(named.filter(([name]) => !elsewhere.includes(name)))('%s and its options are in docs/command-line.md', (name, command) => {
    const words = [name.includes(' ') ? `synod ${name}` : name, ...command.options.map(({ long }) => long ?? '')]
    expect(words.filter((word) => !new RegExp(`(^|[\\s(])\`?${word}\\b`, 'm').test(page))).toEqual([])
  })
})

// These run concurrently, each in a process of its own, because they wait for a node.
describe.concurrent('if no node can be reached', () => {
  test.each([
    [['append', 's', 'T', '--timeout', '1']],
    [['append', '--timeout', '1']],
    [['read', '--timeout', '1']],
    [['subscribe', '--timeout', '1']],
    [['append-writes', '--timeout', '1']],
    [['streams', 'info', 's', '--timeout', '1']],
    [['groups', 'consume', 'g', '--timeout', '1']],
    [['status']],
  ])('%j fails with the code unavailable', async (given) => {
    const { code, out, err } = await runSynod(
      [...given, '--json'],
      nowhere,
      given[0] === 'append-writes'
        ? '{"writes":[{"stream":"s","events":[{"type":"T","data":1}]}]}'
        : '{"stream":"s","type":"T","data":1}\n',
    )
    expect(JSON.parse(err)).toMatchObject({ kind: 'error', code: 'unavailable', exitCode: 69 })
    expect({ code, out }).toEqual({ code: 69, out: '' })
  })
})

test('an unreadable or invalid input fails with the reason', { timeout: 60_000 }, async () => {
  const given = [
    ['append', '--from-file', '/nowhere/lines.jsonl'],
    ['append', '--from-file', tmpdir()],
    ['append', 's', 'T', '-'],
  ]
  const inputs = ['', '', ' '.repeat(9 * 1024 * 1024)]
  const messages = [/lines\.jsonl cannot be read: ENOENT/, /it is a folder/, /more than 8388608 bytes/]
  given.push(['append-writes'], ['append-writes'], ['append-writes', '/nowhere/a.json'])
  inputs.push('{', '{"writes": [{"stream": "s", "event": []}]}', '')
  messages.push(/standard input is not JSON/, /writes\.0\.events: /, /a\.json cannot be read: ENOENT/)
  for (const [index, message] of messages.entries()) {
    const { code, err } = await runSynodHere(given[index] ?? [], nowhere, inputs[index])
    expect(err).toMatch(message)
    expect(code).toBe(1)
  }
})

test.for([['append', 's', 'T', '-'], ['append-writes']])(
  'a signal ends %s while it reads standard input',
  { timeout: 15_000 },
  async (given, { onTestFinished }) => {
    const { child, ended } = new SynodProcess(given, { SYNOD_NODES: nowhere.join() })
    onTestFinished(() => void child.kill('SIGKILL'))
    // This is more than a pipe holds, so the write only completes once the command is reading.
    await new Promise((resolve) => child.stdin.write(' '.repeat(4 * 1024 * 1024), resolve))
    child.kill('SIGINT')
    expect(await ended).toEqual({ code: 130, out: '', err: '' })
  },
)

test('a signal ends append-writes while it reads a named pipe', { timeout: 30_000 }, async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-pipe-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const pipe = join(folder, 'writes.pipe')
  spawnSync('mkfifo', [pipe])
  const { child, ended } = new SynodProcess(['append-writes', pipe], { SYNOD_NODES: nowhere.join() })
  onTestFinished(() => void child.kill('SIGKILL'))
  // Opening completes only once the command has opened the other end.
  await using _writer = await open(pipe, 'w')
  child.kill('SIGINT')
  expect(await ended).toEqual({ code: 130, out: '', err: '' })
})

test.for([['append'], ['append', 's', 'T', '-', '--content-type', 'image/png']])(
  'a folder is refused as standard input: %j',
  async (given) => {
    await using folder = await open(tmpdir())
    const env = { ...process.env, SYNOD_NODES: nowhere.join() }
    const { status, stderr } = spawnSync(process.execPath, [main, ...given, '--timeout', '0.1'], {
      env,
      stdio: [folder.fd],
      encoding: 'utf8',
    })
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('standard input cannot be read: it is a folder') })
  },
)

test('a checkpoint file with a malformed checkpoint is refused by name', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-checkpoint-'))
  const file = join(folder.path, 'checkpoint.json')
  writeFileSync(file, '{"stream":null,"checkpoint":"zz"}')
  const { code, err } = await runSynodHere(['subscribe', '--checkpoint-file', file], nowhere)
  expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining(`${file} is not a checkpoint file`) })
})

test('--config says why the URL of a peer cannot be used', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-url-'))
  const file = join(folder.path, 'n1.json')
  writeFileSync(file, JSON.stringify(soloConfig('n1', { peers: { n1: { ...soloPeer, url: 'http://127.0.0.1:9/a,b' } } })))
  const { code, err } = await runSynodHere(['status', '--config', file], nowhere)
  expect({ code, err }).toEqual({ code: 2, err: expect.stringMatching(/n1\.json: peers: "b" is not an http or https URL/) })
})

test('an endless input is refused', async () => {
  const { code, err } = await runSynodHere(['append-writes', '/dev/zero'], nowhere)
  expect({ code, err }).toEqual({ code: 1, err: 'error: /dev/zero has more than 67108864 bytes\n' })
})

test('Ctrl-C removes the folder into which an archive is being unpacked', async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-unpacking-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const unpacked = (): string[] => readdirSync(folder).filter((name) => name.startsWith('synod-backup-'))
  const { child, ended } = new SynodProcess(['verify', '-'], { TMPDIR: folder })
  await expect.poll(unpacked).toHaveLength(1)
  child.kill('SIGINT')
  await ended
  expect(child.signalCode).toBe('SIGINT')
  expect(unpacked()).toEqual([])
})

test(
  'Ctrl-C ends verify even as process 1 of a container, where a signal without a handler is ignored',
  { timeout: 60_000 },
  async ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-unpacking-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent('process.kill = () => true')}`
    const { child } = new SynodProcess(['verify', '-'], { TMPDIR: folder, NODE_OPTIONS })
    onTestFinished(() => void child.kill('SIGKILL'))
    await expect.poll(() => readdirSync(folder).join()).toContain('synod-backup-')
    child.kill('SIGINT')
    await expect.poll(() => child.exitCode).toBe(130)
  },
)

test('a Node.js that is older than "engines" allows gets a message instead of a stack trace', async () => {
  const { engines } = JSON.parse(readFileSync(join(main, '../../package.json'), 'utf8')) as { engines: { node: string } }
  const oldest = Number(engines.node.replace('>=', ''))
  const runWith = (version: string) => {
    const preload = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`
    const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import="data:text/javascript,${encodeURIComponent(preload)}"`
    return new SynodProcess(['--version'], { NODE_OPTIONS }).ended
  }
  const refused = ['24.8.0', `${oldest - 1}.9.0`]
  const accepted = [`${oldest}.0.0`, `${oldest + 1}.0.0`]
  expect(await Promise.all([...refused, ...accepted].map(runWith))).toMatchObject([
    ...refused.map((version) => ({
      code: 78,
      out: '',
      err: `error: Synod needs Node.js ${oldest} or newer, but this is ${version}: upgrade Node.js\n`,
    })),
    ...accepted.map(() => ({ code: 0, err: '' })),
  ])
})

test.for(['{"id": 1}', 'null', '{"peers": null}'])('init --new names the invalid config %s, not its temporary copy', async (config) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-init-'))
  writeFileSync(join(folder.path, 'n1.json'), config)
  const { err } = await runSynodHere(['init', '--new', '--config', join(folder.path, 'n1.json')], nowhere)
  expect(err).toContain('n1.json')
  expect(err).not.toContain('n1.json.synod-tmp')
})

test('init --new creates new ids even if the config begins with a byte order mark', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-init-'))
  const file = join(folder.path, 'n1.json')
  const config = soloConfig('n1', { store: { package: adapters, options: { disk: crypto.randomUUID() } } })
  writeFileSync(file, `\uFEFF${JSON.stringify(config)}`)
  expect(await runSynodHere(['init', '--new', '--config', file], nowhere)).toMatchObject({ code: 0 })
  expect(readNodeConfig(file).cluster).not.toBe(soloCluster)
})

test('--new is refused if SYNOD_CLUSTER would replace the new id', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-init-'))
  writeFileSync(join(folder.path, 'n1.json'), '{}')
  vi.stubEnv('SYNOD_CLUSTER', 'ab'.repeat(16))
  const { err } = await runSynodHere(['init', '--new', '--config', join(folder.path, 'n1.json')], nowhere)
  expect(err).toContain('without SYNOD_CLUSTER')
})

test('PID 1 in a container exits if it receives SIGTERM while it is loading its code', async () => {
  // `process.emit` has no effect if there is no listener, just like a signal that PID 1 does not handle.
  const preload = `import { registerHooks } from 'node:module'
    Object.defineProperty(process, 'pid', { value: 1 })
    registerHooks({ resolve(specifier, context, next) {
      if (specifier.includes('/program')) process.emit('SIGTERM', 'SIGTERM')
      return next(specifier, context)
    } })`
  const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent(preload)}`
  expect(await new SynodProcess(['node', '--config', '/nowhere'], { NODE_OPTIONS }).ended).toEqual({ code: 143, out: '', err: '' })
})

test.for([['completion', 'bash'], ['--help']])('%s succeeds if the reader of its output has gone away', async (given) => {
  const { child, ended } = new SynodProcess(given, {})
  child.stdout.destroy()
  expect(await ended).toEqual({ code: 0, out: '', err: '' })
})

test.skipIf(!existsSync('/dev/full'))('a command that needs no cluster fails if its output cannot be written', () => {
  const { status, stderr } = spawnSync('bash', ['-c', '"$0" "$1" completion bash > /dev/full', process.execPath, main], {
    encoding: 'utf8',
  })
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringMatching(/^error: the output cannot be written: ENOSPC.*\n$/) })
})

test.skipIf(!existsSync('/dev/full'))('a node exits with the right code even if its log cannot be written', () => {
  const { status } = spawnSync('bash', ['-c', '"$0" "$1" node --config /nowhere 2> /dev/full', process.execPath, main])
  expect(status).toBe(78)
})

test.for([
  { given: ['verify', '/nowhere'], code: 'invalid_input', message: /there is no backup in \/nowhere/ },
  { given: ['verify', '/no where'], code: 'invalid_input', message: /synod backup '\/no where'/ },
  { given: ['access', 'list', '--config', '/nowhere/node.json'], code: 'failure', message: /cannot be read/ },
])('$given.0 prints its error as JSON with --json', async ({ given, code, message }) => {
  const { err, ...rest } = await runSynodHere([...given, '--json'], nowhere)
  expect(JSON.parse(err)).toEqual({ kind: 'error', code, message: expect.stringMatching(message), exitCode: 1 })
  expect(rest).toEqual({ code: 1, out: '' })
})

test('a file system error is printed without a stack trace', async () => {
  const { code, err } = await runSynodHere(['backup', join(main, 'backups')], nowhere)
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(/^error: ENOTDIR.*backups'\n$/) })
})

test('a command that waits says why', async () => {
  const { err } = await runSynod(['read', '--timeout', '4'], nowhere)
  expect(err).toMatch(/no answer yet from http:\/\/127\.0\.0\.1:9.*still trying/)
})

describe('bash completion', () => {
  let folder: string
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'synod-completion-'))
    return () => rmSync(folder, { recursive: true })
  })

  /** Returns what bash offers for these words. The last word is the one being typed. */
  async function offered(...words: string[]): Promise<string[]> {
    const { out } = await runSynodHere(['completion', 'bash'], nowhere)
    const ask = 'COMP_WORDS=(synod "$@"); COMP_CWORD=$#; _synod; printf "%s\\n" "${COMPREPLY[@]}"'
    const { stdout, stderr } = spawnSync('bash', ['-c', `${out}\n${ask}`, 'bash', ...words], { cwd: folder, encoding: 'utf8' })
    expect(stderr).toBe('')
    return stdout.split('\n').filter((word) => word !== '')
  }

  test('completes commands, options, values and files', async () => {
    writeFileSync(join(folder, 'two words.json'), '')
    expect(await offered('st')).toEqual(['streams', 'status', 'start'])
    expect(await offered('')).toEqual(expect.arrayContaining(['append', 'read', 'subscribe', 'status', 'completion', '--help']))
    expect(await offered('read', '--l')).toEqual(['--limit', '--local'])
    expect(await offered('start', '--paxos', '')).toEqual(['basic', 'multi'])
    expect(await offered('completion', 'z')).toEqual(['zsh'])
    expect(await offered('subscribe', '--checkpoint-file', 'tw')).toEqual(['two words.json'])
    expect(await offered('append', '--id', '')).toEqual([])
    expect(await offered('streams', '')).toEqual(['--help', 'list', 'info', 'metadata', 'delete'])
    expect(await offered('groups', 'c')).toEqual(['create', 'consume'])
    expect(await offered('groups', 'create', '--parti')).toEqual(['--partition-by-tag', '--partitions'])
    expect(await offered('streams', '--json', 'delete', '--e')).toEqual(['--expected'])
  })

  test('completes paths that are arguments, and values after an equals sign', async () => {
    mkdirSync(join(folder, 'my backups'))
    expect(await offered('verify', 'my')).toEqual(['my backups'])
    expect(await offered('verify', '--j')).toEqual(['--json'])
    expect(await offered('read', 'my')).toEqual([])
    // For bash, the equals sign is a word of its own.
    expect(await offered('start', '--paxos', '=', 'b')).toEqual(['basic'])
    expect(await offered('start', '--paxos', '=')).toEqual(['basic', 'multi'])
  })

  test.runIf(process.platform === 'linux')('adds a slash to a folder, but not to a command with the same name', async () => {
    mkdirSync(join(folder, 'certificates'))
    writeFileSync(join(folder, 'script'), (await runSynodHere(['completion', 'bash'], nowhere)).out)
    const env = { PATH: process.env.PATH, HOME: folder }
    // An interactive shell needs a session of its own, or it would take over the terminal.
    const bash = spawn('bash', ['--norc', '-i'], { cwd: folder, env, detached: true, stdio: ['pipe', 'pipe', 'ignore'] })
    bash.stdin.end('unset HISTFILE; . ./script; synod() { echo "$*"; }\nsynod cert\t\nsynod node --config cert\t\n')
    expect(await text(bash.stdout)).toBe('certificates\nnode --config certificates/\n')
  })

  test('the script for zsh loads the completion system if the startup file has not done so', async () => {
    expect((await runSynodHere(['completion', 'zsh'], nowhere)).out).toMatch(/&& compinit.*\ncompdef /)
  })

  test('the scripts for zsh and fish also contain commands, options and values', async () => {
    for (const shell of ['zsh', 'fish']) {
      const { code, out } = await runSynodHere(['completion', shell], nowhere)
      expect(code).toBe(0)
      for (const word of ['append', 'subscribe', 'checkpoint-file', 'in-flight', 'basic multi', 'metadata', 'partition-by-tag'])
        expect(out).toContain(word)
    }
  })
})
