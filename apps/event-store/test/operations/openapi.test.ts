/**
 * Compares `/openapi.json` with the routes, in both directions, and with real answers: the test provokes every status
 * code that the document names.
 */
import { readFileSync } from 'node:fs'
import { request } from 'node:http'
import { join } from 'node:path'
import { Validator } from '@seriousme/openapi-schema-validator'
import { ConditionFailedError, EventStoreError, WrongExpectedRevisionError, type ParkedEvent } from '@synod/events'
import { firstFormats, LogError } from '@synod/log'
import { Ajv2020 } from 'ajv/dist/2020.js'
import formats from 'ajv-formats'
import { pino } from 'pino'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { openHttpServer } from '../../src/node/http/http-server.ts'
import { groupStatus } from '../http/scripted-parts.ts'
import { checkup, configuration, ScriptedStore, serve, stored, storedWith, type Served } from '../http/served.ts'

interface Operation {
  readonly responses: Readonly<Record<string, { readonly content?: Readonly<Record<string, { readonly schema: object }>> }>>
}
interface Document {
  readonly info: { readonly version: string }
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>> & { readonly servers?: readonly object[] }>>
  readonly components: { readonly schemas: Readonly<Record<string, object>> }
}

let served: Served
let document: Document
let ajv: Ajv2020
beforeAll(async () => {
  served = await serve({ bodyStallMillisecondsMax: 50 })
  const response = await fetch(`${served.url}/openapi.json`)
  expect(response.headers.get('content-type')).toBe('application/json; charset=utf-8')
  document = (await response.json()) as Document
  ajv = new Ajv2020({ strict: true, strictTypes: false, strictRequired: false })
  formats.default(ajv)
  ajv.addVocabulary(['components'])
  ajv.addSchema({ $id: 'openapi', components: document.components })
})
afterAll(() => served?.close())

type Case = readonly [operation: string, status: number, path: string, init?: RequestInit | 'stalls' | 'upgrades', arrange?: () => void]

const fails = (error: Error) => () => {
  served.store.onAppend = () => Promise.reject(error)
  served.store.onRead = () => Promise.reject(error)
  served.store.onQuery = () => Promise.reject(error)
  served.store.onStreamInfo = () => Promise.reject(error)
  served.store.onListStreams = () => Promise.reject(error)
  served.store.retention.onAny = () => Promise.reject(error)
  served.store.onLimits = () => Promise.reject(error)
  served.store.onForget = () => Promise.reject(error)
  served.store.groups.onAny = () => Promise.reject(error)
  served.store.onSubscribe = async function* () {
    yield* []
    throw error
  }
  served.onReconfigure = () => Promise.reject(error)
}
const away = (): void => {
  served.state = 'unavailable'
}
const body = '[{"type":"A","data":1}]'
const post = { method: 'POST', body }
const tooLarge = fails(new EventStoreError('too_large', 'a name of 513 bytes'))
const gone = fails(new EventStoreError('unavailable', 'no quorum'))
const refused = fails(new LogError('refused', 'no package of that name'))
const notYet = fails(new LogError('unavailable', 'n3 is 700 slots behind'))
const tombstoned = fails(new EventStoreError('stream_tombstoned', 'it was ended'))
const unknownPosition = fails(new EventStoreError('unknown_position', 'it ends at 4'))
const noStream = fails(new EventStoreError('stream_not_found', 'there is none'))
const noGroup = fails(new EventStoreError('group_not_found', 'there is none'))
const foreign = { headers: { origin: 'https://elsewhere.example' } }
const zipped = { headers: { 'content-encoding': 'gzip' } }
const writes = [{ stream: 'a', events: [{ type: 'A', data: 1 }] }]
const several = { method: 'POST', body: JSON.stringify({ writes }) }
const put = { method: 'PUT', body: '{}' }
const patch = { method: 'PATCH', body: '{}' }
const destroy = { method: 'DELETE' }
const switching = { method: 'POST', body: '{"consensus":"@synod/consensus-raft","options":{},"acceptDurability":"external"}' }
const adding = { method: 'POST', body: '{"add":{"id":"n4","address":"10.0.0.4:7001","url":"http://10.0.0.4:2113"}}' }
const violated = [
  { kind: 'revision', stream: 'a', expected: 'noStream', actual: 3 },
  { kind: 'revision', stream: 'b', expected: 4, actual: 'noStream' },
  { kind: 'condition', position: 7 },
] as const
const storedBytes = storedWith(Uint8Array.of(1), { contentType: 'image/png', metadata: Uint8Array.of(2), metadataContentType: 'a/b' })
const parked: ParkedEvent = { event: stored, partition: 1, attempts: 10, reason: 'follows' }

