/** Returns text such as "1 event" or "2 events". The plural of `noun` must be formed with an s. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}
