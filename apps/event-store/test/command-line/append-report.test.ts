import { expect, test } from 'vitest'
import { AppendReport } from '../../src/command-line/append/append-report.ts'

const newReport = (skip = 0) => new AppendReport({ source: 'abc', isSourceGiven: false, skip })

function append(report: AppendReport, first: number, last: number): void {
  for (let line = first; line <= last; line++) report.onAppended([line], BigInt(line), false)
}

test('the advice skips the stored lines up to the first gap, because the store may have forgotten their ids', () => {
  const report = newReport(10)
  append(report, 11, 1_500_000)
  append(report, 1_500_002, 1_500_009)
  report.onFailed([1_500_001], new Error('no answer'), true)
  expect(report.problems(undefined)).toContain('again with --source abc --skip 1500000 instead of --skip 10 (')
})

test('the advice skips and lists bad lines if a large number of lines are stored after them', () => {
  const report = newReport()
  report.onFailed([1, 2, 1_000_009], new Error('not JSON'), false)
  append(report, 3, 1_000_002)
  expect(report.problems(undefined)).toMatch(/--skip 1000002 .* lines that failed \(1-2\)/)
  expect(report.periodicAdvice()).toMatch(/--skip 1000002 .* lines that failed \(1-2\)/)
})

test('a long run periodically prints how to continue if it is killed', () => {
  const report = newReport()
  append(report, 1, 99_999)
  expect(report.periodicAdvice()).toBeUndefined()
  append(report, 100_001, 100_005)
  expect(report.periodicAdvice()).toMatch(/^if this run is killed, .* --source abc --skip 99999 /)
  expect(report.periodicAdvice()).toBeUndefined()
})
