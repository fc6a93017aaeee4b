/**
 * Protects the node from web pages on other sites. A node without an access file does not authenticate anyone. So any
 * page that a user opens could make the browser append to this node, with a form or a simple `fetch`. The page could
 * also find out which streams exist by timing the answers.
 */
import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import type { NodeView } from '../node-view.ts'
import { HttpError } from './http-error.ts'

/**
 * Checks the host name in a request, to protect the node from DNS rebinding. In this attack, a web page makes its own
 * host name point to this machine after the browser has loaded the page. The browser then mistakes this node for the
 * page's own server, so the request does not look cross-origin. But the `Host` header still has the page's name. IP
 * addresses and the cluster's own names are allowed, because no page can use them in this way.
 *
 * Returns why a request for this host is refused, or undefined if it is allowed. Requests without a `Host` header are
 * allowed; they come from old clients, never from browsers.
 */
export function hostRefusal(
  { headers }: Pick<IncomingMessage, 'headers'>,
  hosts: readonly string[],
  node: Pick<NodeView, 'members'>,
): HttpError | undefined {
  if (headers.host === undefined) return undefined
  const name = headers.host.replace(/:\d*$/, '').toLowerCase()
  if (name === 'localhost' || isIP(name.replace(/^\[(.*)\]$/, '$1')) !== 0 || hosts.includes(name)) return undefined
  if (node.members.some(({ url }) => URL.parse(url)?.hostname === name)) return undefined
  return new HttpError(
    403,
    'host_not_allowed',
    `${JSON.stringify(name.slice(0, 128))} is not a host name of this cluster: use an IP address or the host in a member's URL, or add the name to http.hosts (docs/config.md; synod start --allow-host)`,
  )
}

/**
 * Checks the origin that a request comes from. Browsers send the origin; curl and services do not. A page may send
 * requests only if it was served from an address of this cluster, or if its origin is listed in `http.origins`. A
 * different port on the same machine is a different origin. A user may still follow a link to a read-only route,
 * because the linking page cannot see the answer.
 *
 * Returns the reason for refusing the request. Returns undefined if the request is allowed, or does not come from a web
 * page.
 */
export function originRefusal(
  { method, headers }: Pick<IncomingMessage, 'method' | 'headers'>,
  origins: readonly string[],
  node: Pick<NodeView, 'members'>,
): HttpError | undefined {
  const { origin, host } = headers
  const site = headers['sec-fetch-site']
  const isOwn =
    origin === undefined
      ? site !== 'cross-site' && site !== 'same-site'
      : origins.includes(origin) ||
        (host !== undefined && URL.parse(origin)?.host === host.toLowerCase()) ||
        node.members.some(({ url }) => URL.parse(url)?.origin === origin)
  const isRead = (method === 'GET' || method === 'HEAD') && headers.upgrade === undefined
  // Check the destination too, because loading an <iframe> or an <object> also counts as navigation. Those must be
  // refused: the page sees when the element has loaded, and an <object> even reveals an error status.
  const isLink = headers['sec-fetch-mode'] === 'navigate' && headers['sec-fetch-dest'] === 'document'
  if (isOwn || (isRead && isLink)) return undefined
  const who = origin === undefined ? 'another site' : JSON.stringify(origin.slice(0, 128))
  return new HttpError(
    403,
    'origin_not_allowed',
    `pages from ${who} may not do this: add the origin to http.origins (docs/config.md; synod start --allow-origin)`,
  )
}
