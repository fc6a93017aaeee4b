/** Returns "did you mean …?" for a mistyped name. If no name is similar, returns `intro` followed by all names. */
export function hintOf(wrong: string, names: readonly string[], intro: string): string {
  const near = nearestName(wrong, names)
  return near === undefined ? `${intro} ${names.join(', ')}` : `did you mean ${near}?`
}

/** Returns the name that is most similar to a mistyped one, or undefined if none is similar. */
export function nearestName(wrong: string, names: readonly string[]): string | undefined {
  const ranked = names
    .map((name) => ({ name, distance: editDistance(wrong.toLowerCase(), name.toLowerCase()) }))
    .toSorted((a, b) => a.distance - b.distance)
  const [best] = ranked
  return best !== undefined && best.distance <= Math.max(2, Math.floor(best.name.length / 2)) ? best.name : undefined
}

/**
 * The Levenshtein distance, computed row by row. Only the first 64 characters count, so that malicious input cannot
 * make it slow.
 */
function editDistance(left: string, right: string): number {
  const [a, b] = [left.slice(0, 64), right.slice(0, 64)]
  let previous = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    for (let j = 1; j <= b.length; j++) {
      const substituted = (previous[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      row.push(Math.min(substituted, (previous[j] ?? 0) + 1, (row[j - 1] ?? 0) + 1))
    }
    previous = row
  }
  return previous[b.length] ?? 0
}
