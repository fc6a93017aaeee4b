/**
 * Returns an array of twice the length, with the old contents in both halves. The second copy lets a ring buffer grow:
 * an element's new index is either its old index, or that index plus the old length.
 */
export function doubled<T extends Uint32Array | Float64Array>(array: T): T {
  const larger = new (array.constructor as new (length: number) => T)(array.length * 2)
  larger.set(array)
  larger.set(array, array.length)
  return larger
}
