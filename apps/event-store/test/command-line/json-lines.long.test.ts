import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { connect } from '@synod/client'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { runSynodHere } from './run-synod-here.ts'
import { jsonLines, SynodProcess, type SynodResult } from './run-synod.ts'

describe('JSON lines', { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-lines-'))
  let cluster: LocalCluster
  beforeAll(async () => {
    cluster = await startCluster()
  }, 120_000)
  afterAll(async () => {
    await cluster?.remove()
    rmSync(folder, { recursive: true, force: true })
  }, 60_000)

  const synod = (given: readonly string[], input = ''): Promise<SynodResult> => runSynodHere(given, cluster.urls, input)

  /** Returns numbered lines that are spread evenly over the streams. */
  function linesOf(name: string, count: number, streams: number): string[] {
    return Array.from(
      { length: count },
      (_, n) => `${JSON.stringify({ stream: `${name}-${n % streams}`, type: 'Numbered', data: { n } })}\n`,
    )
  }

  /** Checks that every line was appended once, in the order of its stream. */
  async function requireOnceInOrder(name: string, count: number, streams: number): Promise<void> {
    await using client = connect<{ type: 'Numbered'; data: { n: number } }>({ nodes: cluster.urls })
    for (let stream = 0; stream < streams; stream++) {
      const found: number[] = []
      for await (const { data } of client.readStream(`${name}-${stream}`)) found.push(data.n)
      const expected = Array.from({ length: Math.ceil((count - stream) / streams) }, (_, index) => stream + index * streams)
      expect(found).toEqual(expected)
    }
  }

  test('20,000 lines are appended once and in order while the leader is killed, and a second run appends nothing', async () => {
    const lines = linesOf('kill', 20_000, 37)
    const run = new SynodProcess(['append', '--json', '--source', 'kill'], { SYNOD_NODES: cluster.urls.join(',') })
    run.child.stdin.write(lines.slice(0, 10_000).join(''))
    await run.until(({ out }) => out.split('"kind":"appended"').length > 100)
    // The leader dies while appends are in flight, and the second half of the input arrives while there is no leader.
    const killed = cluster.kill(await cluster.leader())
    run.child.stdin.end(lines.slice(10_000).join(''))
    await killed
    const { code, out, err } = await run.ended
    expect({ code, err }).toEqual({ code: 0, err: '' })
    const printed = jsonLines(out)
    expect(printed.at(-1)).toMatchObject({ kind: 'summary', failed: 0, inDoubt: 0, doneLines: [[1, 20_000]], source: 'kill', exitCode: 0 })
    const numbers = printed.filter(({ kind }) => kind === 'appended').flatMap((line) => line.lines as number[])
    expect(new Set(numbers).size).toBe(20_000)
    expect(numbers).toHaveLength(20_000)
    await requireOnceInOrder('kill', 20_000, 37)

    const again = await synod(['append', '--source', 'kill'], lines.join(''))
    expect(again).toMatchObject({ code: 0, out: expect.stringMatching(/^appended 0 events in .*; 20000 were already there\n$/) })
    await requireOnceInOrder('kill', 20_000, 37)
  })

  test('after Ctrl-C and kill -9, a third run completes the input, with each line once and in order', async () => {
    const file = join(folder, 'cut.jsonl')
    writeFileSync(file, linesOf('cut', 12_000, 3).join(''))
    const given = ['append', '--from-file', file, '--json', '--in-flight', '1']
    for (const signal of ['SIGINT', 'SIGKILL'] as const) {
      const run = new SynodProcess(given, { SYNOD_NODES: cluster.urls.join(',') })
      await run.until(({ out }) => out.includes('"alreadyThere":false'))
      run.child.kill(signal)
      const { code, out } = await run.ended
      if (signal === 'SIGKILL') continue
      expect(code).toBe(130)
      expect(jsonLines(out).at(-1)).toMatchObject({ kind: 'summary', exitCode: 130, inDoubt: 0 })
    }
    expect(await synod(['append', '--from-file', file])).toMatchObject({
      code: 0,
      out: expect.stringMatching(/; \d+ were already there/),
    })
    await requireOnceInOrder('cut', 12_000, 3)
  })

  test('without a quorum, the lines in doubt are named; a later run appends each line once and in order', async () => {
    const lines = linesOf('doubt', 400, 4)
    const given = ['append', '--json', '--source', 'doubt', '--timeout', '8']
    await cluster.waitReady()
    const run = new SynodProcess(given, { SYNOD_NODES: cluster.urls.join(',') })
    run.child.stdin.write(lines.slice(0, 200).join(''))
    await run.until(({ out }) => jsonLines(out.slice(0, out.lastIndexOf('\n'))).flatMap((line) => line.lines).length === 200)
    const stopped = [await cluster.kill('n2', 'SIGSTOP'), await cluster.kill('n3', 'SIGSTOP')]
    run.child.stdin.end(lines.slice(200).join(''))
    const { code, out } = await run.ended
    expect(code).toBe(69)
    const printed = jsonLines(out)
    expect(printed.find(({ kind }) => kind === 'failed')).toMatchObject({ code: 'unavailable', inDoubt: true, outcomeUnknown: true })
    const inDoubt = printed.filter(({ kind }) => kind === 'failed').flatMap((line) => line.lines as number[])
    expect(Math.min(...inDoubt)).toBe(201)
    expect(printed.at(-1)).toMatchObject({ inDoubt: inDoubt.length })
    expect(printed.at(-1)).toMatchObject({ appended: 200, failed: 0, doneLines: [[1, 200]], exitCode: 69 })
    for (const pid of stopped) process.kill(pid, 'SIGCONT')
    await cluster.waitReady()
    expect(await synod(['append', '--source', 'doubt'], lines.join(''))).toMatchObject({ code: 0 })
    await requireOnceInOrder('doubt', 400, 4)
  })

  test('a bad line ends the run, and after it is corrected the same source continues', async () => {
    const lines = linesOf('bad', 60, 2)
    const good = lines[40] ?? ''
    lines[40] = good.replace('"data"', '"dta"')
    const bad = await synod(['append', '--source', 'bad'], lines.join(''))
    expect(bad).toMatchObject({ code: 1, out: expect.stringMatching(/^appended 40 events/) })
    expect(bad.err).toMatch(
      /^line 41: "dta" is unknown; did you mean data\?\nlines that were appended: 1-40\nno other lines were appended\n/,
    )
    expect(bad.err).toMatch(/correct the input.* the same command again.*--skip 40/)
    lines[40] = good
    expect(await synod(['append', '--source', 'bad'], lines.join(''))).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^appended 20 events .*40 were already there/),
    })
    await requireOnceInOrder('bad', 60, 2)
    // Without --source, every run uses new ids, so --skip is the only way to continue.
    const skipped = await synod(['append', '--skip', '58'], linesOf('skip', 60, 1).join(''))
    expect(skipped.out).toMatch(/^appended 2 events/)
  })

  test('a --skip beyond the end of the input is an error, but skipping exactly all lines is not', async () => {
    const input = linesOf('short', 3, 1).join('')
    expect(await synod(['append', '--skip', '4'], input)).toMatchObject({ code: 1, err: expect.stringContaining('only 3 lines') })
    expect((await synod(['append', '--skip', '4', '--json'], input)).out).toMatch(/"kind":"summary".*"exitCode":1}\n$/)
    expect(await synod(['append', '--skip', '3'], input)).toMatchObject({ code: 0, out: expect.stringMatching(/^appended 0 events/) })
  })

  test('with --keep-going, bad lines are reported and the others are appended', async () => {
    const bad: [string, RegExp][] = [
      ['{"stream":', /not JSON/],
      ['[1]', /must be an object/],
      ['{"type":"T","data":1}', /stream must be a non-empty string/],
      ['{"stream":"keep","type":"T"}', /data is missing/],
      ['{"stream":"keep","type":"T","data":1,"tags":"x"}', /tags must be an array/],
      ['{"stream":"keep","type":"T","data":1,"id":"x"}', /id must be a UUID/],
      ['{"stream":"keep","type":"T","data":1,"expected":-1}', /expected must be any, noStream/],
      // The node refuses the next two lines. The other lines that were in the same append are then sent again, one by
      // one.
      [`{"stream":"keep","type":"${'x'.repeat(300)}","data":1}`, /type/],
      [`{"stream":"keep","type":"T","data":1,"tags":["${'x'.repeat(300)}"]}`, /tag/],
      [`"${'x'.repeat(17 * 1024 * 1024)}"`, /at most 16777216 are allowed/],
    ]
    const good = (data: number): string => JSON.stringify({ stream: 'keep', type: 'T', data })
    const input = bad.flatMap(([line], index) => [good(index), line]).join('\n')
    const { code, out } = await synod(['append', '--keep-going', '--json'], `${input}\n\n${good(bad.length)}\r\n`)
    expect(code).toBe(1)
    const printed = jsonLines(out)
    for (const [index, [, message]] of bad.entries()) {
      const line = 2 * index + 2
      const failed = printed.find(({ kind, lines }) => kind === 'failed' && (lines as number[])[0] === line)
      expect(failed, `line ${line}`).toMatchObject({ lines: [line], inDoubt: false, message: expect.stringMatching(message) })
    }
    expect(printed.at(-1)).toMatchObject({ kind: 'summary', appended: bad.length + 1, failed: bad.length, inDoubt: 0, exitCode: 1 })
    const read = await synod(['read', 'keep', '--json'])
    expect(jsonLines(read.out).map(({ data }) => data)).toEqual(Array.from({ length: bad.length + 1 }, (_, data) => data))
  })

  test('the expected revision of a line is checked, and a conflict exits with code 3', async () => {
    const input = ['noStream', 0, 'streamExists', 7].map((expected, data) =>
      JSON.stringify({ stream: 'expects', type: 'T', data, expected }),
    )
    const { code, out } = await synod(['append', '--json'], input.join('\n'))
    expect(code).toBe(3)
    const printed = jsonLines(out)
    expect(printed.find(({ kind }) => kind === 'failed')).toMatchObject({
      lines: [4],
      inDoubt: false,
      code: 'wrong_expected_revision',
      expected: 7,
      actual: 2,
    })
    expect(printed.at(-1)).toMatchObject({ kind: 'summary', appended: 3, doneLines: [[1, 3]], exitCode: 3 })
  })

  test('the output of read can be appended, and keeps its ids', async () => {
    await synod(['append'], linesOf('copied', 30, 1).join(''))
    const { out } = await synod(['read', 'copied-0', '--json'])
    const copy = await synod(['append', '--json'], out)
    expect(jsonLines(copy.out).at(-1)).toMatchObject({ appended: 0, alreadyThere: 30, failed: 0, exitCode: 0 })
    await requireOnceInOrder('copied', 30, 1)
  })
})
