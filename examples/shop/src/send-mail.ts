export interface Mail {
  readonly to: string
  readonly subject: string
  readonly text: string
}

/** Sends an email. Repeated calls with the same key send it only once. */
export type SendMail = (key: string, mail: Mail) => Promise<void>

/** Sends email through a mail service whose HTTP API accepts idempotency keys. */
export function mailService(url: string, token: string): SendMail {
  return async (key, mail) => {
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${token}`, 'idempotency-key': key }
    const body = JSON.stringify({ from: 'shop@example.com', ...mail })
    // Without a time limit, a request that hangs would delay the other mails, and keep the shop from stopping.
    const { ok, status } = await fetch(url, { method: 'POST', headers, body, signal: AbortSignal.timeout(10_000) })
    if (!ok) throw new Error(`the mail service answered ${status}`)
  }
}
