import { execFile } from 'node:child_process'
import { Socket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { promisify } from 'node:util'
import { freePort, reservePort, reservePortBlock, tryListen } from '@synod/local-servers'
import { expect, test, vi } from 'vitest'

test('no port is chosen twice, although nobody listens on it yet', async () => {
  // Without reservations, 400 random ports would contain a duplicate in 998 of 1,000 runs.
  const ports = await Promise.all(Array.from({ length: 400 }, freePort))
  expect(new Set(ports).size).toBe(ports.length)
})

test('a server can listen on a reserved port, but another process cannot reserve it', async () => {
  const port = await freePort()
  const script = `import { reservePort } from '@synod/local-servers'; console.log(await reservePort(${port}))`
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', script], { cwd: import.meta.dirname })
  expect(stdout).toContain('undefined')
  await using server = createServer().listen(port, '127.0.0.1')
  await once(server, 'listening')
  expect(await tryListen(port)).toBe('EADDRINUSE')
})

test('a preferred port is used, unless it is in use or reserved for something else', async () => {
  const own = await freePort()
  expect(await freePort(own)).toBe(own)
  await using server = createServer().listen(own, '127.0.0.1')
  await once(server, 'listening')
  expect(await freePort(own)).not.toBe(own)
  const block = await reservePortBlock()
  expect(await freePort(block.port)).not.toBe(block.port)
  block.release()
})

test('blocks do not overlap, and a port can be reserved again after its release', async () => {
  const blocks = await Promise.all(Array.from({ length: 20 }, reservePortBlock))
  const firsts = blocks.map(({ port }) => port).toSorted((one, other) => one - other)
  for (const [index, port] of firsts.slice(1).entries()) expect(port - firsts[index]!).toBeGreaterThanOrEqual(125)
  // Use a port inside a reserved block, because no other test can take that port.
  const inside = firsts[0]! + 1
  const first = await reservePort(inside)
  expect(await reservePort(inside)).toBeUndefined()
  first?.release()
  const second = await reservePort(inside)
  expect(second?.port).toBe(inside)
  for (const reservation of [...blocks, first, second]) reservation?.release()
})

test('the search gives up and names its range if every port is reserved', async () => {
  // Mock `bind`, because really reserving all ports would leave none for the tests that run at the same time.
  using _ = vi.spyOn(Socket.prototype, 'bind').mockImplementation(function (this: Socket) {
    this.emit('error', new Error('bind EADDRINUSE'))
    return this
  })
  const noneIn = (range: string): object => ({ code: 'no_free_port', message: expect.stringContaining(range) as string })
  await expect(freePort()).rejects.toMatchObject(noneIn('from 20000 to 32767'))
  await expect(reservePortBlock()).rejects.toMatchObject(noneIn('from 12000 to 19999'))
})