const cases: readonly Case[] = [
  ['post /streams/{stream}', 201, '/streams/a', post],
  ['post /streams/{stream}', 400, '/streams/a', { method: 'POST', body: '{}' }],
  ['post /streams/{stream}', 408, '/streams/a', 'stalls'],
  ['post /streams/{stream}', 409, '/streams/a', post, fails(new WrongExpectedRevisionError('a', 7, 'noStream'))],
  ['post /streams/{stream}', 409, '/streams/a', post, fails(new WrongExpectedRevisionError('a', 'noStream', 3))],
  ['post /streams/{stream}', 409, '/streams/a', post, fails(new EventStoreError('event_id_conflict', 'taken'))],
  ['post /streams/{stream}', 410, '/streams/a', post, tombstoned],
  ['post /streams/{stream}', 413, '/streams/a', post, tooLarge],
  ['post /streams/{stream}', 415, '/streams/a', { ...post, headers: { 'content-encoding': 'gzip' } }],
  ['post /streams/{stream}', 503, '/streams/a', post, away],
  ['get /streams/{stream}', 200, '/streams/a'],
  ['get /streams/{stream}', 200, '/streams/a', {}, () => (served.store.onRead = async () => [storedBytes])],
  ['get /streams/{stream}', 400, '/streams/a?limit=0'],
  ['get /streams/{stream}', 404, '/streams/a', {}, fails(new EventStoreError('stream_not_found', 'there is none'))],
  ['get /streams/{stream}', 409, '/streams/a?from=7', {}, unknownPosition],
  ['get /streams/{stream}', 410, '/streams/a', {}, tombstoned],
  ['get /streams/{stream}', 413, '/streams/a', {}, tooLarge],
  ['get /streams/{stream}', 503, '/streams/a', {}, gone],
  ['delete /streams/{stream}', 200, '/streams/a', destroy],
  ['delete /streams/{stream}', 400, '/streams/a?hard=1', destroy],
  ['delete /streams/{stream}', 404, '/streams/a', destroy, noStream],
  ['delete /streams/{stream}', 409, '/streams/a?expected=7', destroy, fails(new WrongExpectedRevisionError('a', 7, 3))],
  ['delete /streams/{stream}', 410, '/streams/a', destroy, tombstoned],
  ['delete /streams/{stream}', 413, '/streams/a', destroy, tooLarge],
  ['delete /streams/{stream}', 503, '/streams/a', destroy, away],
  ['delete /subjects/{subject}', 200, '/subjects/a', destroy],
  ['delete /subjects/{subject}', 400, '/subjects/%ff', destroy],
  ['delete /subjects/{subject}', 413, '/subjects/a', destroy, tooLarge],
  ['delete /subjects/{subject}', 503, '/subjects/a', destroy, away],
  ['get /streams', 200, '/streams'],
  ['get /streams', 400, '/streams?order=size'],
  ['get /streams', 409, '/streams?cursor=9.8.7', {}, unknownPosition],
  ['get /streams', 413, '/streams', {}, tooLarge],
  ['get /streams', 503, '/streams', {}, away],
  ['get /streams/{stream}/info', 200, '/streams/a/info'],
  [
    'get /streams/{stream}/info',
    200,
    '/streams/a/info',
    {},
    () => (served.store.onStreamInfo = async () => ({ stream: 'a', firstRevision: 5, lastRevision: 4, length: 0 })),
  ],
  ['get /streams/{stream}/info', 400, '/streams/a/info?atLeast=x'],
  ['get /streams/{stream}/info', 404, '/streams/a/info', {}, noStream],
  ['get /streams/{stream}/info', 409, '/streams/a/info?atLeast=7', {}, unknownPosition],
  ['get /streams/{stream}/info', 410, '/streams/a/info', {}, tombstoned],
  ['get /streams/{stream}/info', 413, '/streams/a/info', {}, tooLarge],
  ['get /streams/{stream}/info', 503, '/streams/a/info', {}, gone],
  ['get /streams/{stream}/metadata', 200, '/streams/a/metadata'],
  ['get /streams/{stream}/metadata', 400, '/streams/a/metadata?consistency=none'],
  ['get /streams/{stream}/metadata', 413, '/streams/a/metadata', {}, tooLarge],
  ['get /streams/{stream}/metadata', 503, '/streams/a/metadata', {}, away],
  ['put /streams/{stream}/metadata', 200, '/streams/a/metadata', put],
  ['put /streams/{stream}/metadata', 400, '/streams/a/metadata', { ...put, body: '{"maxCount":0}' }],
  ['put /streams/{stream}/metadata', 408, '/streams/a/metadata', 'stalls'],
  ['put /streams/{stream}/metadata', 410, '/streams/a/metadata', put, tombstoned],
  ['put /streams/{stream}/metadata', 413, '/streams/a/metadata', put, tooLarge],
  ['put /streams/{stream}/metadata', 415, '/streams/a/metadata', { ...put, ...zipped }],
  ['put /streams/{stream}/metadata', 503, '/streams/a/metadata', put, away],
  ['post /append', 201, '/append', several],
  ['post /append', 400, '/append', { method: 'POST', body: '{"writes":[]}' }],
  ['post /append', 400, '/append', several, fails(new EventStoreError('condition_too_broad', 'it scans too much'))],
  ['post /append', 408, '/append', 'stalls'],
  ['post /append', 409, '/append', several, fails(new WrongExpectedRevisionError('a', 'noStream', 3, violated))],
  ['post /append', 409, '/append', several, fails(new ConditionFailedError(7))],
  ['post /append', 409, '/append', several, fails(new EventStoreError('event_id_conflict', 'taken'))],
  ['post /append', 409, '/append', several, unknownPosition],
  ['post /append', 410, '/append', several, tombstoned],
  ['post /append', 413, '/append', several, tooLarge],
  ['post /append', 415, '/append', { ...several, ...zipped }],
  ['post /append', 503, '/append', several, away],
  ['get /groups', 200, '/groups'],
  ['get /groups', 400, '/groups?x=1'],
  ['get /groups', 503, '/groups', {}, gone],
  ['get /groups/{group}', 200, '/groups/g'],
  ['get /groups/{group}', 400, '/groups/g?x=1'],
  ['get /groups/{group}', 404, '/groups/g', {}, noGroup],
  ['get /groups/{group}', 503, '/groups/g', {}, gone],
  ['put /groups/{group}', 200, '/groups/g', put],
  ['put /groups/{group}', 400, '/groups/g', { ...put, body: '{"partitions":0}' }],
  ['put /groups/{group}', 408, '/groups/g', 'stalls'],
  ['put /groups/{group}', 409, '/groups/g', put, fails(new EventStoreError('group_exists', 'with another filter'))],
  ['put /groups/{group}', 409, '/groups/g', put, unknownPosition],
  ['put /groups/{group}', 413, '/groups/g', put, tooLarge],
  ['put /groups/{group}', 415, '/groups/g', { ...put, ...zipped }],
  ['put /groups/{group}', 503, '/groups/g', put, away],
  ['delete /groups/{group}', 204, '/groups/g', destroy],
  ['delete /groups/{group}', 400, '/groups/g?x=1', destroy],
  ['delete /groups/{group}', 404, '/groups/g', destroy, noGroup],
  ['delete /groups/{group}', 503, '/groups/g', destroy, away],
  ['get /groups/{group}/parked', 200, '/groups/g/parked', {}, () => (served.store.groups.onParked = async () => [parked, parked])],
  ['get /groups/{group}/parked', 400, '/groups/g/parked?limit=257'],
  ['get /groups/{group}/parked', 404, '/groups/g/parked', {}, noGroup],
  ['get /groups/{group}/parked', 409, '/groups/g/parked?after=7', {}, unknownPosition],
  ['get /groups/{group}/parked', 503, '/groups/g/parked', {}, gone],
  ['post /groups/{group}/replay', 200, '/groups/g/replay', { method: 'POST' }],
  ['post /groups/{group}/replay', 200, '/groups/g/replay', { method: 'POST', body: '{"positions":[4]}' }],
  ['post /groups/{group}/replay', 400, '/groups/g/replay', { method: 'POST', body: '{"positions":[0]}' }],
  ['post /groups/{group}/replay', 404, '/groups/g/replay', { method: 'POST' }, noGroup],
  ['post /groups/{group}/replay', 408, '/groups/g/replay', 'stalls'],
  ['post /groups/{group}/replay', 413, '/groups/g/replay', { method: 'POST' }, tooLarge],
  ['post /groups/{group}/replay', 415, '/groups/g/replay', { method: 'POST', body: '{}', ...zipped }],
  ['post /groups/{group}/replay', 503, '/groups/g/replay', { method: 'POST' }, away],
  ['get /events', 200, '/events'],
  ['get /events', 200, '/events?types=A'],
  ['get /events', 413, '/events?types=A', {}, tooLarge],
  ['get /events', 409, '/events?from=7', {}, unknownPosition],
  ['get /events', 400, '/events?direction=sideways'],
  ['get /events', 503, '/events', {}, gone],
  ['get /streams/{stream}/subscription', 200, '/streams/a/subscription'],
  ['get /streams/{stream}/subscription', 400, '/streams/a/subscription?from=x'],
  ['get /streams/{stream}/subscription', 409, '/streams/a/subscription?from=7', {}, unknownPosition],
  ['get /streams/{stream}/subscription', 410, '/streams/a/subscription', {}, tombstoned],
  ['get /streams/{stream}/subscription', 413, '/streams/a/subscription', {}, tooLarge],
  ['get /streams/{stream}/subscription', 503, '/streams/a/subscription', {}, gone],
  ['get /events/subscription', 200, '/events/subscription'],
  ['get /events/subscription', 400, '/events/subscription', { headers: { 'last-event-id': '-1' } }],
  ['get /events/subscription', 409, '/events/subscription', { headers: { 'last-event-id': '7' } }, unknownPosition],
  ['get /events/subscription', 413, '/events/subscription?types=A', {}, tooLarge],
  ['get /events/subscription', 503, '/events/subscription', {}, gone],
  ['get /connection', 101, '/connection', 'upgrades'],
  ['get /connection', 400, '/connection?x=1'],
  ['get /connection', 403, '/connection', { headers: { upgrade: 'websocket', origin: 'https://elsewhere.example' } }],
  ['get /connection', 426, '/connection'],
  ['get /cluster', 200, '/cluster'],
  ['get /cluster', 400, '/cluster?x=1'],
  ['post /cluster/switch', 200, '/cluster/switch', switching],
  ['post /cluster/switch', 400, '/cluster/switch', { method: 'POST', body: '{"consensus":""}' }],
  ['post /cluster/switch', 408, '/cluster/switch', 'stalls'],
  ['post /cluster/switch', 409, '/cluster/switch', switching, refused],
  ['post /cluster/switch', 413, '/cluster/switch', { method: 'POST', body: ' '.repeat(9_000_000) }],
  ['post /cluster/switch', 415, '/cluster/switch', { ...switching, ...zipped }],
  ['post /cluster/switch', 503, '/cluster/switch', switching, notYet],
  ['post /cluster/switch', 503, '/cluster/switch', switching, away],
  ['post /cluster/members', 200, '/cluster/members', adding],
  ['post /cluster/members', 400, '/cluster/members', { method: 'POST', body: '{"replace":"n1","remove":"n1"}' }],
  ['post /cluster/members', 408, '/cluster/members', 'stalls'],
  ['post /cluster/members', 409, '/cluster/members', adding, refused],
  ['post /cluster/members', 413, '/cluster/members', { method: 'POST', body: ' '.repeat(9_000_000) }],
  ['post /cluster/members', 415, '/cluster/members', { ...adding, ...zipped }],
  ['post /cluster/members', 503, '/cluster/members', adding, notYet],
  ['post /cluster/members', 503, '/cluster/members', adding, away],
  ['get /cluster/limits', 200, '/cluster/limits'],
  ['get /cluster/limits', 400, '/cluster/limits?x=1'],
  ['get /cluster/limits', 503, '/cluster/limits', {}, gone],
  ['put /cluster/limits', 200, '/cluster/limits', put],
  ['put /cluster/limits', 400, '/cluster/limits', { ...put, body: '{"tagsMax":"many"}' }],
  ['put /cluster/limits', 408, '/cluster/limits', 'stalls'],
  ['put /cluster/limits', 413, '/cluster/limits', { ...put, body: ' '.repeat(9_000_000) }],
  ['put /cluster/limits', 415, '/cluster/limits', { ...put, ...zipped }],
  ['put /cluster/limits', 503, '/cluster/limits', put, away],
  ['patch /cluster/limits', 200, '/cluster/limits', patch],
  ['patch /cluster/limits', 400, '/cluster/limits', { ...patch, body: '{"tagsMax":"many"}' }],
  ['patch /cluster/limits', 408, '/cluster/limits', 'stalls'],
  ['patch /cluster/limits', 413, '/cluster/limits', { ...patch, body: ' '.repeat(9_000_000) }],
  ['patch /cluster/limits', 415, '/cluster/limits', { ...patch, ...zipped }],
  ['patch /cluster/limits', 503, '/cluster/limits', patch, away],
  ['get /cluster/snapshot/{request}', 200, '/cluster/snapshot/0101'],
  ['get /cluster/snapshot/{request}', 400, '/cluster/snapshot/xy'],
  ['get /cluster/snapshot/{request}', 503, '/cluster/snapshot/ff'],
  ['get /node', 200, '/node'],
  ['get /node', 200, '/node', {}, away],
  ['get /node', 400, '/node?x=1'],
  ['get /node/checkup', 200, '/node/checkup'],
  ['get /node/checkup', 400, '/node/checkup?x=1'],
  ['get /audit', 200, '/audit?stream=a&before=7'],
  ['get /audit', 400, '/audit?before=0'],
  ['get /audit', 503, '/audit', {}, away],
  ['get /health/live', 200, '/health/live'],
  ['get /health/live', 400, '/health/live?x=1'],
  ['get /health/ready', 200, '/health/ready'],
  ['get /health/ready', 400, '/health/ready?x=1'],
  ['get /health/ready', 503, '/health/ready', {}, away],
  ['get /metrics', 200, '/metrics'],
  ['get /metrics', 400, '/metrics?x=1'],
  ['get /openapi.json', 200, '/openapi.json'],
  ['get /openapi.json', 400, '/openapi.json?x=1'],
]
/** Every request from a web page of another origin is refused. */
const refusedPages = [...new Map(cases.map((one) => [one[0], one])).values()].flatMap(([operation, , path, how = {}]): Case[] =>
  typeof how === 'string' || operation === 'get /connection' ? [] : [[operation, 403, path, { ...how, ...foreign }]],
)
const provoked = [...cases, ...refusedPages]
/** Documented answers that this test does not provoke. This 503 comes only from a node that is stopping. */
const unprovoked = ['get /connection 503']

