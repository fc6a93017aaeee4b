/**
 * How long a stop may take before it is reported as slow. A node needs about a second to stop, and up to 1.5 s more
 * if it has to hand over leadership.
 */
const slowMilliseconds = 3_000

/** Waits for something to stop. If that takes a long time, tells the user what is still stopping. */
export async function reportIfSlow(what: string, stopped: Promise<unknown>, report: (message: string) => void): Promise<void> {
  const timer = setTimeout(() => report(`still waiting for ${what} to stop`), slowMilliseconds)
  try {
    await stopped
  } finally {
    clearTimeout(timer)
  }
}
