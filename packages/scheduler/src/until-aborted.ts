/** Resolves with the result of `work`, or with `value` as soon as the signal is aborted. */
export async function untilAborted<T>(signal: AbortSignal, work: Promise<T>, value: T): Promise<T> {
  if (signal.aborted) return value
  const { promise, resolve } = Promise.withResolvers<T>()
  const onAbort = (): void => resolve(value)
  signal.addEventListener('abort', onAbort)
  try {
    return await Promise.race([work, promise])
  } finally {
    signal.removeEventListener('abort', onAbort)
  }
}
