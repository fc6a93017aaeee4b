/**
 * Uses the console in a real browser, as a person would, on a cluster of three nodes. The first run on a machine
 * downloads Chromium.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { connect, type Client } from '@synod/client'
import { runSynod } from '../command-line/run-synod.ts'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { appendSteadily } from './append-steadily.ts'
import { ConsoleBrowser } from './open-console.ts'

let cluster: LocalCluster
let client: Client
let browser: ConsoleBrowser
beforeAll(async () => {
  cluster = await startCluster()
  client = connect({ nodes: cluster.urls })
  browser = await ConsoleBrowser.start()
}, 240_000)
afterAll(async () => {
  await browser?.[Symbol.asyncDispose]()
  await client?.close()
  await cluster?.remove()
}, 60_000)

const open = (view: string): Promise<Page> => browser.open(`${cluster.url('n1')}/#/${view}`)

test('the cluster view links to the page that shows consensus at work', async () => {
  const page = await open('cluster')
  await page.getByRole('link', { name: 'See consensus work' }).click()
  await page.waitForURL(/\/consensus\/$/)
  await page.getByRole('heading', { level: 1 }).waitFor()
  expect(browser.problems).toEqual([])
  await page.close()
})

test('events appear as they are appended, and a filter selects some of them', async () => {
  await client.append('order-1', { type: 'OrderPlaced', data: { total: 42 }, tags: ['customer-9'] })
  const page = await open('events')
  const events = page.getByRole('grid', { name: 'Events' })
  await events.getByText('OrderPlaced').waitFor()
  await client.append('order-1', { type: 'OrderPaid', data: { by: 'card' } })
  await events.getByText('OrderPaid').waitFor()

  // The page keeps polling the state of the cluster. The updates must not erase what the user is typing.
  await page.getByLabel('tag', { exact: true }).fill('customer-9')
  for (let poll = 0; poll < 2; poll++) await page.waitForResponse((answer) => new URL(answer.url()).pathname === '/cluster')
  await page.keyboard.press('Enter')
  await events.getByText('OrderPaid').waitFor({ state: 'detached' })
  expect(page.url()).toMatch(/#\/events\?tag=customer-9$/)
  await client.append('order-2', { type: 'OrderPlaced', data: { total: 7 }, tags: ['customer-9'] })
  await events.getByText('order-2').waitFor()

  await page.getByRole('button', { name: 'Pause' }).click()
  await client.append('order-3', { type: 'OrderPlaced', data: { total: 8 }, tags: ['customer-9'] })
  await page.getByText('1 new').waitFor()
  expect(await events.getByText('order-3').count()).toBe(0)
  await page.getByRole('button', { name: 'Resume' }).click()
  await events.getByText('order-3').waitFor()
  await page.close()
})

test('a list resumes when it is scrolled back to the top, even if the previous list was paused', async () => {
  await client.append(
    'clock-1',
    Array.from({ length: 100 }, () => ({ type: 'Ticked', data: {} })),
  )
  const page = await open('events')
  await page.getByText('live', { exact: true }).waitFor()
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.getByLabel('type', { exact: true }).fill('Ticked')
  await page.keyboard.press('Enter')
  await page.getByText('live', { exact: true }).waitFor()
  await page.evaluate('document.querySelector(".rows").scrollTo(0, 200)')
  await page.getByRole('button', { name: 'Resume' }).waitFor()
  await page.evaluate('document.querySelector(".rows").scrollTo(0, 0)')
  await expect.poll(() => page.locator('.feed button').innerText()).toBe('Pause')
  await page.close()
})

test('a link to an event pauses the list, like selecting that event', async () => {
  const { position } = await client.append('linked-1', { type: 'Linked', data: {} })
  const page = await open(`streams/linked-1?event=${position}`)
  await page.getByRole('grid', { name: 'Events' }).getByText('Linked').waitFor()
  await expect.poll(() => page.locator('.feed button').innerText()).toBe('Resume')
  await page.close()
})

test('older search results are kept when the list is scrolled back to the top', async () => {
  await client.append(
    'haystack-1',
    Array.from({ length: 250 }, () => ({ type: 'Dropped', data: 'needle' })),
  )
  const page = await open('events?text=needle')
  await page.getByRole('button', { name: 'Search older events' }).click()
  await page.locator('.list-end').waitFor({ state: 'detached' })
  for (const top of [200, 0]) {
    await page.evaluate(`new Promise((resolve) => {
      const rows = document.querySelector('.rows')
      rows.addEventListener('scroll', () => requestAnimationFrame(resolve))
      rows.scrollTo(0, ${top})
    })`)
  }
  expect(await page.locator('.feed button').innerText()).toBe('Resume')
  expect(await page.locator('.list-end').count()).toBe(0)
  await page.close()
})

test('a stream can be found by a prefix of its name, and an event links to others with the same correlation id', async () => {
  const metadata = { correlationId: 'c-4711', by: 'web' }
  await client.append('invoice-77', { type: 'InvoiceSent', data: { amount: '12.50' }, metadata })
  await client.append('parcel-5', { type: 'ParcelSent', data: { weight: 3 }, metadata })
  const page = await open('streams')
  await page.getByRole('link', { name: 'parcel-5' }).waitFor()
  await page.getByLabel('stream', { exact: true }).fill('inv')
  await page.getByRole('link', { name: 'parcel-5' }).waitFor({ state: 'detached' })
  await page.getByRole('link', { name: 'invoice-77' }).click()

  await page.getByRole('row', { name: 'InvoiceSent' }).click()
  const detail = page.getByRole('region', { name: 'Event' })
  expect(await detail.innerText()).toContain('"amount": "12.50"')
  expect(await detail.innerText()).toContain('"by": "web"')
  await detail.getByRole('link', { name: 'same correlation' }).click()
  await page.getByRole('row', { name: 'ParcelSent' }).waitFor()
  expect(await page.getByRole('grid', { name: 'Events' }).getByRole('row').count()).toBe(2)
  await page.close()
})

test('an event is appended exactly as it was typed, unless the stream is not as expected', async () => {
  const page = await open('append')
  await page.getByLabel('Stream', { exact: true }).fill('account-1')
  await page.getByLabel('Type').fill('AccountOpened')
  await page.getByLabel('Expected state').fill('noStream')
  await page.getByLabel('Data (JSON)').fill('{"number": 12345678901234567890}')
  await page.getByRole('button', { name: 'Append', exact: true }).click()
  await page.getByRole('link', { name: 'account-1 @ 0' }).waitFor()
  const answer = await fetch(`${cluster.url('n2')}/streams/account-1`)
  expect(await answer.text()).toContain('"data":{"number":12345678901234567890}')

  await page.getByRole('button', { name: 'Append', exact: true }).click()
  await page.getByText(/account-1.* was expected not to exist/).waitFor()
  await page.getByLabel('Data (JSON)').fill('{"number": ')
  await page.getByRole('button', { name: 'Append', exact: true }).click()
  await page.getByText('Data is not valid JSON').waitFor()
  await page.close()
})

test('a copy of an event keeps its tags and its subject, so that its data can be forgotten too', async () => {
  await client.append('person-7', { type: 'Registered', data: { name: 'Ada' }, tags: ['a,b'], subject: 'customer-7' })
  const page = await open('events')
  await page.getByRole('row', { name: 'Registered' }).click()
  await page.getByRole('link', { name: 'append another' }).click()
  await page.getByLabel('Data (JSON)').fill('{"name": "Ada"}')
  // Personal data must not be in the URL, because the browser keeps URLs in its history.
  expect(page.url()).not.toContain('Ada')
  await page.getByRole('button', { name: 'Append', exact: true }).click()
  await page.getByRole('link', { name: 'person-7 @ 1' }).waitFor()
  await client.forgetSubject('customer-7')
  const [original, copy] = await Array.fromAsync(client.readStream('person-7'))
  expect(copy).toMatchObject({ forgotten: true, tags: original?.tags })
  await page.close()
})

test('the filters lose no keystrokes during fast typing', async () => {
  const page = await open('streams')
  const name = 'order-3f2b8c1e-77aa-4e0b-9c55-0d1e2f3a4b5c'
  await page.getByLabel('stream', { exact: true }).pressSequentially(name)
  expect(await page.getByLabel('stream', { exact: true }).inputValue()).toBe(name)

  await page.getByRole('link', { name: 'Events', exact: true }).click()
  await page.getByLabel('type', { exact: true }).focus()
  // The keys are sent without waiting, so they queue up as they do when the page is busy.
  await Promise.all(['a', 'Tab', 'b', 'c', 'Tab', 'd', 'e', 'Enter'].map((key) => page.keyboard.down(key)))
  expect(await page.evaluate('location.hash')).toBe('#/events?type=a&tag=bc&prefix=de')
  await page.close()
})

test('the append form starts afresh when its address changes', async () => {
  const page = await open('append?stream=person-8&type=Registered&subject=customer-8')
  await page.getByLabel('Data (JSON)').fill('{"name": "Ada"}')
  await page.getByRole('link', { name: '+ Append' }).click()
  await expect.poll(() => page.getByLabel('Subject').inputValue()).toBe('')
  // Otherwise, the personal data would stay in a form that has lost its subject.
  expect(await page.getByLabel('Data (JSON)').inputValue()).toBe('{}')
  await page.getByLabel('Stream', { exact: true }).fill('order-8')
  await page.goBack()
  await expect.poll(() => page.getByLabel('Subject').inputValue()).toBe('customer-8')
  expect(await page.getByLabel('Stream', { exact: true }).inputValue()).toBe('person-8')
  await page.close()
})

test('a correlation id is found even if its JSON contains escapes', async () => {
  // Many JSON libraries escape characters that need no escape, such as the slash, the plus sign or an umlaut.
  const body = String.raw`[{"type": "Escaped", "data": {}, "metadata": {"correlationId": "a\/b\u002B\u00fc\\"}}]`
  expect((await fetch(`${cluster.url('n1')}/streams/escaped-1`, { method: 'POST', body })).ok).toBe(true)
  const page = await open('streams/escaped-1')
  await page.getByRole('row', { name: 'Escaped' }).click()
  await page.getByRole('link', { name: 'same correlation' }).click()
  await page.getByRole('row', { name: 'escaped-1' }).or(page.getByText('No event matches')).waitFor()
  expect(await page.getByRole('row', { name: 'escaped-1' }).count()).toBe(1)
  await page.close()
})

test('many tags and long names leave room for the data of an event, also on a phone', async () => {
  const stream = 'long'.repeat(25)
  const tags = Array.from({ length: 20 }, (_, n) => `product-${n}-3f2b8c1e-77aa-4e0b-9c55`)
  const { position } = await client.append(stream, { type: 'Acme.Orders.Events.OrderShippingAddressChanged', data: { to: 'Oslo' }, tags })
  const page = await browser.open(`${cluster.url('n1')}/#/streams/${stream}?event=${position}`, { width: 375, height: 700 })
  await page.locator('.payloads').waitFor({ state: 'attached' })
  expect((await page.locator('.payloads').boundingBox())?.height).toBeGreaterThan(100)
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375)
  await page.close()
})

test('a key is shown before its value, also in right-to-left text', async () => {
  const { position } = await client.append('hebrew-1', { type: 'Named', data: { שם: 'עדה' } })
  const page = await open(`streams/hebrew-1?event=${position}`)
  const [key, value] = await Promise.all(['.json-key', '.json-string'].map((kind) => page.locator(kind).boundingBox()))
  expect(key!.x + key!.width).toBeLessThan(value!.x)
  await page.close()
})

test('a copy of an event keeps the line breaks in its names', async () => {
  const names = { type: 'Im\nported', tags: ['a\nb'] }
  const { position } = await client.append('import-1\r', { ...names, data: {} })
  const page = await open(`events?event=${position}`)
  await page.getByRole('link', { name: 'append another' }).click()
  await page.getByRole('button', { name: 'Append', exact: true }).click()
  await page.getByText('Appended at position').waitFor()
  expect(await Array.fromAsync(client.readStream('import-1\r'))).toMatchObject([names, names])
  await page.close()
})

test('the page of a stream shows no event of another stream', async () => {
  const own = await client.append('shelf-1', { type: 'Stocked', data: {} })
  await client.append('shelf-1', { type: 'Counted', data: {} })
  const other = await client.append('shelf-2', { type: 'Emptied', data: {} })
  const page = await open(`events?event=${other.position}`)
  const detail = page.getByRole('region', { name: 'Event' })
  await detail.getByText('Emptied').first().waitFor()
  await page.goto(`${cluster.url('n1')}/#/streams/shelf-1?event=${other.position}`)
  await page.getByRole('row', { name: 'Counted' }).waitFor()
  await page.getByText('live', { exact: true }).waitFor()
  expect(await detail.count()).toBe(0)

  // An event of this stream is shown even if it is not in the list.
  await page.goto(`${cluster.url('n1')}/#/streams/shelf-1?text=nothing&event=${own.position}`)
  await detail.getByRole('heading', { name: 'Stocked' }).waitFor()
  await page.close()
})

test('sending the append form again after an unknown outcome stores the event only once', async () => {
  const page = await open('append?stream=doubt-1&type=Booked')
  let dropsAnswers = false
  await page.routeWebSocket(/connection/, (socket) => socket.connectToServer().onMessage((frame) => dropsAnswers || socket.send(frame)))
  await page.clock.install()
  await page.reload()
  const send = async (data: string): Promise<void> => {
    await page.getByLabel('Data (JSON)').fill(data)
    await page.getByRole('button', { name: 'Append', exact: true }).click()
  }
  const outcome = (): Promise<string> => page.locator('form [role=status]').innerText()
  await send('1')
  await expect.poll(outcome).toContain('doubt-1 @ 0')

  dropsAnswers = true
  await send('2')
  await expect.poll(() => client.streamInfo('doubt-1')).toMatchObject({ length: 2 })
  await expect.poll(() => page.clock.runFor(5000).then(outcome), { timeout: 60_000 }).toContain('the outcome is unknown')
  dropsAnswers = false
  await send('2')
  await expect.poll(outcome).toContain('doubt-1 @ 1')
  // After a success, the same form appends a new event.
  await send('2')
  await expect.poll(outcome).toContain('doubt-1 @ 2')
  await page.close()
})

test('the append form refuses a duplicate key, and keeps numbers exactly as typed', async () => {
  const page = await open('append?stream=ledger-1&type=Booked')
  const append = async (data: string, metadata: string): Promise<void> => {
    await page.getByLabel('Data (JSON)').fill(data)
    await page.getByLabel('Metadata').fill(metadata)
    await page.getByRole('button', { name: 'Append', exact: true }).click()
  }
  const numbers = '[{"a":-12345678901234567890123},{"a":0.10000000000000000001},1e400,1e-400,-0,1.0,1E2]'
  await append(numbers, '9007199254740993')
  await page.getByRole('link', { name: 'ledger-1 @ 0' }).waitFor()
  const stored = await (await fetch(`${cluster.url('n1')}/streams/ledger-1`)).text()
  expect(stored).toContain(`"data":${numbers}`)
  expect(stored).toContain('"metadata":9007199254740993')

  const outcome = (): Promise<string> => page.locator('form [role=status]').innerText()
  await append('{"amount": 1, "amount": 2}', '')
  await expect.poll(outcome).toContain('Data has the key "amount" twice')
  await append('{}', String.raw`[{"a": {"b": 1}, "b": [{"c": "c"}], "\u0061": 2}]`)
  await expect.poll(outcome).toContain('Metadata has the key "a" twice')
  expect((await client.streamInfo('ledger-1')).lastRevision).toBe(0n)
  await page.close()
})

test('the page of a tombstoned stream says so, and does not try to connect', async () => {
  await client.append('gone-1', { type: 'Added', data: {} })
  const page = await open('streams/gone-1')
  await page.getByText('live', { exact: true }).waitFor()
  const expectEnded = async (): Promise<void> => {
    await page.getByText('tombstoned', { exact: true }).waitFor()
    await page.locator('.problem').waitFor()
    expect(await page.locator('.toolbar').innerText()).not.toMatch(/connecting|Pause/)
  }
  await client.deleteStream('gone-1', { isHard: true })
  await expectEnded()
  await page.reload()
  await expectEnded()
  await page.close()
})

test('the page of a stream links to its category, unless the name begins with a dash', async () => {
  const page = await open('streams/crate-1-a')
  const link = page.getByRole('link', { name: /^category/ })
  expect(await link.getAttribute('href')).toBe('#/events?category=crate')
  await page.goto(`${cluster.url('n1')}/#/streams/-1`)
  await page.getByRole('heading', { name: '-1', exact: true }).waitFor()
  expect(await link.count()).toBe(0)
  await page.close()
})

test('a parked event is replayed', async () => {
  await client.groups.put('mailer', { filter: { categories: ['mail'] }, partitions: 4 })
  const stopping = new AbortController()
  let isBroken = true
  const handled: unknown[] = []
  const handling = client.groups.handle(
    'mailer',
    ({ data }) => {
      if (isBroken) throw new Error('the mail server refuses it')
      handled.push(data)
    },
    { onFailure: () => 'park', signal: stopping.signal },
  )
  handling.catch(() => undefined)
  await client.append('mail-1', { type: 'MailWanted', data: { to: 'ada' } })
  const page = await open('groups')
  await page.getByRole('link', { name: 'mailer' }).click()
  await page.getByText('the mail server refuses it').waitFor()
  isBroken = false
  await page.getByRole('button', { name: 'Replay', exact: true }).click()
  await expect.poll(() => handled).toEqual([{ to: 'ada' }])
  await page.getByRole('button', { name: 'Replay', exact: true }).waitFor({ state: 'detached' })
  expect((await client.groups.get('mailer')).parked).toBe(0)
  stopping.abort()
  await page.close()
})

test('the cluster page shows every node and the leader', async () => {
  const leader = await cluster.leader()
  const page = await open('cluster')
  await page.getByRole('rowheader', { name: `${leader} leads` }).waitFor()
  expect(await page.getByRole('cell', { name: 'serving' }).count()).toBe(3)
  await page.close()
})

test('the cluster page says that it is out of date while its node does not answer', async () => {
  const page = await open('cluster')
  await page.getByRole('link', { name: 'See consensus work' }).waitFor()
  // An empty answer fails like a lost connection, but the browser does not report it as an error.
  await page.route('**/cluster', (route) => route.fulfill({ body: '' }))
  await page.getByText('This view is out of date').waitFor()
  await page.close()
})

