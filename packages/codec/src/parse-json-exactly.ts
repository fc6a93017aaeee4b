// TypeScript's library does not declare these yet.
interface ExactJson {
  readonly parse: (text: string, revive: (key: string, value: unknown, context: { readonly source?: string }) => unknown) => unknown
  readonly rawJSON?: (text: string) => unknown
}

/**
 * Parses JSON like JSON.parse, but in such a way that JSON.stringify writes every number back as it was. A number whose
 * text would change, such as `1.0` or an integer with too many digits, is returned as a JSON.rawJSON object. Platforms
 * without JSON.rawJSON (added between 2023 and 2025) return an ordinary number, which may be rounded.
 * @throws SyntaxError, or RangeError if the text is nested too deeply
 */
export function parseJsonExactly(text: string): unknown {
  const { parse, rawJSON } = JSON as unknown as ExactJson
  if (rawJSON === undefined) return JSON.parse(text)
  return parse(text, (_, value, { source }) => (typeof value === 'number' && String(value) !== source ? rawJSON(source!) : value))
}