describe('the OpenAPI document', () => {
  test('is valid OpenAPI 3.1 and has the version of the package', async () => {
    const validator = new Validator()
    expect(await validator.validate({ ...document })).toMatchObject({ valid: true })
    expect(validator.version).toBe('3.1')
    const manifest = JSON.parse(readFileSync(join(import.meta.dirname, '../../package.json'), 'utf8')) as { version: string }
    expect(document.info.version).toBe(manifest.version)
  })

  test("lists exactly the server's routes, and every GET that is not an endless stream has a HEAD", async () => {
    const limits = nodeConfigSchema.shape.limits.parse({})
    const logger = pino({ level: 'silent' })
    const server = await openHttpServer({ host: '127.0.0.1', port: 0, limits, logger, node: viewOf(served) })
    await server.close()
    // The files of the console are served beside the API.
    const api = [...server.routes].filter(([url]) => url !== '/' && !/^\/(assets|consensus)\b/.test(url))
    const routed = api.map(
      ([url, methods]) => `${url.replaceAll(/:(\w+)/g, '{$1}')} ${methods.filter((method) => method !== 'HEAD').join(' ')}`,
    )
    const documented = Object.entries(document.paths).map(([path, item]) => `${path} ${methodsOf(item).toSorted().join(' ').toUpperCase()}`)
    expect(documented.toSorted()).toEqual(routed.toSorted())
    const endless = [...server.routes].filter(([, methods]) => methods.includes('GET') && !methods.includes('HEAD')).map(([url]) => url)
    expect(endless.toSorted()).toEqual(['/connection', '/events/subscription', '/streams/:stream/subscription'])
  })

  test('says how to send a token, and that a node may not need one', () => {
    expect(document).toMatchObject({
      security: [{ token: [] }, {}],
      components: { securitySchemes: { token: { type: 'http', scheme: 'bearer' } } },
    })
  })

  test('has every error code of docs/http.md', () => {
    const page = readFileSync(join(import.meta.dirname, '../../../../docs/http.md'), 'utf8')
    const codes = [...page.matchAll(/^\| [45]\d\d \| `(\w+)`/gm)].map(([, code]) => code)
    expect(codes).toContain('forbidden')
    expect(document.components.schemas['Error']).toMatchObject({ properties: { code: { enum: expect.arrayContaining(codes) as unknown } } })
  })

  test('has exactly the status codes that these cases provoke', () => {
    const documented = Object.entries(document.paths).flatMap(([path, operations]) =>
      methodsOf(operations).flatMap((method) =>
        Object.keys(operations[method]!.responses)
          .filter((status) => status !== 'default')
          .map((status) => `${method} ${path} ${status}`),
      ),
    )
    const seen = new Set(provoked.map(([operation, status]) => `${operation} ${status}`))
    expect(documented.toSorted()).toEqual([...seen, ...unprovoked].toSorted())
  })
})

