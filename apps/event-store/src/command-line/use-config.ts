import { InvalidArgumentError, type Command } from 'commander'
import { ConfigError } from '../config/config-error.ts'
import { readAuthority } from '../config/open-certificates.ts'
import { readClusterConfig } from '../config/read-node-config.ts'
import { trustAuthority } from '../config/trust-authority.ts'
import { UsageError } from './command-errors.ts'
import { nodeUrl } from './option-values.ts'

/**
 * Gives a command what it needs to reach the cluster that a config file describes: the nodes' URLs (unless `--nodes` is
 * given), the cluster's id, and the authority that signed the nodes' certificates.
 * @throws UsageError
 */
export function useConfig(command: Command, file: string): void {
  try {
    const config = readClusterConfig(file)
    const urls = Object.values(config.peers).map(({ url }) => nodeUrl(url))
    if (command.getOptionValueSource('nodes') !== 'cli') command.setOptionValueWithSource('nodes', urls, 'config')
    command.setOptionValueWithSource('cluster', config.cluster, 'config')
    if (config.http.tls === true) trustAuthority(readAuthority(config, file))
  } catch (error) {
    if (error instanceof InvalidArgumentError) throw new UsageError(`${file}: peers: ${error.message}`)
    throw error instanceof ConfigError ? new UsageError(error.message) : error
  }
}
