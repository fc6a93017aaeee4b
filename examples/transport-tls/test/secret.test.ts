import { transport } from '@synod/example-transport-tls'
import { expect, test, vi } from 'vitest'
import { freeAddresses } from './free-addresses.ts'

test('a node with a different secret can neither send to nor receive from the others, and one warning is logged', async () => {
  const [one = '', other = ''] = await freeAddresses(2)
  const addresses = new Map([
    ['n1', one],
    ['n2', other],
  ])
  const warn = vi.fn<(message: string) => void>()
  const n1 = await transport.open({ self: 'n1', addresses, options: { secret: '0a'.repeat(32) }, warn })
  const n2 = await transport.open({ self: 'n2', addresses, options: { secret: '0b'.repeat(32) } })
  try {
    for (let tries = 0; tries < 20; tries++) {
      n1.send('n2', Uint8Array.of(1))
      n2.send('n1', Uint8Array.of(2))
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
    for (const node of [n1, n2]) expect(node.counters()).toMatchObject({ framesSent: 0, framesReceived: 0, droppedUnlinked: 20 })
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('secret'))
  } finally {
    await Promise.all([n1.close(), n2.close()])
  }
})