describe('answers match the document', () => {
  test.each(provoked.map((one) => ({ one, name: `${one[0]} ${one[1]}: ${one[2]}` })))('$name', async ({ one }) => {
    const [operation, status, path, how = {}, arrange = () => {}] = one
    Object.assign(served.store, answering())
    served.store.retention.onAny = new ScriptedStore().retention.onAny
    served.store.groups.onAny = async () => groupStatus
    served.state = 'serving'
    served.onReconfigure = async () => configuration
    arrange()
    const [method = '', template = ''] = operation.split(' ')
    const answer =
      how === 'stalls' ? await stalled(path, method.toUpperCase()) : how === 'upgrades' ? await upgraded(path) : await asked(path, how)
    expect(answer.status).toBe(status)
    const described = document.paths[template]?.[method]?.responses[status]?.content
    const [[type, { schema }] = ['', { schema: undefined }]] = Object.entries(described ?? {})
    expect(answer.type.split(';')[0]).toBe(type)
    if (type !== 'application/json' || schema === undefined) return
    const text = JSON.stringify(schema).replaceAll('"#/components', '"openapi#/components')
    const validate = ajv.compile(JSON.parse(text) as object)
    expect({ valid: validate(JSON.parse(answer.body)), errors: validate.errors, body: answer.body }).toMatchObject({ valid: true })
  })

  test.each([
    ['DELETE', '/events', 405],
    ['HEAD', '/events/subscription', 405],
    ['GET', '/nowhere', 404],
  ])('%s %s returns %i', async (method, path, status) => {
    expect((await fetch(served.url + path, { method })).status).toBe(status)
  })
})

