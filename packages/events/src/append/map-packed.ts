/**
 * Does the same as `items.map(convert)`, for the arrays that every append creates.
 *
 * In V8, `map` returns a packed array until its caller is optimized, and a holey one from then on. Every optimized
 * function that receives the array must then be compiled again, which slows down a node in its first seconds under
 * load. This function always returns a packed array.
 */
export function mapPacked<T, U>(items: readonly T[], convert: (item: T, index: number) => U): U[] {
  if (items.length === 0) return []
  // An empty array would reserve room for 17 elements at the first `push`, and most appends have only one write.
  const converted = [convert(items[0]!, 0)]
  for (let index = 1; index < items.length; index++) converted.push(convert(items[index]!, index))
  return converted
}
