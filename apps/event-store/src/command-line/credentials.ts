/**
 * The token that a command uses to authenticate to the nodes. The token is never passed as an argument, because other
 * users of the machine can see the arguments of all processes.
 */
import { readFile, stat } from 'node:fs/promises'
import { UnauthenticatedError } from '@synod/client'
import { exitCodes } from '../exit-codes.ts'
import { CommandError, InputError } from './command-errors.ts'
import { defaultNodes } from './command-parts.ts'
import { askWith, refusalIn } from './describe-cluster.ts'

export interface CredentialOptions {
  /** The path of a file that contains a token and nothing else. It takes precedence over SYNOD_TOKEN. */
  readonly tokenFile?: string
  /** The value of `--nodes`. The default addresses get no token, because any user of this machine can listen there. */
  readonly nodes?: readonly string[]
}

/** Sends a request on behalf of the person who runs the command. */
export type Ask = (url: string, options?: Omit<RequestInit, 'headers'>) => Promise<Response>

export class Credentials {
  /**
   * Returns the token. The function itself is undefined if there is no token to send. A token file is read on every
   * call, so that a long-running command picks up a renewed token.
   */
  readonly token: (() => Promise<string>) | undefined
  readonly #source: string
  readonly #hasDefaultNodes: boolean

  constructor({ tokenFile, nodes }: CredentialOptions) {
    this.#source = tokenFile ?? 'SYNOD_TOKEN'
    this.#hasDefaultNodes = nodes === defaultNodes
    if (this.#hasDefaultNodes) return
    const given = process.env.SYNOD_TOKEN ?? ''
    if (tokenFile !== undefined) this.token = tokenReader(tokenFile)
    else if (given !== '') this.token = async () => checkToken(given, 'SYNOD_TOKEN')
  }

  /** Like `fetch`. @throws CommandError `unauthenticated` or `forbidden` if the node refuses the user */
  readonly ask: Ask = async (url, options) => {
    const response = await askWith(await this.token?.())(url, options)
    if (response.status !== 401 && response.status !== 403) return response
    const { code, message = '' } = (await refusalIn(response.clone())) ?? {}
    if (code === 'unauthenticated') throw this.#unauthenticated(message)
    if (code === 'forbidden') throw new CommandError(code, exitCodes.noPermission, message)
    return response
  }

  /**
   * Turns the client's `UnauthenticatedError` into advice for the command-line user. Returns other errors unchanged.
   */
  explain(error: unknown): unknown {
    return error instanceof UnauthenticatedError ? this.#unauthenticated(error.message) : error
  }

  #unauthenticated(why: string): CommandError {
    const nodesAdvice = this.#hasDefaultNodes
      ? '. Also name the nodes with --config or --nodes, because the default addresses get no token'
      : ''
    const what =
      this.token === undefined
        ? `the nodes require authentication: put your token into the environment variable SYNOD_TOKEN, or name its file with --token-file${nodesAdvice}`
        : `the nodes do not accept your token: correct ${this.#source} (${why})`
    return new CommandError('unauthenticated', exitCodes.noPermission, what)
  }
}

/**
 * Returns a function that reads the token. If the path is a pipe, the token is cached, because a pipe can be read only
 * once.
 */
function tokenReader(path: string): () => Promise<string> {
  let kept: string | undefined
  return async () => {
    if (kept !== undefined) return kept
    const token = await readToken(path)
    // If the file has disappeared in the meantime, the token is not cached, and the next call reports the error.
    if ((await stat(path).catch(() => undefined))?.isFile() === false) kept = token
    return token
  }
}

async function readToken(path: string): Promise<string> {
  const text = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    // Do not print a path that looks like a token. The user has probably passed the token itself instead of its file.
    const name = /^[\w.-]{40,}$/.test(path) ? 'the token file' : path
    throw new InputError(`${name} cannot be read (${error.code}): it must be a file with your token`)
  })
  return checkToken(text, path)
}

function checkToken(text: string, source: string): string {
  const token = text.trim()
  if (!/^[\w.~+-]+$/.test(token)) throw new InputError(`${source} must contain a token, and nothing else`)
  return token
}
