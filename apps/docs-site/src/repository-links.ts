/**
 * The pages link to each other and to source files by relative paths, as GitHub requires. On the site, a link to a
 * source file opens a copy of that file, so that the site needs no public repository.
 */
import { existsSync, statSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import type { MarkdownRenderer } from 'vitepress'

export const clone = join(import.meta.dirname, '..', '..', '..')

export function isPage(path: string): boolean {
  return /^((docs|examples)\/.*|README|ARCHITECTURE|CONTRIBUTING|SECURITY)\.md$/.test(path)
}

/** Returns the path of a page on the site. A README becomes the index page of its folder. */
export function pageOf(path: string): string {
  return path.replace(/(^|\/)README\.md$/, '$1index.md')
}

/**
 * Returns the path of a source file's copy on the site. The path ends in `.txt`, because browsers show text files but
 * would download TypeScript files.
 */
export function copyOf(path: string): string {
  return `source/${path}.txt`
}

/**
 * Rewrites the links on all pages for the site. Dead links are left unchanged. `onSource` is called with the path of
 * each linked source file.
 */
export function repositoryLinks(md: MarkdownRenderer, onSource: (path: string) => void): void {
  md.core.ruler.push('repository_links', ({ tokens, env }) => {
    const { path } = env as { path: string }
    for (const link of tokens.flatMap(({ children }) => children ?? [])) {
      const href = link.type === 'link_open' ? link.attrGet('href') : null
      if (href === null || /^(#|[a-z]+:)/.test(href)) continue
      const [target = '', anchor] = decodeURI(href).split('#')
      const file = fileAt(join(dirname(path), target))
      if (file === undefined) continue
      if (!isPage(file)) onSource(file)
      link.attrSet('href', isPage(file) ? `/${pageOf(file)}${anchor === undefined ? '' : `#${anchor}`}` : `/${copyOf(file)}`)
    }
  })
}

/**
 * Returns a file's path relative to the repository root. For a folder, returns the path of its README. Returns
 * undefined if that file does not exist.
 */
function fileAt(path: string): string | undefined {
  if (!existsSync(path)) return undefined
  return statSync(path).isDirectory() ? fileAt(join(path, 'README.md')) : relative(clone, path)
}

/** The anchor that GitHub gives to a heading. */
export function anchorOf(heading: string): string {
  const kept = heading.toLowerCase().replaceAll(/[^\p{L}\p{M}\p{N}_ -]/gu, '')
  return kept.replaceAll(' ', '-')
}
