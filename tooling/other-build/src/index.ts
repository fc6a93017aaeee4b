/**
 * Installs another commit of this repository in a temporary folder, to compare the current build with that commit or to
 * test an upgrade from it.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

const run = promisify(execFile)
export const ownRoot = join(import.meta.dirname, '..', '..', '..')

/** Returns the path of the `synod` command in the build at `root`. */
export function programOf(root: string): string {
  return join(root, 'apps', 'event-store', 'src', 'main.ts')
}

export interface OtherBuild {
  readonly root: string
  remove(): Promise<void>
}

/**
 * Checks out a commit into a temporary folder and installs it. Takes a few seconds. Rejects with an error that contains
 * the output of git or pnpm, or with the signal's reason.
 */
export async function checkOutBuild(commit: string, signal: AbortSignal): Promise<OtherBuild> {
  const root = mkdtempSync(join(tmpdir(), 'synod-build-'))
  const remove = async (): Promise<void> => rm(root, { recursive: true, force: true })
  try {
    const archive = join(root, 'archive.tar')
    await run('git', ['archive', '--output', archive, commit], { cwd: ownRoot, signal })
    await run('tar', ['-xf', archive], { cwd: root, signal })
    await run('npx', ['-y', 'pnpm@12', 'install', '--frozen-lockfile'], { cwd: root, signal })
    return { root, remove }
  } catch (error) {
    await remove()
    signal.throwIfAborted()
    const { stderr = '', message } = error as Error & { readonly stderr?: string }
    throw new Error(`cannot check out and install ${commit}: ${(stderr || message).trim().slice(-500)}`, { cause: error })
  }
}

/**
 * Returns a commit to compare with: the first of `origin/main` and `HEAD~1` that differs from the current commit and
 * contains `file`. If neither qualifies, returns the current commit. Returns undefined if this folder is not a git
 * repository.
 */
export async function lastOfMain(file: string): Promise<string | undefined> {
  const git = (...given: readonly string[]): Promise<string | undefined> =>
    run('git', given, { cwd: ownRoot }).then(
      ({ stdout }) => stdout.trim(),
      () => undefined,
    )
  const head = await git('rev-parse', 'HEAD')
  for (const name of ['origin/main', 'HEAD~1']) {
    const commit = await git('rev-parse', '--verify', '--quiet', name)
    if (commit !== undefined && commit !== head && (await git('cat-file', '-e', `${commit}:${file}`)) !== undefined) return commit
  }
  return head
}
