/** Pretty-prints JSON text without parsing its values, so that every digit and every escape sequence is preserved. */

export interface Token {
  readonly kind: 'key' | 'string' | 'number' | 'word' | 'mark'
  readonly text: string
}

const tokens = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g

/** Splits the text into tokens, and adds line breaks and indentation. `text` must be valid JSON. */
export function formatJson(text: string): readonly Token[] {
  const formatted: Token[] = []
  const found = text.match(tokens) ?? []
  let depth = 0
  for (const [index, token] of found.entries()) {
    const next = found[index + 1]
    if (token === '{' || token === '[') {
      const isEmpty = next === '}' || next === ']'
      if (!isEmpty) depth++
      formatted.push({ kind: 'mark', text: isEmpty ? token : token + lineBreak(depth) })
    } else if (token === '}' || token === ']') {
      const isEmpty = found[index - 1] === '{' || found[index - 1] === '['
      if (!isEmpty) depth--
      formatted.push({ kind: 'mark', text: isEmpty ? token : lineBreak(depth) + token })
    } else if (token === ',') formatted.push({ kind: 'mark', text: token + lineBreak(depth) })
    else if (token === ':') formatted.push({ kind: 'mark', text: ': ' })
    else formatted.push({ kind: kindOf(token, next), text: token })
  }
  return formatted
}

/** Whether JSON text contains `wanted`, either as it is written or with its escape sequences decoded. */
export function jsonIncludes(text: string, wanted: string): boolean {
  if (text.includes(wanted)) return true
  return text.replace(/(?:\\u[\dA-Fa-f]{4}|\\["\\/bfnrt]){1,256}/g, (escapes) => JSON.parse(`"${escapes}"`) as string).includes(wanted)
}

/** Returns the first key that occurs twice in the same object. `text` must be valid JSON. */
export function findRepeatedKey(text: string): string | undefined {
  const found = text.match(tokens) ?? []
  const openObjects: Set<string>[] = []
  for (const [index, token] of found.entries()) {
    if (token === '{') openObjects.push(new Set())
    else if (token === '}') openObjects.pop()
    else if (found[index + 1] === ':') {
      const key = JSON.parse(token) as string
      if (openObjects.at(-1)?.has(key)) return key
      openObjects.at(-1)?.add(key)
    }
  }
  return undefined
}

function kindOf(token: string, next: string | undefined): Token['kind'] {
  if (token.startsWith('"')) return next === ':' ? 'key' : 'string'
  return /^[-\d]/.test(token) ? 'number' : 'word'
}

function lineBreak(depth: number): string {
  return `\n${'  '.repeat(depth)}`
}
