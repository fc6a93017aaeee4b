import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempDisposableSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { openProxy, type SmallProxy } from '../fixtures/small-proxy.ts'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'
import { runSynodHere } from './run-synod-here.ts'
import { jsonLines, main, runSynod, SynodProcess, type SynodResult } from './run-synod.ts'
import { testStreamCommands } from './stream-commands.ts'

describe('the command line and a cluster', { timeout: 60_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-commands-'))
  let cluster: LocalCluster
  beforeAll(async () => {
    cluster = await startCluster({ nodes: 1 })
  }, 120_000)
  afterAll(async () => {
    await cluster?.remove()
    rmSync(folder, { recursive: true, force: true })
  }, 60_000)

  const synod = (given: readonly string[], input = ''): Promise<SynodResult> => runSynodHere(given, cluster.urls, input)
  const started = (given: readonly string[]): SynodProcess => new SynodProcess(given, { SYNOD_NODES: cluster.urls.join(' ') })
  /** Opens a proxy that does not reveal which node is behind it, so that `compare` takes it for a second node. */
  const openTwin = (): Promise<SmallProxy> =>
    openProxy(Number(new URL(cluster.url('n1')).port), ({ url }) => (url?.endsWith('/node') ? 404 : undefined))

  test('append and read print text, or JSON with --json', async () => {
    const id = '6f1c2f0e-6c3f-4a52-9a53-0d6b7d1f7a11'
    const more = ['--metadata', '{"by":"ada"}', '--tag', 'x', '--tag', 'y z', '--id', id]
    const first = await synod(['append', 'orders', 'Placed', '{"total":12345678901234567890}', ...more, '--expected', 'noStream'])
    expect(first).toMatchObject({ code: 0, out: 'appended at revision 0, position 1\n', err: '' })
    const second = await synod(['append', 'orders', 'Paid', '-', '--json', '--expected', '0'], '{"by":"card"}')
    expect(second).toMatchObject({ code: 0, out: '{"stream":"orders","revision":1,"position":2}\n' })
    // Numbers are stored as they were written.
    const page = await (await fetch(`${cluster.urls[0]}/streams/orders`)).text()
    expect(page).toContain('"data":{"total":12345678901234567890}')

    const read = await synod(['read', 'orders', '--json', '--backward'])
    const [paid, placed] = jsonLines(read.out)
    expect(paid).toMatchObject({ stream: 'orders', revision: 1, position: 2, type: 'Paid', data: { by: 'card' }, metadata: null, tags: [] })
    expect(placed).toMatchObject({ id, metadata: { by: 'ada' }, tags: ['x', 'y z'], recordedAt: expect.stringMatching(/^\d{4}-.*Z$/) })
    const text = await synod(['read', '--from', '2', '--limit', '1', '--local'])
    expect(text.out).toMatch(/^\S+ \S+Z +2 {2}orders@1 +Paid +\{"by":"card"\}\n$/)
  })

  test('a command with --config does not change another cluster', async () => {
    using own = mkdtempDisposableSync(join(tmpdir(), 'synod-config-'))
    const runFor = async (id: string, command: string): Promise<SynodResult> => {
      const { file } = await writeSoloConfig(own.path, { cluster: id })
      return synod([...command.split(' '), '--config', file, '--nodes', cluster.url('n1')])
    }
    const { cluster: id } = JSON.parse((await synod(['status', '--json'])).out) as { cluster: string }
    // On a busy machine, the command may time out before the node has said which cluster it belongs to.
    await expect
      .poll(() => runFor('ab'.repeat(16), 'append guarded Guarded {} --timeout 0.5'), { timeout: 30_000, interval: 500 })
      .toMatchObject({ code: 69, err: expect.stringContaining(`it belongs to cluster ${id}`) as string })
    expect(await runFor(id, 'append guarded Guarded {} --expected noStream')).toMatchObject({ code: 0 })
  })

  test('read prints the stored text unchanged, one event per line', async () => {
    const data = '{"b": 12345678901234567890.10,\r\n"1": "\\ud800", "b": 1e400}'
    const body = `[{"type": "T", "data": ${data}, "metadata": [9007199254740993]}]`
    expect((await fetch(`${cluster.urls[0]}/streams/exact`, { method: 'POST', body })).status).toBe(201)
    const stored = '"data":{"b": 12345678901234567890.10,  "1": "\\ud800", "b": 1e400},"metadata":[9007199254740993],"tags":[]'
    const read = await synod(['read', 'exact', '--json'])
    expect(read.out).toContain(stored)
    expect(await (await fetch(`${cluster.urls[0]}/streams/exact`)).text()).toBe(`{"events":[${read.out.trimEnd()}]}`)
    expect(jsonLines(read.out)).toHaveLength(1)
    const subscribed = await synod(['subscribe', 'exact', '--json', '--until-caught-up'])
    expect(subscribed.out).toContain(stored)
    expect(jsonLines(subscribed.out)).toMatchObject([{ kind: 'event', event: { stream: 'exact', revision: 0 } }, { kind: 'caughtUp' }])
    expect((await synod(['read', 'exact'])).out).toContain('12345678901234567890.10')
    // The output can be piped back in, to another stream.
    const copy = read.out.replace('"exact"', '"copy"').replace(/"id":"[^"]*",/, '')
    expect(await synod(['append'], copy)).toMatchObject({ code: 0 })
    expect((await synod(['read', 'copy', '--json'])).out).toContain('[9007199254740993]')
  })

  test('bytes can be appended from standard input, printed as base64, and appended again', async () => {
    const given = ['append', 'photos', 'Taken', '-', '--content-type', 'image/png', '--metadata', '1']
    expect(await synod(given, 'PNG\n')).toMatchObject({ code: 0, err: '' })
    expect((await synod(['read', 'photos'])).out).toMatch(/Taken +image\/png \(4 bytes\) {2}metadata 1\n$/)
    const read = await synod(['read', 'photos', '--json'])
    expect(jsonLines(read.out)[0]).toMatchObject({ contentType: 'image/png', dataBase64: 'UE5HCg==', metadata: 1 })
    expect(await (await fetch(`${cluster.urls[0]}/streams/photos`)).text()).toBe(`{"events":[${read.out.trimEnd()}]}`)
    expect(await synod(['append'], read.out.replace('"photos"', '"copies"'))).toMatchObject({ code: 0 })
    const { stream: _, ...event } = jsonLines((await synod(['read', 'copies', '--json'])).out)[0] ?? {}
    expect(jsonLines(read.out)[0]).toMatchObject({
      ...event,
      position: expect.any(Number) as number,
      recordedAt: expect.any(String) as string,
    })
    const document = { writes: [{ stream: 'photos', events: [{ type: 'Taken', dataBase64: 'AA==', contentType: 'a/b' }] }] }
    expect(await synod(['append-writes'], JSON.stringify(document))).toMatchObject({ code: 0 })
    const both = { writes: [{ stream: 'photos', events: [{ type: 'Taken', data: 1, dataBase64: 'AA==' }] }] }
    expect((await synod(['append-writes'], JSON.stringify(both))).err).toContain('dataBase64 and data cannot be combined')
  })

  test('append-writes refuses a key that appears twice, because the second one could drop a check', async () => {
    const writes = '{"writes":[{"stream":"orders","expected":"noStream","expected":"any","events":[{"type":"T","data":1}]}]}'
    expect(await synod(['append-writes'], writes)).toMatchObject({
      code: 1,
      err: 'error: standard input: writes.0.expected appears twice\n',
    })
  })

  test('append-writes reports a mistake in its document as a failure, on one line', async () => {
    const append = (stream: string, event: object): Promise<SynodResult> =>
      synod(['append-writes'], JSON.stringify({ writes: [{ stream, events: [event] }] }))
    expect(await append('$reserved', { type: 'T', data: 1 })).toMatchObject({
      code: 1,
      err: expect.stringMatching(/^error: .*reserved.*\n$/) as string,
    })
    expect(await append('two\nlines', { type: 'T' })).toMatchObject({
      code: 1,
      err: expect.stringMatching(/^error: .*data is missing.*\n$/) as string,
    })
  })

  test('control characters are escaped', async () => {
    await synod(['append', 'evil\u001b[2J', 'T', '"\\u001b[31m\u202e"'])
    const { out } = await synod(['read', 'evil\u001b[2J'])
    expect(out).toContain('evil\\u001b[2J@0')
    expect(out).toContain('"\\u001b[31m\\u202e"')
    const writes = JSON.stringify({ writes: [{ stream: 'evil\u001b[2J', events: [{ type: 'T', data: 1 }] }] })
    expect((await synod(['append-writes'], writes)).out).toContain('evil\\u001b[2J@1')
    expect((await synod(['append-writes'], '\u001b[2J')).err).toMatch(/^error: standard input is not JSON \P{Cc}*\n$/u)
  })

  test('with --json, control characters are escaped for a terminal, and are printed as stored for a program', async () => {
    // JSON allows these characters in a string, but a terminal may obey them. U+009B is the same as `ESC [`.
    const evil = '\u009b2J\u202e'
    await synod(['append', `sly${evil}`, 'T', `"${evil}"`])
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(',') }
    const command = `${process.execPath} ${main} read --prefix sly --json`
    const { stdout } = spawnSync('script', ['-qec', command, '/dev/null'], { env, encoding: 'utf8', timeout: 20_000 })
    expect(stdout).not.toMatch(/[\u009b\u202e]/)
    expect(JSON.parse(stdout)).toMatchObject({ stream: `sly${evil}`, data: evil })
    expect((await synod(['read', '--prefix', 'sly', '--json'])).out).toContain(`"data":"${evil}"`)
    const { err } = await synod(['append', `sly${evil}`, 'T', '--expected', 'noStream', '--json'])
    expect(err).not.toMatch(/[\u009b\u202e]/)
    expect(JSON.parse(err)).toMatchObject({ stream: `sly${evil}` })
  })

  test.each(['', '--json'])('verify %s escapes the name of a backup for a terminal', (option) => {
    using backups = mkdtempDisposableSync(join(tmpdir(), 'synod-backups-'))
    writeFileSync(join(backups.path, `2026-12-24T03-05-00.000Z_n\u009b2J_${'0'.repeat(64)}.backup`), '')
    const command = `${process.execPath} ${main} verify ${backups.path} ${option}`
    const { stdout } = spawnSync('script', ['-qec', command, '/dev/null'], { encoding: 'utf8', timeout: 20_000 })
    expect(stdout).toContain('n\\u009b2J')
    expect(stdout).not.toContain('\u009b')
  })

  test('each kind of error has its own exit code', async () => {
    const ended = (given: readonly string[], input?: string): Promise<SynodResult> => runSynod(given, cluster.urls, input)
    const conflict = await ended(['append', 'orders', 'Placed', '--expected', 'noStream', '--json'])
    expect(conflict).toMatchObject({ code: 3, out: '' })
    expect(JSON.parse(conflict.err)).toMatchObject({
      kind: 'error',
      code: 'wrong_expected_revision',
      stream: 'orders',
      expected: 'noStream',
      actual: 1,
      exitCode: 3,
    })
    expect(await ended(['read', 'nothing'])).toMatchObject({
      code: 4,
      out: '',
      err: expect.stringMatching(/stream "nothing" does not exist/),
    })
    const large = await ended(['append', 'large', 'T', '-'], JSON.stringify('x'.repeat(1_100_000)))
    expect(large).toMatchObject({ code: 1, err: expect.stringMatching(/error: .*1048576|1 MiB/) })
  })

  test('it is not an error if the reader of the output ends early', async () => {
    const lines = Array.from({ length: 3000 }, (_, n) => JSON.stringify({ stream: 'many', type: 'T', data: { n, text: 'x'.repeat(200) } }))
    expect(await synod(['append'], lines.join('\n'))).toMatchObject({ code: 0 })
    const piped = '"$0" "$1" read many | head -n 2; echo "codes ${PIPESTATUS[*]}"'
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(',') }
    const { stdout, stderr } = spawnSync('bash', ['-c', piped, process.execPath, main], { env, encoding: 'utf8' })
    expect(stdout.split('\n').slice(2)).toEqual(['codes 0 0', ''])
    expect(stderr).toBe('')
  })

  test('subscribe continues until Ctrl-C', async () => {
    const subscribed = started(['subscribe', 'live', '--json'])
    await subscribed.until(({ out }) => out.includes('caughtUp'))
    await synod(['append', 'live', 'T', '1'])
    await subscribed.until(({ out }) => out.includes('"revision":0'))
    subscribed.child.kill('SIGINT')
    const { code, out, err } = await subscribed.ended
    expect({ code, err }).toEqual({ code: 130, err: '' })
    const events = jsonLines(out).filter(({ kind }) => kind === 'event')
    expect(events).toMatchObject([{ event: { stream: 'live', revision: 0, type: 'T', data: 1 } }])
  })

  test('a checkpoint file is only valid for its own stream and log', async () => {
    const file = join(folder, 'position.json')
    const resume = ['subscribe', 'kept', '--until-caught-up', '--checkpoint-file', file]
    for (const n of [1, 2]) await synod(['append', 'kept', 'T', String(n)])
    const first = await synod(resume)
    expect(first).toMatchObject({ code: 0, err: expect.stringMatching(/caught up at position/) })
    expect(first.out.match(/kept@\d/g)).toEqual(['kept@0', 'kept@1'])
    await synod(['append', 'kept', 'T', '3'])
    expect((await synod(resume)).out.match(/kept@\d/g)).toEqual(['kept@2'])
    expect((await synod(resume)).out).toBe('')
    expect(readdirSync(folder)).toEqual(['position.json'])

    // The checkpoint is also saved while events arrive, so after `kill -9` at most one second's worth of events is
    // repeated.
    await synod(['append', 'kept', 'T', '4'])
    const killed = started(['subscribe', 'kept', '--checkpoint-file', file])
    await killed.until(({ out }) => out.includes('kept@3'))
    const { position } = jsonLines((await synod(['read', 'kept', '--backward', '--limit', '1', '--json'])).out)[0] as { position: number }
    await cluster.until('the checkpoint', 10_000, () =>
      Number.parseInt((JSON.parse(readFileSync(file, 'utf8')) as { checkpoint: string }).checkpoint, 10) >= position ? true : undefined,
    )
    killed.child.kill('SIGKILL')
    await killed.ended
    expect((await synod(resume)).out).toBe('')

    const other = await synod(['subscribe', 'orders', '--until-caught-up', '--checkpoint-file', file])
    expect(other).toMatchObject({ code: 1, err: expect.stringMatching(/is a checkpoint of stream "kept", not of stream "orders"/) })
    writeFileSync(file, JSON.stringify({ stream: 'kept', checkpoint: '1@0badc0de' }))
    expect(await synod(resume)).toMatchObject({
      code: 1,
      err: expect.stringMatching(/refuses the checkpoint in .*position.json: remove the file.*0badc0de/),
    })
    writeFileSync(file, 'something else')
    expect(await synod(resume)).toMatchObject({ code: 1, err: expect.stringMatching(/is not a checkpoint file/) })
  })

  test('compare refuses to compare a node with itself, even at two addresses', async () => {
    const url = cluster.url('n1')
    using proxy = await openProxy(Number(new URL(url).port))
    using twin = await openTwin()
    const refusal = { code: 2, out: '', err: expect.stringContaining('are the same node') }
    expect(await synod(['compare', url, proxy.url])).toEqual(refusal)
    expect(await synod(['compare', twin.url, `${twin.url}/`])).toEqual(refusal)
  })

  test('compare can begin at a position with more than nine digits', async () => {
    using twin = await openTwin()
    const { err } = await synod(['compare', cluster.url('n1'), twin.url, '--from', '1000000000'])
    // The position reaches the node, which answers that its log is not that long.
    expect(err).toContain('unknown_position')
  })

  test('the memory of append does not grow with the number of lines', async () => {
    const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --max-old-space-size=64`
    const appending = new SynodProcess(['append'], { SYNOD_NODES: cluster.urls.join(' '), NODE_OPTIONS })
    appending.child.stdin.end('\n'.repeat(1_000_000))
    expect(await appending.ended).toMatchObject({ code: 0, err: '' })
  })

  test('lines that an earlier run has appended count as already there, even if their stream has since been deleted', async () => {
    const append = (): Promise<SynodResult> => synod(['append', '--source', 'import'], '{"stream":"imported","type":"T","data":1}\n')
    expect((await append()).out).toMatch(/^appended 1 event /)
    await synod(['streams', 'delete', 'imported'])
    expect((await append()).out).toMatch(/^appended 0 events .*; 1 was already there\n$/)
  })

  test('a line counts as already there if an earlier line of its stream has the same id', async () => {
    const id = '0b1c2f0e-6c3f-4a52-9a53-0d6b7d1f7a11'
    const lines = [{ id, data: 1 }, { data: 2 }, { id, data: 3 }].map((line) => JSON.stringify({ stream: 'twice', type: 'T', ...line }))
    const { out } = await synod(['append', '--json'], lines.join('\n'))
    expect(jsonLines((await synod(['read', 'twice', '--json'])).out)).toMatchObject([{ data: 1 }, { data: 2 }])
    expect(jsonLines(out).slice(-2)).toMatchObject([
      { lines: [3], revision: 0, alreadyThere: true },
      { appended: 2, alreadyThere: 1 },
    ])
  })

  test('a refused line ends append, even if its input stays open', { timeout: 20_000 }, async ({ onTestFinished }) => {
    const appending = started(['append'])
    onTestFinished(() => void appending.child.kill('SIGKILL'))
    appending.child.stdin.write('{"stream":"open","type":"T","data":1,"expected":7}\n')
    expect(await appending.ended).toMatchObject({ code: 3, err: expect.stringContaining('line 1: ') })
  })

  test('a refused line ends append, even if its named pipe stays open', { timeout: 30_000 }, async ({ onTestFinished }) => {
    const pipe = join(folder, 'lines.pipe')
    spawnSync('mkfifo', [pipe])
    const appending = started(['append', '--from-file', pipe])
    onTestFinished(() => void appending.child.kill('SIGKILL'))
    await using writer = await open(pipe, 'w')
    await writer.write('{"stream":"open","type":"T","data":1,"expected":7}\n')
    expect(await appending.ended).toMatchObject({ code: 3, err: expect.stringContaining('line 1: ') })
  })

  test('two files that are both read as /dev/stdin are different sources', async () => {
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(',') }
    for (const file of ['monday.jsonl', 'tuesday.jsonl']) {
      writeFileSync(join(folder, file), '{"stream":"days","type":"Opened","data":1}\n')
      spawnSync('bash', ['-c', `"$0" "$1" append --from-file /dev/stdin < ${file}`, process.execPath, main], { env, cwd: folder })
    }
    expect((await synod(['streams', 'info', 'days'])).out).toContain('2 events')
  })

  test('a URL in --nodes may end in a slash', async () => {
    expect(await synod(['members', '--nodes', `${cluster.url('n1')}/`])).toMatchObject({ code: 0, err: '' })
  })

  test.skipIf(!existsSync('/dev/full'))('a command fails if its last output cannot be written', () => {
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(',') }
    const { status, stderr } = spawnSync('bash', ['-c', '"$0" "$1" limits > /dev/full', process.execPath, main], { env, encoding: 'utf8' })
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('the output cannot be written: ENOSPC') })
  })

  test('a command fails if its last output fits only partly into the file, and saves no checkpoint for it', async () => {
    await synod(['append', 'cut', 'T', JSON.stringify('x'.repeat(2000))])
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(','), NODE_DISABLE_COMPILE_CACHE: '1' }
    // The limit on the size of files has the same effect as a disk that becomes full in the middle of a write.
    const run = (command: string): unknown => {
      const script = `ulimit -f 1; "$0" "$1" ${command} > cut.txt`
      const { status, stderr } = spawnSync('bash', ['-c', script, process.execPath, main], { env, cwd: folder, encoding: 'utf8' })
      return { status, stderr }
    }
    const failure = { status: 1, stderr: expect.stringContaining('the output cannot be written: EFBIG') }
    expect.soft(run('read cut --json')).toEqual(failure)
    expect.soft(run('subscribe cut --until-caught-up --checkpoint-file cut.json')).toEqual(failure)
    expect(existsSync(join(folder, 'cut.json'))).toBe(false)
  })

  test('status prints the state of the cluster as JSON or as a table', async () => {
    const { code, out } = await synod(['status', '--json'])
    expect(code).toBe(0)
    expect(JSON.parse(out)).toMatchObject({
      leader: 'n1',
      protocol: '@synod/consensus-paxos',
      nodes: [{ id: 'n1', role: 'leader', state: 'serving', pid: expect.any(Number), lag: 0, appendsPerSecond: 0 }],
    })
    const table = await synod(['status'])
    expect(table.out).toMatch(
      /\nnode +role +state +version +pid +decided +applied +lag +position +appends\/s +url\nn1 +leader +serving +\S+ +\d+ /,
    )
  })

  test('status repeats until Ctrl-C', async () => {
    const looking = started(['status', '--json', '--interval', '0.2'])
    await looking.until(({ out }) => out.split('\n').length > 3)
    looking.child.kill('SIGINT')
    const { code, out } = await looking.ended
    expect(code).toBe(130)
    expect(jsonLines(out)[2]).toMatchObject({ leader: 'n1', nodes: [{ appendsPerSecond: 0 }] })
  })

  // `script` (util-linux) runs a process in a terminal.
  test('a terminal gets a progress bar, a live table, and colours unless NO_COLOR is set', async () => {
    const file = join(folder, 'lines.jsonl')
    writeFileSync(file, '{"stream":"bar","type":"T","data":1}\n'.repeat(100))
    const atTerminal = (given: string, environment: NodeJS.ProcessEnv = {}): string => {
      const command = `${process.execPath} ${main} ${given}`
      const env = { ...process.env, SYNOD_NODES: cluster.urls.join(','), TERM: 'xterm', CI: undefined, ...environment }
      return spawnSync('script', ['-qec', command, '/dev/null'], { env, encoding: 'utf8', timeout: 20_000 }).stdout
    }
    const bar = atTerminal(`append --from-file ${file}`)
    expect(bar).toMatch(/100 %.*100 lines appended/)
    expect(bar).toMatch(/appended 100 events/)
    // The bar changes no mode of the terminal, because a killed command could not change it back.
    expect(bar).not.toContain('\u001b[?')
    expect(atTerminal(`append --json --source again --from-file ${file}`)).not.toContain('%')
    const colours = '\u001b[36m'
    expect(atTerminal('read bar --limit 1', { NO_COLOR: undefined, FORCE_COLOR: undefined })).toContain(colours)
    expect(atTerminal('read bar --limit 1', { NO_COLOR: '1', FORCE_COLOR: undefined })).not.toContain(colours)
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(','), TERM: 'xterm' }
    const live = spawn('script', ['-qec', `exec ${process.execPath} ${main} status --interval 0.2`, '/dev/null'], { env, timeout: 40_000 })
    const closed = once(live, 'close')
    let tables = ''
    live.stdout.setEncoding('utf8').on('data', (text: string) => (tables += text))
    await expect.poll(() => tables.match(/n1 +\S*leader/g)?.length).toBeGreaterThan(1)
    expect(tables).toContain('\u001b[J')
    live.stdin.write('\u0003') // Ctrl-C
    expect(await closed).toEqual([130, null])
  })

  test('limits are shown, set one by one, and reset', async () => {
    const usual = JSON.parse((await synod(['limits', '--json'])).out) as object
    expect(usual).toMatchObject({ tagsMax: 64, typeBytesMax: 256 })
    expect(await synod(['limits', 'set', 'tagsMax=1'])).toMatchObject({ code: 0, err: '' })
    const set = await synod(['limits', 'set', 'typeBytesMax=300'])
    expect(set.out).toMatch(/^tagsMax +1 \(default: 64\)$/m)
    expect(set.out).toMatch(/^typeBytesMax +300 \(default: 256\)$/m)
    const refused = await synod(['append', 'limited', 'T', '1', '--tag', 'a', '--tag', 'b', '--json'])
    expect(JSON.parse(refused.err)).toMatchObject({ code: 'too_large' })
    expect(JSON.parse((await synod(['limits', 'reset', '--json'])).out)).toEqual(usual)
  })

  test('commands that set different limits at the same time do not undo each other', async () => {
    const wanted = { tagsMax: 32, typeBytesMax: 300, tagBytesMax: 301, requestStreamsMax: 302, requestEventsMax: 303 }
    await Promise.all(Object.entries(wanted).map(([name, value]) => started(['limits', 'set', `${name}=${value}`]).ended))
    const { out } = await synod(['limits', '--json'])
    await synod(['limits', 'reset'])
    expect(JSON.parse(out)).toMatchObject(wanted)
  })

  testStreamCommands({ folder, url: () => cluster.url('n1'), synod, started })

  // Keep this test before those with large events. A backup runs at the lowest priority, so 16 MiB can take a minute on
  // a busy machine.
  test('verify reads an archive from a pipe', () => {
    const env = { ...process.env, SYNOD_NODES: cluster.urls.join(',') }
    const piped = '"$0" "$1" verify <("$0" "$1" backup - | gzip)'
    const { status, stdout } = spawnSync('bash', ['-c', piped, process.execPath, main], { env, encoding: 'utf8' })
    expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringContaining('is complete') })
  })

  test('an event of nearly the largest possible size can be read and appended again', async ({ onTestFinished }) => {
    expect(await synod(['limits', 'set', 'eventBytesMax=8388608'])).toMatchObject({ code: 0 })
    onTestFinished(async () => {
      await synod(['limits', 'reset'])
    })
    expect(await synod(['append', 'film', 'T', '-', '--content-type', 'video/mp4'], 'x'.repeat(8_380_000))).toMatchObject({ code: 0 })
    const { out } = await synod(['read', 'film', '--json'])
    expect(await synod(['append'], out.replace('"film"', '"remake"'))).toMatchObject({ code: 0, err: '' })
    expect((await synod(['read', 'remake'])).out).toContain('video/mp4 (8380000 bytes)')
  })

  test('compare continues after a page that was cut short by large events', async () => {
    const line = `${JSON.stringify({ stream: 'heavy', type: 'T', data: 'x'.repeat(1_000_000) })}\n`
    const { lastPosition } = jsonLines((await synod(['append', '--json'], line.repeat(10))).out).at(-1) ?? {}
    using twin = await openTwin()
    const { out } = await synod(['compare', cluster.url('n1'), twin.url, '--json'])
    expect(JSON.parse(out)).toEqual({ same: true, position: lastPosition })
  })
})