function methodsOf(item: Document['paths'][string]): string[] {
  return Object.keys(item).filter((key) => key !== 'servers')
}

/** Returns the URL of the listener that serves this path. Only the operating listener changes the cluster. */
function urlOf(path: string): string {
  const isOperating = /^\/(cluster\/|metrics)/.test(path)
  return (isOperating ? served.operatingUrl : served.url) + path
}

/** The answers of the store, unless a case changes them. */
function answering(): Partial<ScriptedStore> {
  const store = new ScriptedStore()
  const { onAppend, onRead, onQuery, onStreamInfo, onListStreams, onLimits, onForget } = store
  return {
    onAppend,
    onRead,
    onSubscribe: (options) => store.onSubscribe(options),
    onQuery,
    onStreamInfo,
    onListStreams,
    onLimits,
    onForget,
  }
}

function reconfigure(): Promise<never> {
  return Promise.reject(new Error('nobody asks'))
}

function viewOf({ store }: Served): Parameters<typeof openHttpServer>[0]['node'] {
  const progress = { decidedSlot: 0, appliedSlot: 0, position: 0 }
  const status = { role: 'leader', leader: 'n1', protocol: '', mode: '', epoch: 1, formats: firstFormats, ...progress } as const
  const common = {
    id: 'n1',
    cluster: '',
    log: '',
    members: [],
    operating: '',
    transport: '',
    store: () => store,
    ask: () => Promise.resolve(undefined),
    checkUp: async () => checkup,
    refusals: () => new Map(),
    audit: () => Promise.resolve({ changes: [], from: 1, isReclaimed: false }),
    answerSnapshot: () => Promise.resolve(undefined),
    onChange: () => () => {},
    reconfigure,
  }
  return { ...common, bottleneck: () => undefined, status: () => ({ state: 'serving', ...status }) }
}

