import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '@synod/client'

/** Appends `perSecond` events a second to one stream, until the signal is aborted. */
export async function appendSteadily(client: Client, perSecond: number, signal: AbortSignal): Promise<void> {
  const begun = performance.now()
  for (let appended = 0; !signal.aborted; await sleep(10)) {
    const due = Math.floor(((performance.now() - begun) / 1000) * perSecond)
    const events = Array.from({ length: Math.min(due - appended, 4_000) }, (_, n) => ({
      type: 'Measured',
      data: { sensor: `s-${n}`, value: appended + n, text: 'x'.repeat(200) },
      tags: [`sensor-${n % 10}`],
    }))
    if (events.length === 0) continue
    await client.append('measurements-1', events)
    appended += events.length
  }
}
