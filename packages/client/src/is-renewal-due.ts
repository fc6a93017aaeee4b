const additionsMax = 512
/**
 * Only collections up to this size are replaced by a copy. A larger collection would take too long to copy, and its
 * entries would reach V8's old generation anyway.
 */
const sizeMax = 4096

/**
 * Returns true if it is time to replace a `Map` or `Set` of open requests with a copy. Each time a collection outgrows
 * its hash table, V8 allocates a new table and links the previous table to it. So the tables form a chain. Once a table
 * has moved to V8's old generation, it keeps the rest of the chain and all its entries alive until the next full
 * garbage collection. A copy starts a new chain. `additions` is the number of entries added so far.
 */
export function isRenewalDue(additions: number, size: number): boolean {
  return additions % additionsMax === 0 && size <= sizeMax
}
