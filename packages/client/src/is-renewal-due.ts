const additionsMax = 512
/**
 * Only collections up to this size are replaced by a copy. A larger collection would take too long to copy, and its
 * entries would reach V8's old generation anyway.
 */
const sizeMax = 4096

/**
 * Returns true if it is time to replace a `Map` or `Set` of open requests with a copy. When such a collection outgrows
 * its hash table, V8 links the old table to the new one. Once one of these tables is in the old generation, it keeps
 * all later tables and their entries alive until the next full garbage collection. A copy breaks this chain.
 * `additions` is the number of entries added so far.
 */
export function isRenewalDue(additions: number, size: number): boolean {
  return additions % additionsMax === 0 && size <= sizeMax
}
