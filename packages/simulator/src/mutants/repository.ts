import { fileURLToPath } from 'node:url'

const root = new URL('../../../../', import.meta.url)

/** The path of the repository, with a slash at the end. */
export const repositoryFolder = fileURLToPath(root)

/**
 * Returns the file's path relative to the root of the repository, or undefined if the file is outside the repository.
 */
export function pathInRepository(url: string): string | undefined {
  const [plain = ''] = url.split('?')
  return plain.startsWith(root.href) ? decodeURIComponent(plain.slice(root.href.length)) : undefined
}
