/** The code blocks of the README, of docs/ and of the examples. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export const clone = join(import.meta.dirname, '..', '..', '..', '..')

export interface CodeBlock {
  readonly page: string
  readonly language: string
  readonly code: string
  /** The file that the block is an excerpt from. Set only if there is a link to that file directly above the block. */
  readonly source: string | undefined
}

export function blocksOf(page: string): CodeBlock[] {
  const text = readFileSync(join(clone, page), 'utf8')
  const blocks = text.matchAll(/(?:^\[[^\]]+\]\(([^)]+)\)\n\n)?^( *)```(\w*)\n(.*?)^\2```$/gms)
  return [...blocks].map(([, source, indent = '', language = '', code = '']) => {
    return { page, language, code: code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''), source }
  })
}

export const pages = ['README.md', 'CONTRIBUTING.md', 'SECURITY.md', ...globSync(['docs/**/*.md', 'examples/*/README.md'], { cwd: clone })]
