/**
 * Metadata that the client adds to events automatically, such as who sent the request or which event is being handled.
 * The code that appends the events usually lacks this information, so the metadata travels with the asynchronous call
 * context. Browsers have no such context, so no metadata is added in a browser.
 */
import { drawUuid, formatUuid } from '@synod/event-record'

export type AddedMetadata = Readonly<Record<string, unknown>>

/**
 * The part of AsyncLocalStorage that is used here. It is declared locally because browsers have no AsyncLocalStorage,
 * and this package imports nothing from Node.
 */
interface CallStorage {
  getStore(): AddedMetadata | undefined
  run<T>(metadata: AddedMetadata, run: () => T): T
}

interface AsyncHooks {
  readonly AsyncLocalStorage?: new () => CallStorage
}

interface Platform extends AsyncHooks {
  readonly process?: { getBuiltinModule?(name: string): AsyncHooks | undefined }
}

const platform = globalThis as Platform
// In the Edge runtime of Next.js, the class is a global, and `getBuiltinModule` throws.
const AsyncLocalStorage = platform.AsyncLocalStorage ?? platform.process?.getBuiltinModule?.('node:async_hooks')?.AsyncLocalStorage
const storage = AsyncLocalStorage && new AsyncLocalStorage()

/**
 * Adds metadata to all events that are appended while `run` runs, even after an `await`. If an event's metadata already
 * has one of the keys, the event's own value wins. If an event's own metadata is not a JSON object, nothing is added to
 * it. Keys of `metadata` whose value is undefined are ignored. In a browser, no metadata is added at all.
 */
export function withMetadata<T>(metadata: AddedMetadata, run: () => T): T {
  return withOnlyMetadata({ ...addedMetadata(), ...withoutUndefined(metadata) }, run)
}

/** Like `withMetadata`, but does not inherit the metadata of enclosing calls. */
export function withOnlyMetadata<T>(metadata: AddedMetadata, run: () => T): T {
  return storage === undefined ? run() : storage.run(metadata, run)
}

/** Returns the metadata to add to events that are appended now. */
export function addedMetadata(): AddedMetadata | undefined {
  return storage?.getStore()
}

/** Ensures that all events that are appended while `run` runs have the same correlation id. */
export function withCorrelation<T>(run: () => T): T {
  return addedMetadata()?.['correlationId'] === undefined ? withMetadata({ correlationId: formatUuid(drawUuid()) }, run) : run()
}

/** Merges metadata into the metadata that an event already has. */
export function mergeMetadata(given: unknown, added: AddedMetadata | undefined): unknown {
  if (added === undefined) return given
  if (given === undefined || given === null) return Object.keys(added).length === 0 ? undefined : added
  // An object counts as plain if its prototype chain has at most one link. The usual comparison with `Object.prototype`
  // would fail in Jest, where the object may come from another realm with its own `Object`.
  const isPlain = typeof given === 'object' && Object.getPrototypeOf(Object.getPrototypeOf(given) ?? given) === null
  // The result of `JSON.rawJSON` looks like a plain object, but stands for a primitive value.
  return isPlain && !(JSON as { isRawJSON?(value: unknown): boolean }).isRawJSON?.(given) ? { ...added, ...withoutUndefined(given) } : given
}

function withoutUndefined(metadata: object): AddedMetadata {
  return Object.fromEntries(Object.entries(metadata).filter(([, value]) => value !== undefined))
}
