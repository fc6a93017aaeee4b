/**
 * The files of the web pages, served from memory. Streaming a file from disk would keep it open until the client has
 * read the answer, so a client that never reads could use up the node's file descriptors.
 */
import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { extname, join } from 'node:path'
import type { FastifyReply } from 'fastify'
import { HttpError } from '../http-error.ts'

interface WebFile {
  readonly body: Buffer
  readonly etag: string
  readonly changedAt: number
}

/**
 * The maximum number of cached files. It is higher than the number of files that the web pages use. Each build replaces
 * files with new ones, so without a limit the old files would pile up.
 */
const filesMax = 32
/**
 * The maximum length of a file name. For a longer name, the file system would report an unexpected error instead of "no
 * such file".
 */
const nameLengthMax = 255

const types: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.svg': 'image/svg+xml',
}

export class WebFiles {
  readonly #files = new Map<string, WebFile>()

  /** Answers with the file `name` of a folder. @throws HttpError 404 */
  send(reply: FastifyReply, folder: string, name: string, caching: string): FastifyReply {
    const file = name.length <= nameLengthMax && /^[\w-]+(\.[\w-]+)+$/.test(name) ? this.#find(join(folder, name)) : undefined
    if (file === undefined) throw new HttpError(404, 'not_found', `there is no file ${name.slice(0, 200)}`)
    reply.headers({ 'cache-control': caching, etag: file.etag })
    if (reply.request.headers['if-none-match']?.includes(file.etag) === true) return reply.code(304).send()
    return reply.type(types[extname(name)] ?? 'application/octet-stream').send(file.body)
  }

  /**
   * Returns the file from the cache, or reads it if it is not cached or has changed on disk. This way, a new build is
   * served without a restart.
   */
  #find(path: string): WebFile | undefined {
    const changedAt = statSync(path, { throwIfNoEntry: false })?.mtimeMs
    if (changedAt === undefined) return undefined
    const known = this.#files.get(path)
    if (known?.changedAt === changedAt) return known
    const body = readFileSync(path)
    const file = { body, etag: `"${createHash('sha256').update(body).digest('base64url').slice(0, 22)}"`, changedAt }
    if (this.#files.size >= filesMax) this.#files.clear()
    this.#files.set(path, file)
    return file
  }
}