test('the chosen command stays the same when a node is added', async () => {
  const page = await open('cluster')
  await page.getByLabel('I want to').selectOption({ label: 'remove n3' })
  const answer = (await (await fetch(`${cluster.url('n1')}/cluster`)).json()) as { readonly nodes: readonly object[] }
  await page.route('**/cluster', (route) =>
    route.fulfill({ json: { ...answer, nodes: [...answer.nodes, { ...answer.nodes[0], id: 'n4' }] } }),
  )
  await page.getByText('n4 was added').waitFor()
  expect(await page.locator('.command code').innerText()).toContain('members remove n3')
  await page.close()
})

test('the command that the cluster page shows switches the protocol while events are appended', { timeout: 120_000 }, async () => {
  const page = await open('cluster')
  const command = await page.locator('.command code').innerText()
  expect(command).toMatch(/^synod switch --consensus @synod\/consensus-raft --nodes http/)
  const stopping = new AbortController()
  const load = appendSteadily(client, 100, stopping.signal)
  const { code, err } = await runSynod(command.split(' ').slice(1), [])
  expect({ code, err }).toMatchObject({ code: 0 })
  await page.getByText(/epoch 2 began with @synod\/consensus-raft/).waitFor()
  stopping.abort()
  await load
  await page.close()
})

test('the list of parked events ends at its size limit', { timeout: 120_000 }, async () => {
  await client.groups.put('scanner', { filter: { categories: ['scan'] }, from: 'end' })
  const stopping = new AbortController()
  const refuse = (): Promise<void> => Promise.reject(new Error('the scan is too large'))
  client.groups.handle('scanner', refuse, { onFailure: () => 'park', signal: stopping.signal }).catch(() => undefined)
  for (let n = 0; n < 36; n++) await client.append(`scan-${n}`, { type: 'Scanned', data: 'x'.repeat(1_000_000) })
  await expect.poll(async () => (await client.groups.get('scanner')).parked, { timeout: 60_000 }).toBe(36)
  stopping.abort()
  const page = await open('groups')
  await page.getByRole('link', { name: 'scanner' }).click()
  await expect.poll(() => page.getByText('the scan is too large').count(), { timeout: 60_000 }).toBeGreaterThan(0)
  expect(await page.getByText('the scan is too large').count()).toBe(34)
  await page.getByText('These are the first 34.').waitFor()
  await page.close()
})

test('the browser reported no error', () => {
  expect(browser.problems).toEqual([])
})