interface Answer {
  readonly status: number
  readonly type: string
  readonly body: string
}

async function asked(path: string, init: RequestInit): Promise<Answer> {
  const { upgrade } = (init.headers ?? {}) as Record<string, string>
  // `fetch` cannot send the header `Upgrade`.
  if (upgrade !== undefined) return raw(path, { headers: { ...(init.headers as Record<string, string>), connection: 'Upgrade' } })
  const response = await fetch(urlOf(path), init)
  return { status: response.status, type: response.headers.get('content-type') ?? '', body: await response.text() }
}

/** Announces a body of 100 bytes, but sends only the first byte. */
function stalled(path: string, method: string): Promise<Answer> {
  return raw(path, { method, headers: { 'content-length': 100 } }, '[')
}

function upgraded(path: string): Promise<Answer> {
  const key = Buffer.alloc(16).toString('base64')
  const headers = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': 13,
    'sec-websocket-key': key,
    'sec-websocket-protocol': 'synod.v1',
  }
  return raw(path, { headers })
}

function raw(path: string, options: object, part?: string): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request(urlOf(path), options, (response) => {
      let text = ''
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk))
      response.on('end', () => resolve({ status: response.statusCode ?? 0, type: response.headers['content-type'] ?? '', body: text }))
    })
    sent.on('upgrade', (response, socket) => {
      socket.destroy()
      resolve({ status: response.statusCode ?? 0, type: '', body: '' })
    })
    sent.on('error', reject)
    if (part === undefined) sent.end()
    else sent.write(part)
  })
}
