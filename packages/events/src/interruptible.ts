/**
 * Lets a reader stop a generator that is waiting for its next message. For example, `Readable.from` calls `return` when
 * its stream is destroyed. But a generator handles `return` only after the pending `next` has settled, which may never
 * happen. So this wrapper first calls `interrupt`, which must end the wait.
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
