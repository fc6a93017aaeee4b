const additionsMax = 512
/** A larger collection would take too long to copy, and its entries would reach the old generation anyway. */
const sizeMax = 4096

/**
 * Says when a `Map` or `Set` of open requests should be replaced by a copy. V8 links each table that such a collection
 * has outgrown to the next one. Once one of these tables is in the old generation, it keeps all later tables and their
 * entries alive until the next full garbage collection. A copy breaks this chain. `additions` counts all entries so far.
 */
export function isRenewalDue(additions: number, size: number): boolean {
  return additions % additionsMax === 0 && size <= sizeMax
}
