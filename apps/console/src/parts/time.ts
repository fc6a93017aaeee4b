/** Formats times in the user's own time zone. */

/** The date and the time with milliseconds. */
export function formatTime(time: Date): string {
  return `${time.getFullYear()}-${formatDay(time)} ${formatClock(time)}.${pad(time.getMilliseconds(), 3)}`
}

/**
 * Returns a time that fits into a column: the time with milliseconds if it was today, otherwise the day and the time.
 */
export function formatShortTime(time: Date): string {
  const isToday = time.toDateString() === new Date().toDateString()
  return isToday ? `${formatClock(time)}.${pad(time.getMilliseconds(), 3)}` : `${formatDay(time)} ${formatClock(time)}`
}

export function formatClock(time: Date): string {
  return [time.getHours(), time.getMinutes(), time.getSeconds()].map((part) => pad(part)).join(':')
}

function formatDay(time: Date): string {
  return `${pad(time.getMonth() + 1)}-${pad(time.getDate())}`
}

const units = [
  ['s', 1],
  ['min', 60],
  ['h', 3600],
  ['d', 86_400],
] as const

/** Returns how long ago a time was, such as `3 min ago`. */
export function formatAge(time: Date): string {
  const seconds = Math.max(0, (Date.now() - time.getTime()) / 1000)
  const [unit, length] = units.findLast(([, each]) => seconds >= each) ?? units[0]
  return seconds < 1 ? 'now' : `${Math.floor(seconds / length)} ${unit} ago`
}

function pad(part: number, digits = 2): string {
  return String(part).padStart(digits, '0')
}
