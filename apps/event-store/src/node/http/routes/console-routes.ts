/**
 * Serves the web console (`apps/console`) at `/`, and the page that shows how consensus works (`apps/consensus-page`)
 * at `/consensus/`. The console uses the same API as every other client, so it needs no permissions of its own. The
 * consensus page does not use the API.
 */
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { z } from 'zod'
import type { NodeView } from '../../node-view.ts'
import { HttpError } from '../http-error.ts'
import type { App } from '../http-listener.ts'
import { WebFiles } from './web-files.ts'

/** These files can be cached indefinitely, because their names change whenever their content does. */
const assetCaching = 'public, max-age=31536000, immutable'

export function consoleRoutes(app: App, node: NodeView): void {
  const folder = findConsole()
  if (folder === undefined) {
    app.get('/', { schema: { isOpen: true } }, () => {
      throw new HttpError(404, 'not_found', 'the console has not been built: run "npx -y pnpm@12 install", and restart this node')
    })
    return
  }
  const files = new WebFiles()
  servePage(app, node, files, '/', folder)
  servePage(app, node, files, '/consensus/', `${folder}/consensus`)
  app.get('/consensus', { schema: { isOpen: true } }, (_request, reply) => reply.redirect('consensus/'))
}

function servePage(app: App, node: NodeView, files: WebFiles, path: string, folder: string): void {
  app.get(`${path}assets/*`, { schema: { isOpen: true, params: z.strictObject({ '*': z.string() }) } }, (request, reply) =>
    files.send(reply, `${folder}/assets`, request.params['*'], assetCaching),
  )
  app.get(path, { schema: { isOpen: true } }, (_request, reply) => {
    reply.headers({
      'content-security-policy': contentSecurityPolicy(node),
      'cross-origin-opener-policy': 'same-origin',
      'referrer-policy': 'same-origin',
      'x-content-type-options': 'nosniff',
    })
    return files.send(reply, folder, 'index.html', 'public, max-age=0')
  })
}

/**
 * Returns the Content-Security-Policy. It allows the page to load only its own files, and to connect only to the
 * cluster's nodes. In particular, the page cannot reach their operating ports.
 */
function contentSecurityPolicy({ members }: Pick<NodeView, 'members'>): string {
  const nodes = members.flatMap(({ url }) => {
    const origin = URL.parse(url)?.origin
    return origin === undefined ? [] : [origin.replace(/^http/, 'ws')]
  })
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self'",
    `connect-src ${["'self'", ...nodes].join(' ')}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ')
}

function findConsole(): string | undefined {
  try {
    return dirname(createRequire(import.meta.url).resolve('@synod/console/index.html'))
  } catch {
    return undefined // a clone in which it was never built
  }
}
