/** Payloads are stored without ever being parsed, so the scanner must accept exactly what `JSON.parse` accepts. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeText } from '@synod/codec'
import { JsonParts, jsonProblem, outlineOf } from '../../src/node/http/json/json-members.ts'

const numRuns = 500

const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.jsonValue({ maxDepth: 1, stringUnit: fc.constantFrom(...'a":,[}\\ \n\u0001é'.split(''), '😀', '\ud800') }),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('data', 'other', ''), tie('value')),
  ),
}))
const texts = fc.tuple(value, fc.constantFrom('', ' \t\r')).map(([json, space]) => JSON.stringify(json, undefined, space))
const pieces = fc.constantFrom(...'{}[]:,"\\ \n\f\ufeff-+.eE019u/'.split(''), '', 'true', 'false', 'null', '"a"', '\\u00aF')

function parses(bytes: Buffer): boolean {
  try {
    JSON.parse(decodeText(bytes))
    return true
  } catch {
    return false
  }
}

const agrees = (bytes: Buffer): boolean => (jsonProblem(bytes, 256) === undefined) === parses(bytes)

test('agrees with JSON.parse on valid and mutated texts', async () => {
  const property = fc.property(texts, fc.nat(), fc.nat(2), pieces, (text, place, removed, piece) => {
    const bytes = Buffer.from(text)
    const at = place % (bytes.length + 1)
    const start = bytes.subarray(0, at)
    return [bytes, start, Buffer.concat([start, Buffer.from(piece), bytes.subarray(at + removed)])].every(agrees)
  })
  await fc.assert(property, { numRuns })
})

test('agrees with JSON.parse on sequences of tokens', async () => {
  const property = fc.property(fc.array(pieces, { maxLength: 6 }), (tokens) => agrees(Buffer.from(tokens.join(''))))
  await fc.assert(property, { numRuns })
})

test('agrees with JSON.parse on any byte in any place', () => {
  const sample = Buffer.from(String.raw` {"é" :[-10.5e+1,0,true,false,null,{ },[]],"":"a\n\u00aF"} `)
  const changed = [...sample.keys()].flatMap((at) => Array.from({ length: 256 }, (_, byte) => Buffer.from(sample.with(at, byte))))
  expect(changed.filter((bytes) => !agrees(bytes))).toEqual([])
})

test('short texts do not count towards the limit on objects and arrays', () => {
  const parts = new JsonParts()
  parts.left = 0
  expect(jsonProblem(Buffer.from('[]'.padEnd(256)), 256, parts)).toBeUndefined()
  expect(jsonProblem(Buffer.from('[]'.padEnd(257)), 256, parts)).toMatch(/objects and arrays/)
})

test('an outline keeps and counts everything but the skipped objects and arrays', async () => {
  const property = fc.property(texts, (given) => {
    const counts = { keys: 0, entries: 0 }
    const text = JSON.stringify(JSON.parse(given), (key, part: unknown) => {
      if (typeof part !== 'object' || part === null) return part
      if (key === 'data') return 0
      counts[Array.isArray(part) ? 'entries' : 'keys'] += Object.keys(part).length
      return part
    })
    const outline = outlineOf(Buffer.from(given), ['data'], Infinity)
    expect({ ...outline, text: JSON.stringify(JSON.parse(outline.text)) }).toEqual({ text, ...counts })
  })
  await fc.assert(property, { numRuns })
})
