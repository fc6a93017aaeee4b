import { hash } from 'node:crypto'
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { temporaryEnding, writeWhole } from '@synod/durable-files'
import { initStore } from '../../node/found-store.ts'
import { ConfigError } from '../../config/config-error.ts'
import type { NodeConfig } from '../../config/node-config.ts'
import { parseJson } from '../../config/parse-json.ts'
import { randomId } from '../../config/random-id.ts'
import { readNodeConfig } from '../../config/read-node-config.ts'
import { InputError } from '../command-errors.ts'
import { runLocalCommand } from '../run-command.ts'

export interface InitOptions {
  readonly config: string
  /** Whether to generate the ids of a new cluster and write them into the file. */
  readonly new?: boolean
}

/** Founds the store of one node. `configFile` is shown in messages, and relative paths are resolved from it. */
export type WriteStore = (config: NodeConfig, configFile: string) => Promise<void>

/**
 * The command `init`. It writes the genesis record into the store of one node. Running it again with the same record
 * changes nothing.
 */
export function init(options: InitOptions): Promise<number> {
  return runLocalCommand(async () => printFounded(await foundStore(options, initStore), options, 'init'))
}

/**
 * Calls `write` to found one node's store, and returns the node's config. With `--new`, it takes the cluster's id from
 * `newClusterId`.
 */
export async function foundStore(options: InitOptions, write: WriteStore, newClusterId: () => string = randomId): Promise<NodeConfig> {
  const { config: configFile } = options
  return options.new === true ? foundNewCluster(configFile, newClusterId(), write) : foundFrom(configFile, configFile, write)
}

/** Confirms that a store is founded. With `--new`, also tells the user to run `command` on the other nodes. */
export function printFounded({ id, cluster, peers }: NodeConfig, options: InitOptions, command: string): void {
  const others = Object.keys(peers).filter((peer) => peer !== id)
  process.stdout.write(`founded the store of ${id} in cluster ${cluster}, whose members are ${Object.keys(peers).join(', ')}\n`)
  if (options.new === true && others.length > 0)
    process.stdout.write(
      `${options.config} has the new ids: copy "cluster" and "peers" to the config of ${others.join(', ')}, and run "synod ${command} --config <file>" there\n`,
    )
}

async function foundFrom(file: string, configFile: string, write: WriteStore): Promise<NodeConfig> {
  const config = readNodeConfig(file, { environment: process.env })
  await write(config, configFile)
  return config
}

/**
 * Generates new ids, founds the store with them, and then writes them into the config file. If the node is already a
 * member, neither the store nor the file changes.
 */
async function foundNewCluster(configFile: string, cluster: string, write: WriteStore): Promise<NodeConfig> {
  if ((process.env.SYNOD_CLUSTER ?? '') !== '')
    throw new InputError(
      'SYNOD_CLUSTER would replace the id that --new creates: run the command without SYNOD_CLUSTER, and then set the variable to the new id',
    )
  let config: NodeConfig | undefined
  const { mode, uid } = statSync(configFile)
  const path = realpathSync(configFile)
  const temporary = path + temporaryEnding
  await writeWhole(path, withNewIds(readFileSync(configFile, 'utf8'), cluster), {
    temporary,
    mode,
    // The config file is replaced by a new file. Keep the old file's owner if possible. Only root and that owner are
    // allowed to do so.
    keepsReaders: [0, uid].includes(process.getuid?.() ?? 0),
    beforeRename: async () => (config = await foundFrom(temporary, configFile, write)),
  }).catch((cause: Error) => {
    // A `ConfigError` names the temporary file, but the user has to correct the original.
    if (cause instanceof ConfigError) cause.message = cause.message.replaceAll(temporary, () => path)
    if (config === undefined) throw cause
    // The store is founded, but the config file could not be replaced, for example because it is mounted into a
    // container. Print the ids, because the node cannot use its store without them.
    const ids = JSON.stringify({ cluster: config.cluster, peers: config.peers }, undefined, 2)
    throw new InputError(
      `the store is founded, but ${configFile} cannot be written (${cause.message}). Copy "cluster" and "peers" to the config of every node:\n${ids}`,
    )
  })
  return config!
}

/**
 * Returns the config text with the new cluster's id and an incarnation for each peer. The incarnations are derived from
 * the cluster's id, so that a resumed restore gets the same incarnations.
 */
function withNewIds(text: string, cluster: string): string {
  let file: { readonly id?: unknown; readonly peers?: Readonly<Record<string, object>> | null } | null
  // Leave an invalid config as it is. Reading the config reports the error.
  try {
    file = parseJson('the config', text) as typeof file
  } catch {
    return text
  }
  if (file === null || file.peers === null) return text
  const { id, peers = {}, ...rest } = file
  const founders = Object.entries(peers).map(([peer, addresses]) => [
    peer,
    { ...addresses, incarnation: hash('sha256', `${cluster} ${peer}`).slice(0, 32) },
  ])
  return `${JSON.stringify({ id, ...rest, cluster, peers: Object.fromEntries(founders) }, undefined, 2)}\n`
}
