// Tests which nodes connect to each other when ids, addresses or clusters are wrong.
import { afterEach, expect, test, vi } from 'vitest'
import { counted, echoed, Nodes } from './nodes.ts'

let nodes: Nodes
afterEach(() => nodes?.close())

const at = (address: string) => nodes.addresses.get(address)!

test('nodes of two clusters do not connect, even if their names match, and both report why', async () => {
  nodes = await Nodes.create('n1', 'n2')
  const warned: string[] = []
  const warn = (message: string): void => void warned.push(message)
  const n1 = await nodes.open('n1', { logIdentity: new Uint8Array(16).fill(1), warn })
  const n2 = await nodes.open('n2', { logIdentity: new Uint8Array(16).fill(2), warn })
  await counted(n1, { dialsRejected: 2 })
  await counted(n2, { dialsRejected: 2 })
  for (const node of [n1, n2]) expect(node.counters()).toMatchObject({ linksOpened: 0 })
  expect(n1.refusals?.().get('n2')).toMatch(/n2 belongs to another cluster/)
  expect(warned.join('\n')).toMatch(/n2 refused a connection from .* by n1, which belongs to another cluster/)
})

test('the reason why a peer refused is no longer reported once that peer is down', async () => {
  nodes = await Nodes.create('n1', 'n2')
  const n1 = await nodes.open('n1', { logIdentity: new Uint8Array(16).fill(1) })
  const n2 = await nodes.open('n2', { logIdentity: new Uint8Array(16).fill(2) })
  await counted(n1, { dialsRejected: 1 })
  expect(n1.refusals?.().size).toBe(1)
  await n2.close()
  await expect.poll(() => n1.refusals?.().size, { timeout: 10_000 }).toBe(0)
})

test('a node without a log identity connects to nodes of any cluster', async () => {
  nodes = await Nodes.create('n1', 'n2')
  const n1 = await nodes.open('n1', { logIdentity: new Uint8Array(16).fill(1) })
  const n2 = await nodes.open('n2')
  n2.onFrame((from, frame) => n2.send(from, frame))
  await echoed(n1, 'n2')
})

test('a node can listen at a different host than its address names, for example in a container', async () => {
  nodes = await Nodes.create('n1', 'n2')
  const addresses = new Map([...nodes.addresses, ['n2', `n2.not-yet-known.invalid:${nodes.portOf('n2')}`]])
  await expect(nodes.open('n2', { addresses })).rejects.toMatchObject({ code: 'unavailable' })
  await expect(nodes.open('n2', { addresses, options: { listenHost: ' ' } })).rejects.toMatchObject({ code: 'invalid_options' })
  await expect(nodes.open('n2', { options: { listenHost: '192.0.2.1' } })).rejects.toThrow(/listenHost, 192\.0\.2\.1,/)
  const n2 = await nodes.open('n2', { addresses, options: { listenHost: '0.0.0.0' } })
  n2.onFrame((from, frame) => n2.send(from, frame))
  await echoed(await nodes.open('n1'), 'n2')
})

test('addresses are tried in turn, and those that lead nowhere or to another node are passed over', async () => {
  nodes = await Nodes.create('n1', 'n2', 'n3', 'spare')
  const n1 = await nodes.open('n1', { addresses: new Map([['n1', at('n1')]]) })
  for (const node of ['n2', 'n3']) {
    const echo = await nodes.open(node)
    echo.onFrame((from, frame) => echo.send(from, frame))
  }
  n1.connect('n3', [at('spare'), at('n2'), at('n3')])
  n1.connect('n2', ['no address', at('n3'), at('n2')])
  for (const node of ['n2', 'n3']) await echoed(n1, node)
  // A link is kept if its address is still in the list.
  const { linksOpened } = n1.counters()
  n1.connect('n3', [at('n3'), at('spare')])
  await echoed(n1, 'n3')
  expect(n1.counters()).toMatchObject({ linksOpened, linksClosed: 0 })
})

test('a copy at another address is refused with a reason, and the original stays connected, even if it started later', async () => {
  nodes = await Nodes.create('n1', 'n2', 'spare')
  const elsewhere = new Map([...nodes.addresses, ['n2', at('spare')]])
  const n1 = await nodes.open('n1')
  const copy = await nodes.open('n2', { addresses: elsewhere })
  const heard: string[] = []
  n1.onFrame((_, frame) => heard.push(new TextDecoder().decode(frame)))
  const speak = setInterval(() => copy.send('n1', new TextEncoder().encode('copy')), 5)
  // No process listens at the address that n1 knows for n2, so n1 does not accept the copy as n2.
  await vi.waitFor(() => expect(copy.refusals?.().get('n1')).toMatch(/cannot reach n2 at its known address/), 10_000)
  const original = await nodes.open('n2')
  await vi.waitFor(() => expect(copy.refusals?.().get('n1')).toMatch(/found another process at the address of n2/), 10_000)
  await vi.waitFor(() => {
    original.send('n1', new TextEncoder().encode('original'))
    expect(heard).toContain('original')
  }, 10_000)
  clearInterval(speak)
  expect(heard).not.toContain('copy')
})

// The nodes that found a cluster together close their transports, and open them again.
test('a wrong address is reported for a node that stays connected, but not for one that closes just after its greeting', async () => {
  nodes = await Nodes.create('n1', 'n2', 'spare')
  const warned: string[] = []
  await nodes.open('n1', { warn: (message) => void warned.push(message) })
  for (let turns = 0; turns < 8; turns++) {
    const n2 = await nodes.open('n2')
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate)
    await n2.close()
    await new Promise((resolve) => setTimeout(resolve, 10))
  }
  expect(warned).toEqual([])
  await nodes.open('n2', { addresses: new Map([...nodes.addresses, ['n2', at('spare')]]) })
  await expect.poll(() => warned).toContainEqual(expect.stringContaining('correct the address of n2 in the config of n1'))
})

test('a greeting is confirmed even if half of greetingMsMax is not a whole number', async () => {
  nodes = await Nodes.create('n1', 'n2')
  const n2 = await nodes.open('n2', { options: { greetingMsMax: 2001 } })
  n2.onFrame((from, frame) => n2.send(from, frame))
  await echoed(await nodes.open('n1'), 'n2')
})
