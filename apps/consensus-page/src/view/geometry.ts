export interface Point {
  readonly x: number
  readonly y: number
}

/**
 * Returns the position of one of `count` points on a circle. The first one is at the top, and the others follow
 * clockwise.
 */
export function circle(at: number, count: number, centre: Point, radius: number): Point {
  const angle = (at / count) * 2 * Math.PI - Math.PI / 2
  return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) }
}

/** Returns the unit vector that points to the right, as seen when travelling from `from` to `to`. */
export function rightOf(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  return { x: (from.y - to.y) / length, y: (to.x - from.x) / length }
}

/**
 * Returns the point at this fraction (0 to 1) of the path between two points. The path begins and ends at a distance of
 * `gap` from the two points. It runs `aside` to the right of the line between them, so that messages in both directions
 * do not meet.
 */
export function between(from: Point, to: Point, way: number, gap = 0, aside = 0): Point {
  const right = rightOf(from, to)
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const along = (gap + way * (length - 2 * gap)) / length
  return { x: from.x + (to.x - from.x) * along + right.x * aside, y: from.y + (to.y - from.y) * along + right.y * aside }
}
