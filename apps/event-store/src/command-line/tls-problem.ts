/** Explains the failures of TLS between a command and a node. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel'

/** Says why a request to `url` has failed, and what to do. Returns undefined if TLS is not the likely cause. */
export function tlsProblem(url: string, error: unknown): string | undefined {
  const { code, message, reason = message } = (error ?? {}) as NodeJS.ErrnoException & { readonly reason?: string }
  if (typeof code !== 'string') return undefined
  if (!url.startsWith('https:'))
    return code === 'UND_ERR_SOCKET'
      ? 'it closed the connection without an answer: make sure that a node is running there, and if it uses HTTPS, begin its URL with https://'
      : undefined
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'ERR_SSL_PACKET_LENGTH_TOO_LONG')
    return 'it does not use HTTPS: begin its URL with http://'
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `its certificate is for another host (${reason}): use a host that the certificate names, or give the node a certificate for this one (docs/security.md)`
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return `its certificate is not valid now (${message}): check the clock of this machine, or renew the certificate (docs/security.md)`
  if (/CERT|SIGNATURE/.test(code))
    return `its certificate is not trusted (${message}): give the node's config file with --config, or set NODE_EXTRA_CA_CERTS to the cluster's current authority.pem`
  return undefined
}

/** The error of the last failed request to each origin. */
const requestErrors = new Map<string, NodeJS.ErrnoException>()

/**
 * Records why requests fail, until the returned function is called. A WebSocket does not say why it could not connect,
 * so the client has to guess. But Node.js publishes the reason on a diagnostics channel.
 */
export function watchRequestErrors(): () => void {
  const record = (message: unknown): void => {
    const { request, error } = message as { readonly request: { readonly origin: string | URL }; readonly error: Error }
    requestErrors.set(new URL(request.origin).origin, error)
  }
  subscribe('undici:request:error', record)
  return () => void unsubscribe('undici:request:error', record)
}

/** Replaces the client's guess about why a node cannot be reached with the real reason, if that is known. */
export function withTlsProblem(text: string): string {
  return text.replace(/(https?:\S+): it cannot be reached: [^?]*\?/, (guess, url: string) => {
    const error = requestErrors.get(URL.parse(url)?.origin ?? url)
    if (error?.code === undefined) return guess
    return `${url}: ${tlsProblem(url, error) ?? `it cannot be reached (${error.code}): is it running?`}`
  })
}
