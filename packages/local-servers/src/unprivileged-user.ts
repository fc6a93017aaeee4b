import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'

export interface UserIds {
  readonly uid: number
  readonly gid: number
}

/**
 * Returns the user that Postgres has to run as, or undefined for the current user. Postgres refuses to run as root. So
 * if this process is root, Postgres runs as the owner of the data folder. If that owner is root too, Postgres runs as
 * `nobody`.
 */
export function unprivilegedUser(dataFolder?: string): UserIds | undefined {
  if (process.getuid?.() !== 0) return undefined
  const owner = dataFolder === undefined ? undefined : statSync(dataFolder, { throwIfNoEntry: false })
  if (owner !== undefined && owner.uid !== 0) return { uid: owner.uid, gid: owner.gid }
  const line = existsSync('/etc/passwd')
    ? readFileSync('/etc/passwd', 'utf8')
        .split('\n')
        .find((entry) => entry.startsWith('nobody:'))
    : undefined
  const [, , uid, gid] = line?.split(':') ?? []
  return { uid: Number(uid ?? 65_534), gid: Number(gid ?? 65_534) }
}

/**
 * Returns the first folder along `path` that `user` may not enter, or undefined if there is none. `path` itself is also
 * checked, and so are the folders above the target of a symbolic link. Assumes that any missing folders will be created
 * with the right owner.
 */
export function blockedFolder(path: string, user: UserIds | undefined): string | undefined {
  if (user === undefined) return undefined
  const folders = foldersAlong(resolve(path)).flatMap((folder) => (existsSync(folder) ? foldersAlong(realpathSync(folder)) : []))
  return folders.find((folder) => {
    const stat = statSync(folder, { throwIfNoEntry: false })
    if (stat === undefined || !stat.isDirectory()) return false
    const bit = stat.uid === user.uid ? 0o100 : stat.gid === user.gid ? 0o010 : 0o001
    return (stat.mode & bit) === 0
  })
}

/** Returns the root, every folder between the root and the absolute `path`, and `path` itself, in that order. */
function foldersAlong(path: string): string[] {
  return path === dirname(path) ? [path] : [...foldersAlong(dirname(path)), path]
}
