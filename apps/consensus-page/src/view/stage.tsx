/** The nodes in a circle, their links, and the messages on the wire. */
import type { JSX, SVGAttributes } from 'preact'
import type { Flight } from '@synod/consensus/lab'
import { wordOf } from '../entries.ts'
import { describePayload } from '../describe-payload.ts'
import type { Player } from '../player.ts'
import { between, circle, rightOf, type Point } from './geometry.ts'
import type { PlayerProps } from './page.tsx'

const [width, height, nodeRadius] = [560, 410, 46]

export function Stage({ player, act }: PlayerProps): JSX.Element {
  const { world } = player
  const points = new Map(world.members.map((id, at) => [id, circle(at, world.members.length, centreOf(world.members.length), 160)]))
  const links = world.members.flatMap((one, at) => world.members.slice(at + 1).map((other) => [one, other] as const))
  return (
    <svg class="stage" viewBox={`0 0 ${width} ${height}`} role="group" aria-label="Nodes and messages">
      {links.map(([one, other]) => (
        <Link
          key={`${one} ${other}`}
          name={`${one} and ${other}`}
          from={points.get(one)!}
          to={points.get(other)!}
          isCut={world.isCut(one, other)}
          onClick={() => act(() => player.toggleLink(one, other))}
        />
      ))}
      {world.flights.map((flight) => (
        <Message key={flight.id} player={player} flight={flight} from={points.get(flight.from)!} to={points.get(flight.to)!} />
      ))}
      {world.members.map((id) => (
        <Node key={id} id={id} player={player} at={points.get(id)!} onClick={() => act(() => player.toggleNode(id))} />
      ))}
    </svg>
  )
}

/**
 * Returns the centre of the circle of nodes. Three nodes form a triangle, which extends further above its centre than
 * below it, so their circle is placed a little lower.
 */
function centreOf(nodes: number): Point {
  return { x: width / 2, y: height / 2 + (nodes === 3 ? 40 : 15) }
}

/** Returns attributes that turn a part of the drawing into a button that works with both mouse and keyboard. */
function button(label: string, onClick: () => void): SVGAttributes<SVGGElement> {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onClick()
  }
  return { role: 'button', tabIndex: 0, 'aria-label': label, onClick, onKeyDown }
}

interface LinkProps {
  readonly name: string
  readonly from: Point
  readonly to: Point
  readonly isCut: boolean
  readonly onClick: () => void
}

function Link({ name, from, to, isCut, onClick }: LinkProps): JSX.Element {
  const line = { x1: from.x, y1: from.y, x2: to.x, y2: to.y }
  const { x, y } = between(from, to, 0.5)
  const label = isCut ? `Restore the link between ${name}` : `Cut the link between ${name}`
  return (
    <g class={isCut ? 'link cut' : 'link'} {...button(label, onClick)}>
      <title>{label}</title>
      <line class="reach" {...line} />
      <line class="line" {...line} />
      {isCut && <path class="gap" d={`M${x - 9} ${y - 9}l18 18M${x + 9} ${y - 9}l-18 18`} />}
    </g>
  )
}

interface NodeProps {
  readonly id: string
  readonly player: Player
  readonly at: Point
  readonly onClick: () => void
}

function Node({ id, player: { world, protocol }, at: { x, y }, onClick }: NodeProps): JSX.Element {
  const node = world.node(id)
  const isDown = node.core === undefined
  const role = isDown ? 'crashed' : protocol.hasLeader ? (node.role?.role ?? 'starts') : 'runs'
  const label = isDown ? `Restart ${id}` : `Crash ${id}`
  return (
    <g class={`node ${role}`} {...button(label, onClick)}>
      <title>{label}</title>
      <circle cx={x} cy={y} r={nodeRadius} />
      {node.writes.length > 0 && <circle class="writes" cx={x} cy={y} r={nodeRadius + 6} />}
      <text class="name" x={x} y={y + 1}>
        {id}
      </text>
      <text class="role" x={x} y={y + 20}>
        {node.writes.length > 0 ? 'writes' : role}
      </text>
    </g>
  )
}

interface MessageProps {
  readonly player: Player
  readonly flight: Flight<unknown>
  readonly from: Point
  readonly to: Point
}

function Message({ player: { time, protocol }, flight, from, to }: MessageProps): JSX.Element {
  const { kind, entry, isRoutine } = describePayload(flight.payload, protocol)
  const way = Math.min(1, (time - flight.sentAt) / (flight.arrivesAt - flight.sentAt))
  const { x, y } = between(from, to, way, nodeRadius + 10, isRoutine === true ? 4 : 11)
  if (isRoutine === true) return <circle class="routine" cx={x} cy={y} r={3.5} />
  const word = entry === undefined ? undefined : wordOf(entry)
  return (
    <g class="message" data-word={word} transform={`translate(${x} ${y})`}>
      <g class="label">
        {word === undefined ? <circle r={8} /> : <rect x={-widthOf(word) / 2} y={-11} width={widthOf(word)} height={22} rx={11} />}
        {word !== undefined && (
          <text class="entry" y={5}>
            {word}
          </text>
        )}
        <text class="kind" {...labelPosition(rightOf(from, to), word === undefined ? 8 : widthOf(word) / 2)}>
          {kind}
        </text>
      </g>
    </g>
  )
}

/**
 * Positions the label that shows a message's kind. The label goes to the right of the message, as seen in the direction
 * of travel, so the labels of messages that travel in opposite directions do not overlap.
 */
function labelPosition(right: Point, halfWidth: number): SVGAttributes<SVGTextElement> {
  if (Math.abs(right.x) < 0.5) return { y: right.y > 0 ? 28 : -17 }
  const isRight = right.x > 0
  return { x: (halfWidth + 6) * (isRight ? 1 : -1), y: 5 + right.y * 8, style: { textAnchor: isRight ? 'start' : 'end' } }
}

/** Returns the width of a label that shows this word. */
function widthOf(word: string): number {
  return 18 + word.length * 7.5
}
