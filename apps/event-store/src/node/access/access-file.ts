/**
 * The file that says who may do what (docs/security.md). It is read again when it changes. If its new content is
 * invalid, the previous content stays in use, and the operator is warned.
 */
import { readFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { dirname } from 'node:path'
import { principalBytesMax } from '@synod/log'
import { WarningThrottle } from '@synod/transport'
import { z } from 'zod'
import { ConfigError } from '../../config/config-error.ts'
import { parseJson, withoutByteOrderMark } from '../../config/parse-json.ts'
import { unauthenticated } from '../http/http-error.ts'
import { membersOfObject, type JsonMember } from '../http/json/json-members.ts'
import type { Access } from './access.ts'
import { Caller } from './caller.ts'
import { certificateProblem, clientOf, tokenOf } from './credential.ts'
import { ExpiringCallers } from './expiring-callers.ts'
import { IdentityProvider, providerShape, type ProviderSettings } from './identity-provider.ts'
import type { NodePasses } from './node-passes.ts'
import { rightsShape } from './rights.ts'
import { hashOfToken } from './token.ts'

const reloadMilliseconds = 1_000
/**
 * What to tell the user if the file cannot be read, by error code. Errors that are not caused by the file, such as too
 * many open files, have no entry.
 */
const advice: Readonly<Record<string, string>> = {
  ENOENT: 'create it with "synod access"',
  EACCES: 'correct its permissions',
  EISDIR: 'replace this folder with the file',
}

const entryShape = rightsShape.extend({
  /** The SHA-256 of each token. Listing two tokens at the same time lets you rotate a token without an interruption. */
  tokens: z
    .array(z.string().regex(/^sha256:[0-9a-f]{64}$/, 'must be sha256: and 64 hexadecimal digits, as "synod access" writes them'))
    .max(100)
    .default([]),
  /**
   * The rate limits for requests made under this name. They apply at each node separately. By default there are none.
   */
  requestsPerSecond: z.number().positive().optional(),
  bytesPerSecond: z.number().positive().optional(),
})

export const namePattern = /^[^\p{Cc}]{1,64}$/u
export const nameRule = 'a name must have 1 to 64 characters, and no line breaks'

const fileShape = z.strictObject({
  /** The identity provider whose tokens are accepted in addition to those in this file. */
  jwt: providerShape.optional(),
  names: z.record(z.string().regex(namePattern), entryShape, {
    error: ({ code }) => (code === 'invalid_key' ? nameRule : undefined),
  }),
})

interface Contents {
  readonly jwt: ProviderSettings | undefined
  readonly names: ReadonlyMap<string, z.infer<typeof entryShape>>
}

/** A caller, and the text of the entry that gives the caller its rights. */
interface KnownCaller {
  readonly caller: Caller
  readonly text: string
}

export interface AccessFileOptions {
  readonly path: string
  /** Recognises the other nodes of the cluster. */
  readonly passes: Pick<NodePasses, 'holderOf'>
  /** The cluster's id. Client certificates contain this id. */
  readonly cluster: string
  readonly warn: (message: string) => void
}

/** Other nodes have no rights. They only need to be recognised, so that they can ask for the state of this node. */
const nodeRights = rightsShape.parse({})

export class AccessFile implements Access {
  readonly #options: AccessFileOptions
  readonly #throttle: WarningThrottle
  readonly #reloadTimer: NodeJS.Timeout
  #text: string
  #names: ReadonlyMap<string, KnownCaller> = new Map()
  /** The callers, keyed by the SHA-256 of their tokens. */
  #callers: ReadonlyMap<string, Caller> = new Map()
  #provider: IdentityProvider | undefined
  readonly #expiring = new ExpiringCallers()

  /** @throws ConfigError if the file cannot be used */
  constructor(options: AccessFileOptions) {
    this.#options = options
    this.#throttle = new WarningThrottle(options.warn)
    this.#text = read(options.path)
    this.#apply(parseAccessFile(options.path, this.#text))
    this.#reloadTimer = setInterval(() => this.#reload(), reloadMilliseconds).unref()
  }

  identify(request: Pick<IncomingMessage, 'headers' | 'socket'>): Caller | Promise<Caller> {
    const token = tokenOf(request)
    if (token === undefined) return this.#identifyClient(request)
    // This lookup does not have to take constant time. It compares hashes, not tokens, so its timing does not help an
    // attacker to guess a valid token.
    const hash = hashOfToken(token)
    return this.#callers.get(hash) ?? this.#expiring.get(hash) ?? this.#verify(token, hash)
  }

  close(): void {
    clearInterval(this.#reloadTimer)
    this.#expiring.endAll()
  }

  #identifyClient({ socket }: Pick<IncomingMessage, 'socket'>): Caller {
    const name = clientOf(socket, this.#options.cluster)
    if (name === undefined)
      throw unauthenticated(
        certificateProblem(socket) ??
          'this node requires authentication: send a token as Authorization: Bearer, pass it to connect() as token, or set SYNOD_TOKEN for the synod command',
      )
    const known = this.#names.get(name)
    if (known === undefined) throw unauthenticated(`the certificate of this client is for ${name}, but that name is not in the access file`)
    return known.caller
  }

  /** Verifies a token that is either another node's pass (node-passes.ts) or a token from the identity provider. */
  async #verify(token: string, hash: string): Promise<Caller> {
    const isSigned = /^[\w-]+\.[\w-]+\.[\w-]*$/.test(token)
    const node = isSigned ? await this.#options.passes.holderOf(token) : undefined
    if (node !== undefined) return new Caller({ name: `node ${node}`, rights: nodeRights })
    const provider = this.#provider
    if (!isSigned || provider === undefined)
      throw unauthenticated('this node does not know the token: it may have been replaced, or be for another cluster')
    const { names, person, expiresAt } = await provider.verify(token)
    // If the access file has changed the provider in the meantime, discard this result and verify the token again.
    if (provider !== this.#provider) return this.#verify(token, hash)
    const first = this.#firstOf(names)
    if (first === undefined)
      throw unauthenticated(`the token is valid, but none of its names is in the access file: ${names.join(', ').slice(0, 256)}`)
    // A concurrent request may have verified the same token in the meantime.
    const verified = this.#expiring.get(hash)
    if (verified !== undefined) return verified
    const caller = first.as(person === undefined ? first.name : toPrincipal(`${first.name}/${person}`))
    this.#expiring.add(hash, caller, expiresAt, () => this.#firstOf(names) === first)
    return caller
  }

  /** Returns the caller for whichever of these names comes first in the file. */
  #firstOf(names: readonly string[]): Caller | undefined {
    for (const [name, { caller }] of this.#names) if (names.includes(name)) return caller
    return undefined
  }

  #reload(): void {
    const { path } = this.#options
    try {
      const text = read(path)
      if (text === this.#text) return
      const before = this.#names
      this.#apply(parseAccessFile(path, text))
      this.#text = text
      for (const [name, { caller }] of before) if (this.#names.get(name)?.caller !== caller) caller.end()
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      this.#throttle.warn(`${error.message}. The previous rights stay in force until this is fixed`)
    }
  }

  /**
   * Switches to the given contents of the access file. If a caller's entry has not changed, its `Caller` object is
   * kept, so its open requests continue.
   */
  #apply({ names: entries, jwt }: Contents): void {
    const provider = jwt && openProvider(jwt, this.#options.path)
    const names = new Map<string, KnownCaller>()
    const callers = new Map<string, Caller>()
    for (const [name, entry] of entries) {
      const text = JSON.stringify(entry)
      const known = this.#names.get(name)
      const { tokens, requestsPerSecond, bytesPerSecond, ...rights } = entry
      const caller = known?.text === text ? known.caller : new Caller({ name, rights, requestsPerSecond, bytesPerSecond })
      names.set(name, { caller, text })
      for (const token of tokens) callers.set(token, caller)
    }
    this.#names = names
    this.#callers = callers
    if (provider?.text === this.#provider?.text) return this.#expiring.endOutdated()
    this.#provider = provider
    this.#expiring.endAll()
  }
}

/** @throws ConfigError */
export function openProvider(settings: ProviderSettings, path: string): IdentityProvider {
  try {
    return new IdentityProvider(settings, dirname(path))
  } catch (cause) {
    if (cause instanceof ConfigError) throw cause
    throw new ConfigError(
      'config_invalid',
      `${path}: jwt.keys: ${settings.keys} cannot be used (${(cause as Error).message}): copy the provider's key set to that file`,
      { cause },
    )
  }
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    throw new ConfigError('config_unreadable', `${path} cannot be read (${code}): ${advice[code ?? ''] ?? message}`, { cause })
  }
}

/** Parses and checks the text of the access file at `path`. @throws ConfigError */
export function parseAccessFile(path: string, text: string): Contents {
  const parsed = fileShape.safeParse(parseJson(path, text))
  if (!parsed.success) throw new ConfigError('config_invalid', `${path}: ${z.prettifyError(parsed.error)}`)
  const owners = new Map<string, string>()
  for (const [name, { tokens }] of Object.entries(parsed.data.names))
    for (const token of tokens) {
      const owner = owners.get(token)
      if (owner !== undefined)
        throw new ConfigError('config_invalid', `${path}: ${owner} and ${name} have the same token: give each its own`)
      owners.set(token, name)
    }
  return { jwt: parsed.data.jwt, names: inFileOrder(parsed.data.names, text) }
}

/**
 * Sorts the names from a valid access file by their order in the file's text. An object cannot keep that order, because
 * it moves integer-like keys to the front.
 */
export function inFileOrder<Entry>(names: Readonly<Record<string, Entry>>, text: string): Map<string, Entry> {
  const keyOf = ({ key }: JsonMember): string => JSON.parse(Buffer.from(key).toString()) as string
  const { value } = membersOfObject(Buffer.from(withoutByteOrderMark(text))).findLast((member) => keyOf(member) === 'names')!
  const listed = membersOfObject(value).map(keyOf)
  return new Map(listed.filter((name) => Object.hasOwn(names, name)).map((name) => [name, names[name]!]))
}

/** Truncates the text to the maximum size of a principal, without splitting a character. */
function toPrincipal(text: string): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(principalBytesMax))
  return text.slice(0, read).toWellFormed()
}
