import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, vi } from 'vitest'
import { connect, InvalidArgumentError, UnauthenticatedError, UnavailableError } from '@synod/client'
import { AddressBook } from '../src/address-book.ts'
import { it, rejection, takeEvents } from './with-client.ts'

const event = { type: 'T', data: 1 }

describe('a token', { concurrent: true }, () => {
  it('is offered on each connection', async ({ world }) => {
    const [node] = await world.nodes(1)
    node.tokens = ['a-b_c.1']
    await world.client([node], { token: 'a-b_c.1' }).append('a', event)
    await world.client([node], { token: () => Promise.resolve('a-b_c.1') }).append('a', event)
    expect(node.offered).toEqual(['a-b_c.1', 'a-b_c.1'])
  })

  it('can be replaced while appends and subscriptions continue', async ({ world }) => {
    const [node] = await world.nodes(1)
    node.tokens = ['old']
    const tokens = ['old', 'not-known-yet', 'new']
    const client = world.client([node], { token: () => tokens[Math.min(node.offered.length, 2)]! })
    await client.append('a', event)
    const events = takeEvents(client.subscribe(), 2)
    await vi.waitFor(() => expect(node.messages('subscribe')).toHaveLength(1), 10_000)
    node.replaceTokens('new')
    await client.append('a', event)
    expect(await events).toHaveLength(2)
    expect(node.offered).toEqual(tokens)
  })

  it('that no node accepts makes all requests fail soon, with advice', async ({ world }) => {
    const nodes = await world.nodes(3)
    for (const node of nodes) node.tokens = ['good']
    for (const token of [undefined, 'bad']) {
      const client = world.client(nodes, { token })
      const failures = [client.append('a', event), client.streamInfo('a'), takeEvents(client.subscribe(), 1)].map(rejection)
      for (const error of await Promise.all(failures)) {
        expect(error).toBeInstanceOf(UnauthenticatedError)
        expect((error as Error).message).toMatch(token === undefined ? /need a token: pass it as connect/ : /who are you\?\): pass connect/)
      }
    }
  })

  it('that is refused makes requests fail even if all other nodes are silent, as behind a firewall', async ({ world }) => {
    const nodes = await world.nodes(5)
    nodes[0].tokens = ['good']
    for (const node of nodes.slice(1)) node.greets = false
    const client = world.client(nodes, { token: 'bad', appendTimeout: 25_000 })
    expect(await rejection(client.append('a', event))).toBeInstanceOf(UnauthenticatedError)
  })

  it('that one node refuses still works if another node, which has failed before, is slow to accept it', async ({ world }) => {
    const [refusing, slow] = await world.nodes(2)
    refusing.tokens = ['other']
    slow!.greets = false
    const appended = world.client([refusing, slow!], { token: 'good' }).append('a', event)
    await vi.waitFor(() => expect(slow!.connections.size).toBe(1), 10_000)
    slow!.kill()
    await slow!.start()
    // This is longer than the client retries a refused token if it has nothing else to wait for.
    await Promise.race([appended, sleep(3500)])
    slow!.greets = true
    slow!.announce()
    await appended
  })

  it('that only some nodes accept still works', async ({ world }) => {
    const nodes = await world.nodes(3)
    nodes[0].tokens = nodes[1]!.tokens = ['other']
    await world.client(nodes, { token: 'good' }).append('a', event)
    expect(nodes[2]!.messages('append')).toHaveLength(1)
  })

  it('that is refused does not hide that an append may have been carried out', async ({ world }) => {
    const [node] = await world.nodes(1)
    node.intercept = ({ kind }) => {
      if (kind === 'append') node.replaceTokens('new')
      return kind === 'append'
    }
    const error = await rejection(world.client([node], { token: 'old' }).append('a', event))
    expect(error).toBeInstanceOf(UnavailableError)
    expect(error).toMatchObject({ outcomeUnknown: true, cause: expect.any(UnauthenticatedError) })
  })

  it('function that fails is reported in the error of the request', async ({ world }) => {
    const [node] = await world.nodes(1)
    for (const reason of [new Error('the vault is sealed'), 'the vault is sealed', undefined]) {
      const client = world.client([node], { token: () => Promise.reject(reason as Error), appendTimeout: 1000 })
      const why = reason === undefined ? 'undefined' : 'the vault is sealed'
      expect(String(await rejection(client.append('a', event)))).toContain(`the token function failed: ${why}`)
    }
  })

  it('that has expired and cannot be renewed makes the client warn', async ({ world }) => {
    const [node] = await world.nodes(1)
    const warn = vi.fn<(message: string) => void>()
    const token = (): Promise<string> => (node.tokens ? Promise.reject(new Error('the provider is down')) : Promise.resolve('old'))
    const client = world.client([node], { token, warn })
    const events = takeEvents(client.subscribe(), 1)
    await vi.waitFor(() => expect(node.messages('subscribe')).toHaveLength(1), 10_000)
    node.replaceTokens()
    await vi.waitFor(() => expect(warn).toHaveBeenCalledWith(expect.stringContaining('the provider is down')), 10_000)
    node.tokens = undefined
    await client.append('a', event)
    expect(await events).toHaveLength(1)
  })

  it('function may reject with a value that cannot be turned into text', async ({ world }) => {
    const client = world.client(await world.nodes(1), { token: () => Promise.reject(Object.create(null) as Error), appendTimeout: 500 })
    expect(String(await rejection(client.append('a', event)))).toContain('the token function failed: object')
  })

  it.for(['', 'secret word', 'secret\n', 5])('cannot be %j', (token) => {
    const connecting = (): unknown => connect({ nodes: ['http://a'], token: token as string })
    expect(connecting).toThrow(InvalidArgumentError)
    expect(connecting).not.toThrow(/secret/)
  })
})

it('an address with a password is refused, and the error does not reveal the password', () => {
  const connecting = (): unknown => connect({ nodes: ['https://ada:lovelace@proxy.example'] })
  expect(connecting).toThrow(/proxy\.example contains a user name or a password.*pass a token/)
  expect(connecting).not.toThrow(/lovelace/)
})

it('a client that was given only https addresses ignores http addresses', () => {
  const members = [
    { id: 'n1', url: 'http://10.0.0.1:2113' },
    { id: 'n2', url: 'https://10.0.0.2:2113' },
  ]
  const urlsAfter = (...seeds: string[]): string[] => {
    const addresses = new AddressBook(seeds)
    expect(addresses.learn(members, true)).toBeUndefined()
    return addresses
      .all()
      .map(({ url }) => url)
      .toSorted()
  }
  expect(urlsAfter('https://proxy')).toEqual(['https://10.0.0.2:2113', 'https://proxy'])
  expect(urlsAfter('http://proxy')).toEqual(['http://10.0.0.1:2113', 'http://proxy', 'https://10.0.0.2:2113'])
})
