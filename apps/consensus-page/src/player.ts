/**
 * Plays a scene: runs virtual time, goes back in time, and begins the parts of the scene. It knows nothing about the
 * browser. The page calls `frame` for every frame that it draws.
 */
import type { NodeId } from '@synod/codec'
import { Timeline } from '@synod/consensus/lab'
import { describePayload } from './describe-payload.ts'
import { logOf } from './node-log.ts'
import { protocols, type ShownProtocol } from './protocols/index.ts'
import { startScene, type AnyWorld, type Part, type Scene } from './scenes/scene.ts'

/** At speed 1, time runs this many times slower than in a real cluster, so a message takes about a second to arrive. */
const slowness = 80
/** How much faster time runs while the nodes are idle (`isQuiet`). */
const quietFactor = 8
/** When `next` fast-forwards a part of the scene, it gives up once the part has run for this long. */
const partMsMax = 5_000
/**
 * A tiny gap between the parts of a scene. It keeps two parts from beginning at the same time, so that each moment
 * belongs to exactly one part.
 */
const partGapMs = 0.01
/** The maximum real time, in milliseconds, that it takes to play a single step. */
const stepRealMs = 800
/** How far `step` and `stepBack` look for a change. */
const stepMsMax = 2_000

export class Player {
  readonly scene: Scene
  readonly protocol: ShownProtocol<unknown>
  readonly #timeline: Timeline<unknown>
  /** The time at which each part of the scene began. */
  #begun: readonly number[]
  #time: number
  /** Set while the visitor watches a single step: time runs from `from` to `to`. */
  #stepping: { readonly from: number; readonly to: number } | undefined
  isPlaying = false
  speed = 1

  constructor(scene: Scene) {
    this.scene = scene
    this.protocol = protocols[scene.protocol]
    this.#timeline = new Timeline(startScene(scene))
    this.#time = this.#timeline.start
    this.#begun = [this.#time]
  }

  get time(): number {
    return this.#time
  }

  get world(): AnyWorld {
    return this.#timeline.at(this.#time)
  }

  /** The earliest and latest times that the visitor can seek to. */
  get span(): { readonly start: number; readonly end: number } {
    return this.#timeline
  }

  /** The index of the scene's part that is playing at the current time. The first part is 0. */
  get part(): number {
    return Math.max(
      0,
      this.#begun.findLastIndex((at) => at <= this.#time),
    )
  }

  get hasNext(): boolean {
    return this.part + 1 < this.scene.parts.length
  }

  /** Lets time run for one frame, which is drawn `realMs` after the previous one. */
  frame(realMs: number): void {
    if (!this.isPlaying) return
    const before = this.world
    const step = this.#stepping
    const rate = (this.speed / slowness) * (isQuiet(before, this.protocol) ? quietFactor : 1)
    const time = this.#time + realMs * Math.max(rate, step === undefined ? 0 : (step.to - step.from) / stepRealMs)
    if (step !== undefined && time >= step.to) return this.seek(step.to)
    this.#time = time
    const { until } = this.#current
    if (until !== undefined && !until(before) && until(this.world)) this.isPlaying = false
  }

  play(): void {
    this.#stepping = undefined
    this.isPlaying = true
  }

  pause(): void {
    this.#stepping = undefined
    this.isPlaying = false
  }

  /** Goes to this time and stops there. */
  seek(time: number): void {
    this.pause()
    this.#time = Math.min(Math.max(time, this.span.start), this.span.end)
  }

