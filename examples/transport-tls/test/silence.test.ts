import { spawn } from 'node:child_process'
import { connect } from 'node:net'
import { fileURLToPath } from 'node:url'
import { transport } from '@synod/example-transport-tls'
import { expect, onTestFinished, test, vi } from 'vitest'
import { freeAddresses } from './free-addresses.ts'

test(
  'a peer that falls silent without closing its connection is disconnected, and reconnected when it is back',
  { timeout: 60_000 },
  async () => {
    const [one = '', other = ''] = await freeAddresses(2)
    const addresses: [string, string][] = [
      ['n1', one],
      ['n2', other],
    ]
    const secret = 'a5'.repeat(32)
    const script = fileURLToPath(new URL('peer-process.ts', import.meta.url))
    const peer = spawn(process.execPath, [script, 'n2', JSON.stringify(addresses), secret])
    const n1 = await transport.open({ self: 'n1', addresses: new Map(addresses), options: { secret } })
    const answered = vi.fn<(from: string) => void>()
    n1.onFrame(answered)
    const isAnswered = async (): Promise<void> => {
      answered.mockClear()
      await vi.waitFor(
        () => {
          n1.send('n2', Uint8Array.of(1))
          expect(answered).toHaveBeenCalled()
        },
        { timeout: 15_000 },
      )
    }
    try {
      await isAnswered()
      peer.kill('SIGSTOP')
      const { droppedUnlinked } = n1.counters()
      await vi.waitFor(
        () => {
          n1.send('n2', Uint8Array.of(2))
          expect(n1.counters()['droppedUnlinked']).toBeGreaterThan(droppedUnlinked!)
        },
        { timeout: 10_000 },
      )
      peer.kill('SIGCONT')
      await isAnswered()
    } finally {
      peer.kill('SIGKILL')
      await n1.close()
    }
  },
)

test('a connection that never begins its handshake is closed', { timeout: 60_000 }, async () => {
  const [address = ''] = await freeAddresses(1)
  const n1 = await transport.open({ self: 'n1', addresses: new Map([['n1', address]]), options: { secret: 'a5'.repeat(32) } })
  const [host, port] = address.split(':')
  const idle = connect(Number(port), host).on('error', () => {})
  onTestFinished(() => {
    idle.destroy()
    return n1.close()
  })
  await expect.poll(() => idle.destroyed, { timeout: 15_000 }).toBe(true)
})
