/**
 * Founds (initialises) the store of a node, and loads the packages needed to do so. `synod start` uses this file to
 * found the stores of all nodes before it runs them. That process runs no node itself, so this file avoids importing
 * the rest of a node's code.
 */
import { globSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { hostProtocol, type ProtocolDefinition } from '@synod/consensus'
import { votersMax, type Genesis, type LogletFactory, type LogStore, type LogStoreFactory, type LogStoreOptions } from '@synod/log'
import { hasJournalRecords } from '@synod/log-journal'
import { ConfigError } from '../config/config-error.ts'
import { isPlaceholderId } from '../config/random-id.ts'
import { loadPackage } from '../config/load-package.ts'
import { defaultJournalFolder, type NodeConfig } from '../config/node-config.ts'

type Founding = Pick<Genesis['configuration'], 'protocol' | 'protocolOptions'>

const newIdsAdvice =
  'Create the ids of a new cluster with "synod init --new" on one node, and copy "cluster" and "peers" from its config to the others'

/** Writes the genesis record into the store of one node. @throws ConfigError, StoreError `already_founded` */
export async function initStore(config: NodeConfig, configFile: string): Promise<void> {
  const genesis = await genesisOf(config, configFile)
  const store = await createStore(config, configFile)
  try {
    await refuseUsedJournal(store, config, configFile)
    await store.writeGenesis(genesis)
  } finally {
    await store.close()
  }
}

/**
 * Refuses to found an empty store if the journal folder has records or keys, because they belong to another store. The
 * node would destroy them, although the other store may still need them. The other store's records would also make the
 * node conclude that its own store was set back, so it would not vote.
 * @throws ConfigError, StoreError
 */
export async function refuseUsedJournal(store: LogStore, config: NodeConfig, configFile: string): Promise<void> {
  const folder = journalFolder(config, configFile)
  if (folder === undefined || (await store.genesis()) !== undefined) return
  if (!hasJournalRecords(folder) && globSync('keys/*.keys', { cwd: folder }).length === 0) return
  throw new ConfigError(
    'config_invalid',
    `the store of ${config.id} is empty, but ${folder} contains the journal of another store. ` +
      `If ${config.id} is already a member of a cluster, connect it to its database. If that database is lost, start the node, and run "synod members replace ${config.id}". ` +
      'To found a new cluster, set journal.folder to another folder. Or, if no node uses this folder, move it away and keep it, because it may contain keys for personal data',
  )
}

export function journalFolder({ id, journal = { folder: defaultJournalFolder(id) } }: NodeConfig, configFile: string): string | undefined {
  return journal === 'none' ? undefined : resolve(dirname(configFile), journal.folder)
}

/** Returns the genesis record of a node. @throws ConfigError */
export async function genesisOf(config: NodeConfig, configFile: string): Promise<Genesis> {
  const protocol = await foundingProtocol(config, configFile)
  const voters = Object.entries(config.peers)
    .map(([node, { incarnation }]) => {
      if (incarnation !== undefined) return { node, incarnation }
      throw new ConfigError('config_invalid', `${configFile}: peers.${node}.incarnation is missing. ${newIdsAdvice}`)
    })
    .toSorted((a, b) => (a.node < b.node ? -1 : 1))
  if (voters.length > votersMax)
    throw new ConfigError('config_invalid', `${configFile}: peers: a cluster has at most ${votersMax} members, not ${voters.length}`)
  refusePlaceholderIds(
    voters.map(({ incarnation }) => incarnation),
    configFile,
  )
  return {
    node: config.id,
    incarnation: voters.find(({ node }) => node === config.id)?.incarnation ?? '',
    configuration: {
      cluster: config.cluster,
      epoch: 1,
      ...protocol,
      voters,
    },
  }
}

function refusePlaceholderIds(ids: readonly string[], configFile: string): void {
  const placeholder = ids.find(isPlaceholderId)
  if (placeholder === undefined) return
  throw new ConfigError(
    'config_invalid',
    `${configFile}: ${placeholder} looks like an id from an example, which other clusters may have too. ${newIdsAdvice}`,
  )
}

/**
 * Returns the protocol of a new cluster. Checks that its package loads and accepts the options, because otherwise the
 * nodes would fail only after they were founded.
 * @throws ConfigError
 */
export async function foundingProtocol({ cluster, consensus }: NodeConfig, configFile: string): Promise<Founding> {
  refusePlaceholderIds([cluster], configFile)
  const protocolOptions = JSON.stringify(consensus.options)
  await loadLoglet(consensus.package, protocolOptions, configFile)
  return { protocol: consensus.package, protocolOptions }
}

/**
 * Checks that the packages load and that the protocol accepts its options. `founding` is the protocol of a new cluster,
 * or undefined if the cluster already exists. `allowed` lists the consensus packages that the cluster may be switched
 * to.
 * @throws ConfigError
 */
export async function checkPackages(
  founding: { readonly protocol: string; readonly protocolOptions: object } | undefined,
  transport: string,
  allowed: readonly string[],
  fromFile: string,
): Promise<void> {
  if (founding !== undefined) await loadLoglet(founding.protocol, JSON.stringify(founding.protocolOptions), fromFile)
  await loadPackage(transport, ['transport'], fromFile)
  for (const name of allowed) await loadPackage(name, consensusExports, fromFile)
}

export async function createStore(
  config: NodeConfig,
  configFile: string,
  callbacks: Omit<LogStoreOptions, 'options'> = {},
): Promise<LogStore> {
  const factory = (await loadPackage(config.store.package, ['store'], configFile)).value as LogStoreFactory
  return factory.create({ options: config.store.options, ...callbacks })
}

/**
 * A consensus package has one of two exports: `protocol` for a pure protocol core, or `loglet` if the package
 * implements the log of an epoch itself.
 */
const consensusExports = ['loglet', 'protocol']

export async function loadLoglet(name: string, optionsText: string, configFile: string): Promise<LogletFactory> {
  const { name: exported, value } = await loadPackage(name, consensusExports, configFile)
  const options: unknown = JSON.parse(optionsText)
  try {
    const made = typeof value === 'function' ? (value as (options: unknown) => { open?: unknown } | undefined)(options) : undefined
    if (typeof made?.open !== 'function')
      throw new ConfigError(
        'package_failed',
        `package ${name}: \`${exported}\` must be a function that is not async, and returns an object with the method \`open\` (docs/write-a-protocol.md)`,
      )
    const isCore = 'quorums' in made
    if (isCore !== (exported === 'protocol'))
      throw new ConfigError(
        'package_failed',
        `package ${name}: \`${exported}\` returns an object ${isCore ? 'with' : 'without'} the method \`quorums\`: export a core as \`protocol\`, without \`hostProtocol\`, and a LogletFactory as \`loglet\` (docs/write-a-protocol.md)`,
      )
    return exported === 'loglet' ? (made as LogletFactory) : hostProtocol(made as ProtocolDefinition<unknown>)
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    throw new ConfigError('config_invalid', `consensus package ${name} does not accept its options: ${cause.message}`, { cause })
  }
}