  /**
   * Lets time run until something changes. If the previous step is still in progress, it first jumps to the end of that
   * step.
   */
  step(): void {
    if (this.#stepping !== undefined) this.seek(this.#stepping.to)
    const look = this.#look(this.world)
    let at = this.#time
    do at = this.#timeline.at(at).nextAt
    while (at < this.#time + stepMsMax && this.#look(this.#timeline.at(at)) === look)
    this.isPlaying = true
    this.#stepping = { from: this.#time, to: at }
  }

  /**
   * Jumps straight to the next change, and keeps playing unless that change ends the current part. This is for visitors
   * who prefer reduced motion.
   */
  jump(): void {
    const before = this.world
    this.step()
    this.seek(this.#stepping?.to ?? this.#time)
    const { until } = this.#current
    this.isPlaying = until === undefined || until(before) || !until(this.world)
  }

  /** Goes back to the last change before the current time. */
  stepBack(): void {
    this.pause()
    const { start } = this.span
    for (let from = this.#time, to = this.#time; to > start && to > this.#time - stepMsMax; to = from) {
      from = Math.max(start, to - 50)
      const changed = this.#lastChange(from, to)
      if (changed !== undefined) return this.seek(changed)
    }
    this.seek(this.#time - stepMsMax)
  }

  /**
   * Changes the cluster at the current time. If the visitor has gone back in time, everything that had happened after
   * the current time is discarded.
   */
  change(change: (world: AnyWorld) => AnyWorld): void {
    this.#stepping = undefined
    this.#time = this.#timeline.change(this.#time, change).now
    this.#begun = this.#begun.filter((at) => at <= this.#time)
  }

  toggleNode(id: NodeId): void {
    this.change((world) => (world.node(id).core === undefined ? world.start(id) : world.crash(id)))
  }

  toggleLink(one: NodeId, other: NodeId): void {
    this.change((world) => (world.isCut(one, other) ? world.reconnect(one, other) : world.cut(one, other)))
  }

  /** Begins the next part of the scene. If the current part has not finished, fast-forwards to its end first. */
  next(): void {
    if (!this.hasNext) return
    const part = this.part + 1
    const known = this.#begun[part]
    if (known === undefined) {
      this.#complete()
      this.#time += partGapMs
      this.change(this.scene.parts[part]!.begin ?? ((world) => world))
      this.#begun = [...this.#begun, this.#time]
    } else this.seek(known)
    this.#playPart()
  }

  /** Restarts the current part. If that part has only just begun, goes back to the previous part instead. */
  previous(): void {
    const { part } = this
    const isAtBegin = this.#time <= this.#begun[part]! + 1
    this.seek(this.#begun[isAtBegin ? Math.max(0, part - 1) : part]!)
    this.#playPart()
  }

  get #current(): Part {
    return this.scene.parts[this.part]!
  }

  #playPart(): void {
    this.pause()
    if (this.#current.until !== undefined) this.play()
  }

  #complete(): void {
    const { until } = this.#current
    const limit = this.#begun[this.part]! + partMsMax
    while (until !== undefined && !until(this.world) && this.#time < limit) this.#time = Math.min(this.world.nextAt, limit)
  }

  #lastChange(from: number, to: number): number | undefined {
    let [changed, look] = [undefined as number | undefined, this.#look(this.#timeline.at(from))]
    for (let at = this.#timeline.at(from).nextAt; at < to; at = this.#timeline.at(at).nextAt) {
      const next = this.#look(this.#timeline.at(at))
      if (next !== look) changed = at
      look = next
    }
    return changed
  }

  /**
   * Returns a string that changes whenever the messages, roles or logs change in a way that matters to the page's
   * visitor.
   */
  #look(world: AnyWorld): string {
    const nodes = world.members.map((id) => {
      const node = world.node(id)
      return [node.core === undefined, node.role?.role, logOf(node, this.protocol).map(({ state, ballot }) => `${state} ${ballot}`)]
    })
    return JSON.stringify([nodes, withoutHeartbeats(world, this.protocol).map(({ id }) => id)])
  }
}

/** Returns the messages in flight, except those that only show that a node is alive. */
function withoutHeartbeats(world: AnyWorld, protocol: ShownProtocol<unknown>): AnyWorld['flights'] {
  return world.flights.filter(({ payload }) => describePayload(payload, protocol).isRoutine !== true)
}

/** True if the nodes are idle: no writes are in progress, and only routine messages are in flight. */
function isQuiet(world: AnyWorld, protocol: ShownProtocol<unknown>): boolean {
  return withoutHeartbeats(world, protocol).length === 0 && world.members.every((id) => world.node(id).writes.length === 0)
}
