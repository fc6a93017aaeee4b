/** Joins `count` JSON texts with commas. */
export function joined(count: number, textAt: (at: number) => string): string {
  return Array.from({ length: count }, (_, at) => textAt(at)).join(',')
}

/** Returns the members of an object, numbered from `first`. `JSON.parse` is slowest with keys that it has never seen. */
export function distinctKeys(count: number, first = 0): string {
  return joined(count, (at) => `"_${(first + at).toString(36)}":0`)
}

/** Returns a list of objects, numbered from `first`. Each has 100 keys that no other has, and takes about 1 KB. */
export function distinctObjects(count: number, first = 0): string {
  return `[${joined(count, (at) => `{${distinctKeys(100, (first + at) * 100)}}`)}]`
}

/** Measures the processor time of this thread, which depends much less on other processes than the clock does. */
export async function cpuSeconds(work: () => Promise<unknown>): Promise<number> {
  const before = process.threadCpuUsage()
  await work()
  return process.threadCpuUsage(before).user / 1e6
}
