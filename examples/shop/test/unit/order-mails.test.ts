import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { given } from '@synod/testing'
import { expect, it, vi } from 'vitest'
import { orderMails } from '../../src/orders/order-mails.ts'
import { mailService, type Mail } from '../../src/send-mail.ts'
import type { ShopEvent } from '../../src/shop-event.ts'

const order = { order: '1', customer: 'ada@example.com', product: 'tea', quantity: 2, cents: 900 }

it('sends a mail for an order, but not for its cancellation', async () => {
  const mails: Mail[] = []
  const send = async (_: string, mail: Mail): Promise<void> => void mails.push(mail)
  await given<ShopEvent>({ type: 'OrderPlaced', data: order }, { type: 'OrderCancelled', data: order }).react(orderMails(send))
  expect(mails).toEqual([{ to: 'ada@example.com', subject: 'Your order 1', text: '2 × tea for €9.00' }])
})

it('gives up on a mail service that does not answer', async () => {
  await using server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const soon = AbortSignal.timeout(1)
  using _ = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(soon)
  const send = mailService(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, 'token')
  const sending = send('key', { to: 'ada@example.com', subject: 'Your order 1', text: '' })
  await expect(sending.finally(() => server.closeAllConnections())).rejects.toMatchObject({ name: 'TimeoutError' })
})
