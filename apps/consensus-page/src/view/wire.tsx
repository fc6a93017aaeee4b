import type { JSX } from 'preact'
import { describePayload } from '../describe-payload.ts'
import type { Player } from '../player.ts'

const shownMax = 5

/** Describes the messages in flight in words. A message that is sent to several nodes is shown only once. */
export function Wire({ player: { world, protocol } }: { readonly player: Player }): JSX.Element {
  const lines = new Map<string, { readonly from: string; readonly text: string; readonly bytes: string; readonly to: string[] }>()
  for (const { from, to, payload } of world.flights) {
    const { text, isRoutine } = describePayload(payload, protocol)
    const same = lines.get(`${from} ${text}`)
    if (same !== undefined) same.to.push(to)
    else if (isRoutine !== true)
      lines.set(`${from} ${text}`, { from, text, bytes: payload.kind === 'message' ? `${payload.bytes} bytes` : '', to: [to] })
  }
  return (
    <section class="wire">
      <h2>On the wire</h2>
      <ul>
        {[...lines.values()].slice(0, shownMax).map(({ from, to, text, bytes }) => (
          <li key={`${from} ${text}`}>
            <b>{from}</b> to {[...new Set(to)].join(', ')}: <q>{text}</q> <small>{bytes}</small>
          </li>
        ))}
        {lines.size === 0 && <li class="quiet">Only heartbeats</li>}
      </ul>
    </section>
  )
}
