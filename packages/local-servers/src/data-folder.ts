import { createHash } from 'node:crypto'
import { join, resolve, sep } from 'node:path'
import { blockedFolder, unprivilegedUser } from './unprivileged-user.ts'

export interface DataFolder {
  readonly path: string
  /** Explains to the operator why the data is not in the usual place. */
  readonly notice?: string
}

/**
 * Returns the folder in which `synod start` keeps its data: `SYNOD_DATA` if set, otherwise `.synod` in the current
 * folder. The default folder is never inside `node_modules`, because `npm ci` deletes everything there.
 *
 * If this process is root, Postgres runs as another user, who may be unable to access the current folder. In that case,
 * the default is `/var/lib/synod/<hash of the current folder's path>`, and `notice` says so.
 */
export function dataFolder(): DataFolder {
  if (process.env.SYNOD_DATA) return { path: resolve(process.env.SYNOD_DATA) }
  const folder = outsideNodeModules(process.cwd())
  const blocked = blockedFolder(folder, unprivilegedUser())
  if (blocked === undefined) return { path: join(folder, '.synod') }
  const path = join('/var/lib/synod', createHash('sha256').update(folder).digest('hex').slice(0, 12))
  return {
    path,
    notice: `Postgres does not run as root, and other users cannot enter ${blocked}, so the data is in ${path} (set SYNOD_DATA to choose another folder)`,
  }
}

function outsideNodeModules(folder: string): string {
  const names = folder.split(sep)
  const index = names.indexOf('node_modules')
  return index === -1 ? folder : names.slice(0, index).join(sep) || sep
}
