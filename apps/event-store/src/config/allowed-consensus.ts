/**
 * Checks that a node loads only the consensus packages that its own config names. A name or path that arrives in a
 * request, in a frame or in the log is compared with that list before it is resolved or imported. Without this check,
 * whoever sends the name could make the node run any file on this machine.
 */
import { dirname, resolve } from 'node:path'
import { ConfigError } from './config-error.ts'
import type { NodeConfig } from './node-config.ts'

/** @throws ConfigError `package_not_allowed` */
export function requireAllowed(name: string, { consensus }: Pick<NodeConfig, 'consensus'>, configFile: string): void {
  const folder = dirname(resolve(configFile))
  const resolved = (text: string): string => (text.startsWith('.') || text.startsWith('/') ? resolve(folder, text) : text)
  const allowed = [...new Set([consensus.package, ...consensus.allowed])]
  if (allowed.map(resolved).includes(resolved(name))) return
  throw new ConfigError(
    'package_not_allowed',
    `its config does not allow ${JSON.stringify(name)}: choose one of ${allowed.join(', ')}; or add it to consensus.allowed in ${configFile} and restart the node (if synod start runs the cluster: synod start --allow-consensus ${name})`,
  )
}
