/** The commands that create and change the access file, which says who may do what. They need no running node. */
import { resolve } from 'node:path'
import { counted } from '../../counted.ts'
import { everything } from '../../node/access/rights.ts'
import { createToken, hashOfToken } from '../../node/access/token.ts'
import { AccessDocument, findAccessFile, lockAccessFile, defaultName, type Entry } from './access-document.ts'
import { InputError } from '../command-errors.ts'
import { printResult, runLocalCommand } from '../run-command.ts'
import { quoteForShell } from '../../quote-for-shell.ts'

export interface AccessOptions {
  readonly config: string
  readonly json?: boolean
}

const prefixRights = ['read', 'append', 'manage', 'groups'] as const
const otherRights = ['monitor', 'operate'] as const

export interface GrantOptions extends AccessOptions {
  readonly read?: readonly string[]
  readonly append?: readonly string[]
  readonly manage?: readonly string[]
  readonly groups?: readonly string[]
  readonly monitor?: boolean
  readonly operate?: boolean
  readonly all?: boolean
}

export interface RevokeOptions extends AccessOptions {
  readonly oldTokens?: boolean
}

export function grant(name: string, options: GrantOptions): Promise<number> {
  return changeAccessFile(options, (document) => {
    // The nodes validate the access file with zod, which drops any key named `__proto__`.
    if (name === '__proto__') throw new InputError('the nodes would ignore the name __proto__: choose another name')
    const former = document.names.get(name)
    const entry: Entry = { ...former, ...(options.all === true && everything) }
    for (const right of prefixRights) {
      const prefixes = [...(entry[right] ?? []), ...(options[right] ?? [])]
      if (prefixes.length > 0) entry[right] = prefixes.includes('') ? [''] : [...new Set(prefixes)]
    }
    for (const right of otherRights) if (options[right] === true) entry[right] = true
    document.names.set(name, entry)
    if (former === undefined) return addToken(entry)
    // Without `--`, a name that begins with a dash would be taken for an option.
    const command = `synod access token --config ${quoteForShell(options.config)} ${name.startsWith('-') ? '-- ' : ''}${quoteForShell(name)}`
    process.stderr.write(`${name} already exists and keeps its tokens, so none is printed. For another one, run: ${command}\n`)
    return undefined
  })
}

export function issueToken(name: string, options: AccessOptions): Promise<number> {
  return changeAccessFile(options, (document) => addToken(entryOf(document, name)))
}

export function revoke(name: string, options: RevokeOptions): Promise<number> {
  return changeAccessFile(options, (document) => {
    const entry = entryOf(document, name)
    if (options.oldTokens === true) entry.tokens = entry.tokens?.slice(-1) ?? []
    else document.names.delete(name)
    return undefined
  })
}

export function list(options: AccessOptions): Promise<number> {
  return runLocalCommand(() => {
    const { names, path, isNew } = new AccessDocument(findAccessFile(options.config).path)
    if (isNew) throw new InputError(`${path} does not exist: copy it from another node, or create it with "synod access grant"`)
    for (const [name, { tokens = [], ...rights }] of names) {
      const given = Object.entries(rights).map(([right, value]) => `${right} ${JSON.stringify(value)}`)
      const text = `${name}  ${counted(tokens.length, 'token')}  ${given.join('  ')}`
      printResult(text, { name, ...rights, tokens: tokens.length }, options.json)
    }
  }, options.json)
}

/** Changes the access file. If `change` returns a token, prints the token, and nothing else, on standard output. */
function changeAccessFile({ config }: AccessOptions, change: (document: AccessDocument) => string | undefined): Promise<number> {
  return runLocalCommand(async () => {
    const { path, isUsed, others } = findAccessFile(config)
    using _lock = await lockAccessFile(path)
    const document = new AccessDocument(path)
    const token = change(document)
    await document.save()
    if (token !== undefined) {
      process.stdout.write(`${token}\n`)
      process.stderr.write('this is the only time that the token is shown: the file stores only its hash\n')
    }
    if (document.isNew)
      process.stderr.write(`only you can read ${path}: change its owner to the user that runs the node, for example with chown\n`)
    const copy = others.length === 0 ? '' : `copy it to the machines of the other nodes (${others.join(', ')}); `
    process.stderr.write(
      isUsed
        ? `changed ${path}: ${copy}a running node notices it within a second\n`
        : `changed ${path}: ${copy}to use it, add "access": ${JSON.stringify(defaultName)} to ${resolve(config)}, and restart the nodes one by one\n`,
    )
  })
}

function addToken(entry: Entry): string {
  const token = createToken()
  entry.tokens = [...(entry.tokens ?? []), hashOfToken(token)]
  return token
}

function entryOf({ names, path }: AccessDocument, name: string): Entry {
  const entry = names.get(name)
  if (entry !== undefined) return entry
  const known = [...names.keys()].join(', ')
  throw new InputError(
    `${path} does not contain the name ${JSON.stringify(name)}${known && `, only ${known}`}: create it with "synod access grant"`,
  )
}
