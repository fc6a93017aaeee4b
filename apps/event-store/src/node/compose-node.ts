/**
 * Composes a node from the packages that its configuration names. Only this file and found-store.ts load those
 * packages; everything else uses them through their ports.
 */
import { join } from 'node:path'
import type { CertificateFiles } from '@synod/certificates'
import {
  createEventMachine,
  findRestorePoint,
  keyFolder,
  type KeyStore,
  type ReadSide,
  type ReadSideFactory,
  type RestoreUntil,
} from '@synod/events'
import { logIdentity, type LogStore, type LogStoreOptions, type VirtualLogOptions } from '@synod/log'
import { restoreBackup, type Backup } from '@synod/log/backup'
import { journaledLogStore, withoutJournal } from '@synod/log-journal'
import { lockFolder } from '@synod/local-servers'
import type { TransportFactory, TransportOptions } from '@synod/transport'
import { requireAllowed } from '../config/allowed-consensus.ts'
import { ConfigError } from '../config/config-error.ts'
import { loadPackage } from '../config/load-package.ts'
import type { NodeConfig } from '../config/node-config.ts'
import { openCertificates } from '../config/open-certificates.ts'
import { createStore, foundingProtocol, genesisOf, journalFolder, loadLoglet, refuseUsedJournal } from './found-store.ts'
import { openNode, type OpenNode } from './open-node.ts'

/**
 * All frames of a message enter the transport's queue at once, so a message that is larger than the queue never
 * arrives. A catch-up answer can be as large as 13 MiB, and a Paxos promise as large as 24 MiB.
 */
const queueBytesMin = 32 * 1024 * 1024

export interface ComposedNode extends OpenNode {
  /** Absent if the config turns the journal off. */
  readonly journalFolder?: string
  /** Absent if the node has no certificate. */
  readonly certificateExpiresAt?: () => Date
}

export interface NodeCallbacks extends Pick<VirtualLogOptions<unknown>, 'onBatch' | 'onInstall' | 'keepsHistory'> {
  /**
   * Called at most once. If the error is a LogError `restart`, close the node and compose it again. Any other error is
   * a broken invariant or a failed store, and the process should end.
   */
  readonly onFailure: (error: Error) => void
  /** Called with warnings for the operator. */
  readonly warn: (message: string, from: 'store' | 'transport') => void
  readonly onLink?: TransportOptions['onLink']
  readonly onCommit?: LogStoreOptions['onCommit']
  /** Whether the members should found a new cluster if all their stores are empty. */
  readonly foundsTogether?: boolean
  /**
   * The result of `openCertificates`. Pass it so that a node need not read the certificate files again when it reopens,
   * because by then the files may be damaged or only partly renewed. By default, the files are opened each time the
   * node opens.
   */
  readonly certificates?: CertificateFiles | undefined
  /** Aborts the opening of the node, if it has not finished yet. */
  readonly signal?: AbortSignal
}

/**
 * Opens all components of a node. Rejects with a ConfigError, StoreError, LogError, TransportError or ReadSideError, or
 * with a ServerError if another process has locked the journal. If it rejects, nothing is left open.
 */
export async function composeNode(config: NodeConfig, configFile: string, callbacks: NodeCallbacks): Promise<ComposedNode> {
  const { warn, onCommit } = callbacks
  const store = await createJournaledStore(config, configFile, {
    warn: (message) => warn(message, 'store'),
    ...(onCommit !== undefined && { onCommit }),
  })
  try {
    return await composeOn(store, config, configFile, callbacks)
  } catch (error) {
    await store.close()
    throw error
  }
}

async function composeOn(store: LogStore, config: NodeConfig, configFile: string, callbacks: NodeCallbacks): Promise<ComposedNode> {
  const { warn, onLink, onCommit: _onCommit, certificates: given, foundsTogether = false, ...logOptions } = callbacks
  const certificates = given ?? openCertificates(config, configFile, (message) => warn(message, 'transport'))
  const transportFactory = await loadTransport(config, configFile)
  const addresses = new Map(Object.entries(config.peers).map(([id, { address }]) => [id, address]))
  const genesis = await store.genesis()
  const founding = foundsTogether && genesis === undefined ? await foundingProtocol(config, configFile) : undefined
  // Open the transport before the log takes over the store. Suppose that this node is started twice by mistake. The
  // second process then fails here, because the address is in use, and the first process keeps the store.
  const transport = await transportFactory.open({
    self: config.id,
    addresses,
    options: config.transport.options,
    warn: (message) => warn(message, 'transport'),
    ...(certificates !== undefined && { credentials: certificates }),
    ...(genesis !== undefined && { logIdentity: logIdentity(genesis.configuration) }),
    ...(onLink !== undefined && { onLink }),
  })
  try {
    const node = await openNode({
      self: config.id,
      cluster: config.cluster,
      store,
      transport,
      readSide: await createReadSide(config, configFile),
      keys: createKeyStore(config, configFile),
      eventLimits: { subscriptionsMax: config.limits.subscriptionsMax },
      loadLoglet: async (protocol, options) => {
        // @fault package-loaded-by-any-name
        requireAllowed(protocol, config, configFile)
        return loadLoglet(protocol, options, configFile)
      },
      peers: [...addresses.keys()],
      addresses,
      scrubBytesPerSecond: config.scrub.bytesPerSecond,
      warn: (message) => warn(message, 'store'),
      ...logOptions,
      ...(founding !== undefined && { founding }),
    })
    const journal = journalFolder(config, configFile)
    return {
      ...node,
      ...(journal !== undefined && { journalFolder: journal }),
      ...(certificates !== undefined && { certificateExpiresAt: () => certificates.expiresAt }),
    }
  } catch (error) {
    await transport.close()
    throw error
  }
}

