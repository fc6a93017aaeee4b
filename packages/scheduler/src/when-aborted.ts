interface SharedListener {
  readonly callbacks: Set<() => void>
  readonly handleEvent: () => void
}

const listeners = new WeakMap<AbortSignal, SharedListener>()

/**
 * Calls `callback` when the signal is aborted. Returns a function that removes the callback. Do not register the same
 * callback twice on one signal. If the signal is already aborted, the callback may never be called.
 *
 * Use this instead of `addEventListener` if hundreds of calls may share a signal. Adding or removing a listener takes
 * time proportional to the number of listeners, so all callbacks of a signal share one listener.
 */
export function whenAborted(signal: AbortSignal, callback: () => void): () => void {
  const listener = listeners.get(signal) ?? listen(signal)
  listener.callbacks.add(callback)
  return () => {
    if (!listener.callbacks.delete(callback) || listener.callbacks.size > 0) return
    listeners.delete(signal)
    signal.removeEventListener('abort', listener)
  }
}

function listen(signal: AbortSignal): SharedListener {
  const callbacks = new Set<() => void>()
  const listener = { callbacks, handleEvent: () => callbacks.forEach((callback) => callback()) }
  listeners.set(signal, listener)
  signal.addEventListener('abort', listener, { once: true })
  return listener
}
