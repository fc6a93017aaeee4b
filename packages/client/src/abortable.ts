/**
 * Settles like `work`, but rejects with the signal's reason as soon as the signal aborts. The work itself goes on. The
 * client uses this when it waits for the caller's code, such as an asynchronous schema, which does not get the signal.
 */
export function abortable<T>(work: T | Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const onAbort = (): void => reject(signal?.reason as Error)
    if (signal?.aborted) onAbort()
    signal?.addEventListener('abort', onAbort)
    void Promise.resolve(work)
      .then(resolve, reject)
      .then(() => signal?.removeEventListener('abort', onAbort))
  })
}
