// TypeScript's library does not declare these yet.
interface ExactJson {
  readonly parse: (text: string, revive: (key: string, value: unknown, context: { readonly source?: string }) => unknown) => unknown
  readonly rawJSON?: (text: string) => unknown
}

/**
 * Parses JSON like JSON.parse, but keeps the source text of numbers that would lose digits, so that JSON.stringify
 * writes them back in full. Platforms without JSON.rawJSON (added between 2023 and 2025) round such numbers.
 * @throws SyntaxError, or RangeError if the text is nested too deeply
 */
export function parseJsonExactly(text: string): unknown {
  const { parse, rawJSON } = JSON as unknown as ExactJson
  if (rawJSON === undefined) return JSON.parse(text)
  return parse(text, (_, value, { source }) => (typeof value === 'number' && String(value) !== source ? rawJSON(source!) : value))
}
