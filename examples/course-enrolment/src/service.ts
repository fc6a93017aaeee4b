import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { connect } from '@synod/client'
import { Catalogue } from './catalogue.ts'
import type { CourseEvent } from './course-event.ts'
import { httpService } from './http-service.ts'
import { sendLetters, type Letter } from './letters.ts'

export interface ServiceOptions {
  /** The URLs of Synod nodes. One is enough. */
  readonly nodes: readonly string[]
  /** The SQLite file of the catalogue. Each instance of the service has its own. */
  readonly database: string
  /** The port on 127.0.0.1. 0 chooses a free one. */
  readonly port: number
  readonly send: (letter: Letter) => Promise<void>
  /** Called if updating the catalogue or sending letters has failed for good. The process should then be restarted. */
  readonly onFailure: (error: unknown) => void
}

export interface Service {
  readonly url: string
  readonly catalogue: Pick<Catalogue, 'position'>
  stop(): Promise<void>
}

/** Resolves when the catalogue is up to date and the service accepts requests. */
export async function startService({ nodes, database, port, send, onFailure }: ServiceOptions): Promise<Service> {
  const client = connect<CourseEvent>({ nodes })
  const catalogue = new Catalogue(database)
  const ending = new AbortController()
  const caughtUp = Promise.withResolvers<void>()
  const tasks = [catalogue.follow(client, ending.signal, caughtUp.resolve), sendLetters(client, ending.signal, send)]
  const work = Promise.all(tasks)
  const server = httpService(client, catalogue)
  const stop = async (): Promise<void> => {
    if (server.listening) {
      server.close()
      server.closeIdleConnections()
      await once(server, 'close')
    }
    ending.abort()
    await Promise.allSettled(tasks) // any failure has already been reported
    catalogue.close()
    await client.close()
  }
  try {
    await Promise.race([caughtUp.promise, work])
    await once(server.listen(port, '127.0.0.1'), 'listening')
  } catch (error) {
    await stop()
    throw error
  }
  work.catch((error: unknown) => {
    if (!ending.signal.aborted) onFailure(error)
  })
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, catalogue, stop }
}
