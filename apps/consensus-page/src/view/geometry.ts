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
 * Returns the point that lies the fraction `way` (0 to 1) along a path from `from` to `to`. The path leaves a distance
 * of `gap` at each end. It is shifted to the right by `aside`, so that messages in opposite directions do not collide.
 */
export function between(from: Point, to: Point, way: number, gap = 0, aside = 0): Point {
  const right = rightOf(from, to)
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const along = (gap + way * (length - 2 * gap)) / length
  return { x: from.x + (to.x - from.x) * along + right.x * aside, y: from.y + (to.y - from.y) * along + right.y * aside }
}
