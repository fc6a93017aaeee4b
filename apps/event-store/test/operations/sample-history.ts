/** Events, groups, retention and deletions that a backup has to restore. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '@synod/client'

/** Appends 302 events. The last one comes after all other changes. */
export async function appendSamples(client: Client): Promise<void> {
  for (let n = 0; n < 300; n++)
    await client.append(`order-${n % 20}`, { type: 'Placed', data: { n }, tags: [`customer-${n % 3}`], metadata: { by: 'test' } })
  await client.append('gone', { type: 'Secret', data: 1 })
  await client.deleteStream('gone', { isHard: true })
  await client.setStreamMetadata('order-1', { maxCount: 2 })
  await client.groups.put('mail', { filter: { categories: ['order'] } })
  const consuming = new AbortController()
  const consumed = client.groups.handle('mail', () => {}, { signal: consuming.signal }).catch(() => undefined)
  while ((await client.groups.get('mail')).settled < 300n) await sleep(20)
  consuming.abort()
  await consumed
  await client.append('order-1', { type: 'Placed', data: 'last' })
}

/** Returns the settings that `appendSamples` created besides the events: retention, a tombstone and a group. */
export async function sampleSettings(url: string): Promise<object> {
  const group = (await (await fetch(`${url}/groups/mail`)).json()) as { definition: object; settled: number; parked: number }
  return {
    retention: await (await fetch(`${url}/streams/order-1/metadata`)).json(),
    tombstone: await (await fetch(`${url}/streams/gone/metadata`)).json(),
    group: [group.definition, group.settled, group.parked],
  }
}
