/**
 * Lets a reader stop a generator that is waiting for its next message, as `Readable.from` does when its stream is
 * destroyed. A generator handles `return` only after the pending `next` has settled, which may never happen. So `return`
 * first calls `interrupt`, which must end the wait.
 */
export function interruptible<T>(messages: AsyncGenerator<T, void, undefined>, interrupt: () => void): AsyncIterable<T> {
  return {
    [Symbol.asyncIterator]: () => ({
      next: () => messages.next(),
      return() {
        interrupt()
        return messages.return()
      },
    }),
  }
}
