import { setFlagsFromString } from 'node:v8'

/**
 * Adapts V8's garbage collector to a node (docs/decisions/0079-less-work-for-the-garbage-collector.md). The flags are
 * set here because `NODE_OPTIONS` does not accept them. V8 reads both flags at every collection, so they take effect in
 * a running process. Call this after the node has loaded its packages: once the flags have changed, V8 rejects the
 * compile cache, because the cached code was compiled with other flags.
 */
export function tuneGarbageCollector(): void {
  // An append waits for the disk, so its objects often survive one collection. Without this flag, V8 would conclude
  // that such objects are long-lived, and allocate them in the old generation from then on.
  setFlagsFromString('--no-allocation-site-pretenuring')
  // A node's heap is small, but many buffers pass through it, and V8 counts them towards the limit that triggers the
  // next full collection. With the default limit, there would be two full collections a second.
  setFlagsFromString('--heap-growing-percent=150')
}
