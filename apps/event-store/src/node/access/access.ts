import type { IncomingMessage } from 'node:http'
import { anyone, type Caller } from './caller.ts'

/** Identifies the sender of a request. */
export interface Access {
  /** Throws or rejects with an HttpError 401 `unauthenticated` if the request has no valid credential. */
  identify(request: Pick<IncomingMessage, 'headers' | 'socket'>): Caller | Promise<Caller>
  close(): void
}

/** Lets everybody do everything. */
export const openAccess: Access = { identify: () => anyone, close: () => undefined }
