/** Requests that are small in bytes, but have millions of entries. A node refuses them before it checks each entry. */
import { afterAll, expect, test } from 'vitest'
import { clusterLimitsMax } from '@synod/events'
import { groupShape, replayShape } from '../../src/node/http/json/group-json.ts'
import { parseShape } from '../../src/node/http/json/json-shapes.ts'
import { appendShape, parseAppend } from '../../src/node/http/json/parse-append.ts'
import { cpuSeconds, distinctKeys, distinctObjects, joined } from './costly-json.ts'
import { ask, serve } from './served.ts'

const served = await serve()
afterAll(() => served.close())

const many = (entry: string, count: number): string => `[${`${entry},`.repeat(count - 1)}${entry}]`
const writes = '"writes":[{"stream":"a","events":[{"type":"A","data":1}]}]'

test.each([
  ['events across its writes', 'POST', '/append', `{"writes":${many(`{"stream":"a","events":${many('0', 4000)}}`, 40)}}`],
  ['checks', 'POST', '/append', `{${writes},"checks":${many('0', 140_000)}}`],
  ['events that must be visible', 'POST', '/append', `{${writes},"visible":${many('{}', 140_000)}}`],
  ['tags in a condition', 'POST', '/append', `{${writes},"condition":{"failIfEventsMatch":{"items":[{"tags":${many('""', 140_000)}}]}}}`],
  ['tags across its events', 'POST', '/streams/a', many(`{"type":"A","data":1,"tags":${many('""', 4000)}}`, 40)],
  ['types in a group filter', 'PUT', '/groups/g', `{"filter":{"items":[{"types":${many('0', 140_000)}}]}}`],
  ['positions to replay', 'POST', '/groups/g/replay', `{"positions":${many('0', 140_000)}}`],
])('a request with too many %s gets 413', async (_, method, path, body) => {
  expect(await ask(served.url + path, { method, body })).toMatchObject({
    status: 413,
    body: { code: 'too_large', message: 'the request has more than 131072 array elements in total: split it' },
  })
  expect(served.store.appends).toEqual([])
})

test('data may have long lists, but not millions of objects', async () => {
  const append = (data: string) => ask(`${served.url}/streams/a`, { method: 'POST', body: `[{"type":"A","data":${data}}]` })
  expect(await append(many('0', 400_000))).toMatchObject({ status: 201 })
  expect(await append(many('{}', 600_000))).toMatchObject({
    status: 400,
    body: { code: 'invalid_argument', message: 'the body has more than 524288 objects and arrays: split it' },
  })
})

test.each([
  ['unknown keys', 'POST', '/append', `{${writes},${distinctKeys(140_000)}}`],
  ['repeated keys', 'POST', '/streams/a', `[{"type":"A",${joined(140_000, () => '"data":0')}}]`],
  ['keys in a list', 'POST', '/append', `{${writes},"visible":${many('{"stream":"a","revision":0,"position":1}', 50_000)}}`],
  ['keys in custom metadata', 'PUT', '/streams/a/metadata', `{"custom":{"data":{${distinctKeys(140_000)}}}}`],
  ['keys for a route other than append', 'PUT', '/streams/a/metadata', `{"custom":{${distinctKeys(10_000)}}}`],
])('a request with too many %s gets 413', async (_, method, path, body) => {
  expect(await ask(served.url + path, { method, body })).toMatchObject({
    status: 413,
    body: { code: 'too_large', message: expect.stringMatching(/^the request has more than \d+ object keys/) as string },
  })
})

test('the largest append that a cluster can allow has neither too many keys nor too many entries', () => {
  const { requestEventsMax, requestTagsMax, requestVisibleMax, conditionItemsMax, conditionTermsMax } = clusterLimitsMax
  const payload = '"dataBase64":"","contentType":"a/b","metadataBase64":"","metadataContentType":"a/b"'
  const event = `{"id":"${crypto.randomUUID()}","type":"A","subject":"s",${payload},"tags":${many('"t"', requestTagsMax / requestEventsMax)}}`
  const items = many(`{"types":[],"tags":${many('"t"', conditionTermsMax / conditionItemsMax)}}`, conditionItemsMax)
  const body = `{
    "writes":${many(`{"stream":"a","expected":0,"events":[${event}]}`, requestEventsMax)},
    "checks":[],
    "condition":{"after":0,"failIfEventsMatch":{"items":${items}}},
    "visible":${many('{"stream":"a","revision":0,"position":1}', requestVisibleMax)}
  }`
  expect(parseAppend(Buffer.from(body), 256).writes).toHaveLength(requestEventsMax)
})

test.each(['"data"', String.raw`"data":1, "m\u0065tadata" `])('any number of keys is accepted quickly in %s', async (key) => {
  const body = `[${joined(10, (at) => `{"type":"A",${key}: ${distinctObjects(800, at * 800)}}`)}]`
  const append = () => expect(ask(`${served.url}/streams/a`, { method: 'POST', body })).resolves.toMatchObject({ status: 201 })
  expect(await cpuSeconds(append)).toBeLessThan(1.5)
})

test('a long list of invalid tags is not an internal error', async () => {
  const body = `[{"type":"A","data":1,"tags":${many('0', 131_000)}}]`
  expect(await ask(`${served.url}/streams/a`, { method: 'POST', body })).toMatchObject({ status: 400, body: { event: 0, field: 'tags' } })
})

test.each([
  ['writes', appendShape, `{"writes":${many(`{"stream":"a","events":${many(`{"type":"A","tags":${many('"\\ud800"', 3)}}`, 3)}}`, 3)}}`],
  ['checks', appendShape, `{${writes},"checks":${many('{"stream":"","expected":0}', 3)}}`],
  ['visible events', appendShape, `{${writes},"visible":${many('{"stream":"a","revision":0,"position":1,"x":0}', 3)}}`],
  ['items of a filter', groupShape, `{"filter":{"items":${many(`{"types":${many('""', 3)}}`, 3)}}}`],
  ['positions', replayShape, `{"positions":${many('0', 3)}}`],
])('%s are only checked up to the first invalid one', (_, shape, body) => {
  expect(parseShape<unknown>(shape, JSON.parse(body)).error?.issues).toHaveLength(1)
})
