import { findNats, ServerError } from '@synod/local-servers'
import type { WorkOptions } from './bench-plan.ts'
import { startEmmett } from './emmett-store.ts'
import { startEtcd } from './etcd-store.ts'
import { startJetstream } from './jetstream-store.ts'
import { multiPaxos, otherCores } from './synod-protocols.ts'
import { startSequencedStore } from './synod-sequenced-store.ts'
import { startSynodStore } from './synod-store.ts'
import type { RunningStore, StoreKey } from './target.ts'

/** A store that can be benchmarked: how to start it, and the keys that identify its benchmark targets. */
export interface StoreStart {
  readonly name: string
  readonly keys: readonly StoreKey[]
  /**
   * @throws ServerError `nats_not_found` or `etcd_not_found` if the server is neither installed nor available for
   * download
   */
  start(signal: AbortSignal): Promise<RunningStore>
}

const overNats = { ...multiPaxos, target: { ...multiPaxos.target, key: 'synod-nats', name: 'Synod over NATS' } } as const

export const stores: readonly StoreStart[] = [
  { name: 'Synod over TCP, three nodes with a Postgres each', keys: ['synod', 'synod-http'], start: startSynodStore },
  {
    name: 'Synod over NATS, three nodes with a Postgres each and one nats-server',
    keys: ['synod-nats'],
    async start(signal) {
      await findNats()
      return startSynodStore(signal, { transport: 'nats', protocol: overNats })
    },
  },
  ...otherCores.map((protocol) => ({
    name: `${protocol.target.name}, three nodes with a Postgres each`,
    keys: [protocol.target.key],
    start: (signal: AbortSignal) => startSynodStore(signal, { protocol }),
  })),
  {
    name: 'Synod on JetStream, three nodes with a Postgres each and three nats-servers',
    keys: ['synod-jetstream'],
    start: startSequencedStore,
  },
  { name: 'JetStream R3, three nats-servers', keys: ['jetstream'], start: startJetstream },
  { name: 'etcd, three servers', keys: ['etcd'], start: startEtcd },
  { name: 'Emmett on one Postgres', keys: ['emmett'], start: startEmmett },
]

/** A store that could not be started. */
export interface Missing {
  readonly store: string
  readonly why: string
}

/**
 * Starts a store. If its server is neither installed nor available for download, adds the store to `missing` and
 * returns undefined.
 */
export async function startStore(
  store: StoreStart,
  { report, signal }: WorkOptions,
  missing: Missing[],
): Promise<RunningStore | undefined> {
  report(`starting ${store.name}`)
  try {
    return await store.start(signal)
  } catch (error) {
    if (!(error instanceof ServerError) || !['nats_not_found', 'etcd_not_found'].includes(error.code)) throw error
    report(`missing ${store.name}: ${error.message}`)
    missing.push({ store: store.name, why: error.message })
    return undefined
  }
}
