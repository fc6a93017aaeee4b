import type { Patch } from './planted-fault.ts'

export class PatchError extends Error {
  readonly code = 'patch_does_not_fit'
  override readonly name = 'PatchError'
}

/** Applies the patches for `file` to the file's text. Throws a PatchError if a patch does not apply. */
export function patchedText(file: string, text: string, patches: readonly Patch[]): string {
  return patches.reduce((before, patch) => (patch.file === file ? replaced(before, patch) : before), text)
}

function replaced(text: string, { file, find, replace }: Patch): string {
  if (find === replace) throw new PatchError(`a planted fault replaces this code in ${file} with itself: correct the patch\n${find}`)
  const pattern = patternOf(find)
  const count = [...text.matchAll(pattern)].length
  if (count !== 1) {
    throw new PatchError(
      `a planted fault replaces this code, which must occur in ${file} exactly once, but occurs ${count} times: correct the patch in packages/simulator/src/mutants/faults\n${find}`,
    )
  }
  return text.replace(pattern, () => replace)
}

/**
 * Returns a pattern that matches the tokens of `code`, however they are formatted. White space, line breaks and
 * trailing commas are ignored.
 */
function patternOf(code: string): RegExp {
  const tokens = code.match(/\w+|[^\w\s]/g) ?? []
  const isWord = (token: string | undefined): boolean => token !== undefined && /^\w/.test(token)
  const parts = tokens.map((token, at) => {
    const before = tokens[at - 1]
    const gap = before === undefined ? '' : isWord(before) && isWord(token) ? String.raw`\s+` : String.raw`\s*`
    return `${/[)\]}]/.test(token) && gap !== '' && before !== ',' ? String.raw`\s*,?\s*` : gap}${isWord(token) ? token : `\\${token}`}`
  })
  return new RegExp(parts.join(''), 'g')
}
