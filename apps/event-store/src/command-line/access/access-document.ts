import { readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { isInUse, waitForLock } from '@synod/local-servers'
import { isMissing, writeWhole } from '@synod/durable-files'
import type { z } from 'zod'
import { ConfigError } from '../../config/config-error.ts'
import { parseJson } from '../../config/parse-json.ts'
import { readClusterConfig } from '../../config/read-node-config.ts'
import { inFileOrder, openProvider, parseAccessFile } from '../../node/access/access-file.ts'
import type { ProviderSettings } from '../../node/access/identity-provider.ts'
import type { rightsShape } from '../../node/access/rights.ts'
import { InputError } from '../command-errors.ts'

/** The access file's entry for one name. Keys that the commands do not edit, such as rate limits, are preserved. */
export type Entry = { tokens?: readonly string[] } & {
  -readonly [right in keyof z.input<typeof rightsShape>]: z.input<typeof rightsShape>[right]
}

export const defaultName = 'access.json'
const lockWaitMillisecondsMax = 10_000

/** Where the access file is and which nodes need it, according to a node's config. */
interface AccessFileLocation {
  readonly path: string
  /** Whether the config refers to this access file. If it does not, `path` has the default file name. */
  readonly isUsed: boolean
  /** The other members of the cluster, which need the same file. */
  readonly others: readonly string[]
}

/** @throws ConfigError */
export function findAccessFile(configFile: string): AccessFileLocation {
  const { access, id, peers } = readClusterConfig(configFile)
  const others = Object.keys(peers).filter((peer) => peer !== id)
  const path = resolve(dirname(configFile), access ?? defaultName)
  // Resolve symlinks, so that the commands replace the link's target. If they replaced the link itself, the target
  // would keep its old content, and nodes that read the target would still accept a revoked token.
  return { path: followLinks(path), isUsed: access !== undefined, others }
}

/**
 * Resolves the symlinks in `path`, so that saving the file does not replace a link. Returns `path` unchanged if nothing
 * exists there. Throws if the path cannot be resolved for another reason, such as a broken link.
 */
function followLinks(path: string): string {
  try {
    return realpathSync(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    if (isMissing(path)) return path
    throw new ConfigError('config_unreadable', `${path} is a link to a missing file: mount its disk, or remove the link`, { cause: error })
  }
}

/** The access file, which says who may do what, in the form in which the commands edit it. */
export class AccessDocument {
  readonly path: string
  /** Whether the file did not exist before. */
  readonly isNew: boolean
  readonly names: Map<string, Entry>
  readonly #content: Readonly<Record<string, unknown>>

  /** Reads the file, or begins a new one if there is none. @throws ConfigError */
  constructor(path: string) {
    this.path = path
    const found = read(path)
    this.isNew = found === undefined
    const text = found ?? '{ "names": {} }'
    const content = parseJson(path, text) as { readonly names: Record<string, Entry> }
    this.#content = content
    this.names = inFileOrder(content.names, text)
  }

  /**
   * Replaces the file durably. The nodes can still read it afterwards, even if they run as another user.
   * @throws InputError if a node could not use the new content. The file is then left unchanged.
   */
  async save(): Promise<void> {
    // The `Proxy` keeps the names in order. A plain object would move integer-like names to the front.
    const names = new Proxy(Object.fromEntries(this.names), { ownKeys: () => [...this.names.keys()] })
    const text = JSON.stringify({ ...this.#content, names }, undefined, 2)
    let provider: ProviderSettings | undefined
    try {
      provider = parseAccessFile(this.path, text).jwt
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      throw new InputError(`the access file was not changed, because it would become invalid. ${error.message}`)
    }
    // If everybody may read the file, keep it that way, because the nodes' user may have no other permission.
    const othersMode = (statSync(this.path, { throwIfNoEntry: false })?.mode ?? 0) & 0o004
    await writeWhole(this.path, `${text}\n`, { mode: 0o600 | othersMode, keepsReaders: true })
    if (provider !== undefined) warnOfUnusableProvider(provider, this.path)
  }
}

/**
 * Waits until no other command is changing the access file at `path`, and locks the file. Without the lock, one command
 * could overwrite another command's change, and so bring back a revoked token.
 */
export async function lockAccessFile(path: string): Promise<Disposable> {
  try {
    const lock = await waitForLock(`${path}.lock`, lockWaitMillisecondsMax)
    return { [Symbol.dispose]: () => lock.release() }
  } catch (error) {
    if (!isInUse(error)) throw error
    throw new InputError(`another command is changing ${path}: try again when it has ended. Its process id is in ${path}.lock`)
  }
}

/** The nodes ignore the whole access file, including a revocation, if they cannot load the identity provider's keys. */
function warnOfUnusableProvider(provider: ProviderSettings, path: string): void {
  try {
    openProvider(provider, path)
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    process.stderr.write(`warning: the nodes keep the previous rights until this is fixed: ${error.message}\n`)
  }
}

function read(path: string): string | undefined {
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    if (code === 'ENOENT') return undefined
    const advice = code === 'EISDIR' ? 'replace this folder with the file' : 'run this command as the owner of the file'
    throw new ConfigError('config_unreadable', `${path} cannot be read (${code}): ${advice}`, { cause })
  }
  // Report an invalid file with the same error that a node would give.
  parseAccessFile(path, text)
  return text
}