/**
 * Loads the transport package. Throws a ConfigError if that fails, if the transport's queue is too small, or if the
 * config requires certificates and the transport does not use them.
 */
async function loadTransport({ transport, tls }: NodeConfig, configFile: string): Promise<TransportFactory> {
  const { queueBytesMax } = transport.options
  if (typeof queueBytesMax === 'number' && queueBytesMax < queueBytesMin)
    throw new ConfigError(
      'config_invalid',
      `${configFile}: transport.options.queueBytesMax: must be at least ${queueBytesMin}, or a large message would never reach a peer: raise it, or leave it out`,
    )
  const factory = (await loadPackage(transport.package, ['transport'], configFile)).value as TransportFactory
  if (tls.mode === 'off' || factory.usesCredentials === true) return factory
  throw new ConfigError(
    'config_invalid',
    `${configFile}: tls: ${transport.package} does not use certificates: use @synod/transport-tcp, or turn tls off`,
  )
}

export interface RestoreStoreOptions extends Pick<Parameters<typeof restoreBackup>[0], 'folder' | 'onProgress'> {
  readonly backup: Backup
  /** Where the restored history ends. By default, everything in the backup is restored. */
  readonly until?: RestoreUntil | undefined
  /** Called just before an empty store gets its genesis record. */
  readonly beforeFounding?: (() => Promise<void>) | undefined
}

/**
 * Initializes a node's store from a backup. If this is interrupted, it can be run again. Returns the position of the
 * last event.
 * @throws ConfigError, StoreError, SnapshotError, ReadSideError, RestorePointError
 */
export async function restoreStore(
  config: NodeConfig,
  configFile: string,
  { backup: newest, until, beforeFounding, ...options }: RestoreStoreOptions,
): Promise<number> {
  const genesis = await genesisOf(config, configFile)
  const store = await createJournaledStore(config, configFile, {})
  const readSide = await createReadSide(config, configFile)
  const keys = createKeyStore(config, configFile) ?? noKeyStore(configFile)
  try {
    await refuseUsedJournal(store, config, configFile)
    const { point, position } = await findRestorePoint({ folder: options.folder, newest, readSide }, until)
    if ((await store.genesis()) === undefined) await beforeFounding?.()
    await restoreBackup({ ...options, point, genesis, store, machine: createEventMachine({ readSide, keys }).snapshots })
    return position
  } finally {
    await readSide.close()
    await store.close()
  }
}

async function createReadSide({ id, cluster, readSide }: NodeConfig, configFile: string): Promise<ReadSide> {
  const factory = (await loadPackage(readSide.package, ['readSide'], configFile)).value as ReadSideFactory
  return factory.create({ options: readSide.options, node: `${id} of cluster ${cluster}` })
}

/**
 * Creates the store for the encryption keys of personal data. The keys are kept in the journal's folder, which has to
 * be on a persistent disk anyway. Returns undefined if the node has no journal.
 */
function createKeyStore(config: NodeConfig, configFile: string): KeyStore | undefined {
  const folder = journalFolder(config, configFile)
  return folder === undefined ? undefined : keyFolder(join(folder, 'keys'))
}

/**
 * Returns a key store that refuses to save keys, so that a restore fails if the backup contains keys. Without its keys,
 * a restored cluster could never read its personal data again.
 */
function noKeyStore(configFile: string): KeyStore {
  const why = `${configFile}: journal: the backup has keys for personal data, which are kept in the journal folder: turn the journal on`
  return {
    load: () => Promise.resolve(new Map()),
    save: () => Promise.reject(new ConfigError('config_invalid', why)),
    remove: () => Promise.resolve(),
  }
}

/**
 * Creates the store that a node runs on. Unless the config turns the journal off, writes become durable in the journal
 * first.
 */
async function createJournaledStore(
  config: NodeConfig,
  configFile: string,
  callbacks: Omit<LogStoreOptions, 'options'>,
): Promise<LogStore> {
  const folder = journalFolder(config, configFile)
  if (folder === undefined) return withoutJournal(await createStore(config, configFile, callbacks))
  const { onCommit, ...storeCallbacks } = callbacks
  return journaledLogStore(await createStore(config, configFile, storeCallbacks), {
    folder,
    lock: lockFolder,
    warn: callbacks.warn,
    ...(onCommit !== undefined && { onCommit }),
  })
}
