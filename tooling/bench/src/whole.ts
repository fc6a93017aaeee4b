/** Rounds a number, and separates its thousands with commas. */
export function whole(value: number): string {
  return Math.round(value).toLocaleString('en')
}
