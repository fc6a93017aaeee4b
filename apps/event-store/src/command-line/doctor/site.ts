/**
 * Builds the shell commands for repairing a cluster. The commands depend on how the nodes run: under `synod start` on
 * this machine, or on their own machines as the service described in docs/operating.md.
 */
import { dirname } from 'node:path'
import { quoteForShell } from '../../quote-for-shell.ts'
import { step, type Step } from './finding.ts'
import type { ObservedCluster, ObservedNode } from './observe-cluster.ts'

/** A shell prefix that runs a command as the service's user. Unlike sudo, it keeps variables such as SYNOD_TOKEN. */
export const asServiceUser = 'setpriv --reuid synod --regid synod --init-groups '
/** A shell prefix that runs a command as the service's user and with the service's environment. */
const serviceRun = `set -a; . /etc/synod/synod.env; set +a; ${asServiceUser}`
const list = new Intl.ListFormat('en')

export class Site {
  readonly #cluster: ObservedCluster
  /** The data folder of `synod start`. Undefined if something else runs the nodes. */
  readonly #data: string | undefined
  /** The option that makes a command trust the same certificate authority as the doctor. */
  readonly #trust: string

  constructor(cluster: ObservedCluster, configFile: string | undefined) {
    this.#cluster = cluster
    this.#trust = configFile === undefined ? '' : ` --config ${quoteForShell(configFile)}`
    const supervised = cluster.nodes.find(({ checkup }) => checkup?.isSupervised)
    const journal = supervised && journalOf(supervised)
    this.#data = journal && dirname(dirname(journal))
  }

  /**
   * The command that restarts a running node. Under `synod start`, it only kills the node's process, because the
   * supervisor then starts a new one.
   */
  restart(id: string): string {
    if (this.#data === undefined) return 'systemctl restart synod'
    return `kill "$(cut -d' ' -f1 ${this.#fileOf(id, 'node.lock')})"`
  }

  /** The step that corrects the config file of a node, and restarts the node. */
  correct(id: string, what: string): Step {
    if (this.#data === undefined) return this.on(id, what, `sudoedit ${this.#configFile(id)}`, this.restart(id))
    return startAgain(
      `\`synod start\` writes the config files itself. Stop it with Ctrl-C, and make sure that ${this.#data}/${id} holds the data of ${id} and that no other process uses its ports.`,
    )
  }

  /** The steps that start these nodes, or restart them if they hang. */
  start(...ids: readonly string[]): readonly Step[] {
    if (this.#data === undefined)
      return [
        step(
          `On ${machineOf(ids)}, start the node. If it exits again, the last lines of its log say why:`,
          'systemctl restart synod',
          'journalctl -u synod -n 20',
        ),
      ]
    const logs = ids.map((id) => `tail -n 5 ${this.#fileOf(id, 'node.log')}`)
    return [
      step('If the node has exited, the last lines of its log say why:', ...logs),
      startAgain('`synod start` restarts a node that has exited. If it does not, stop it with Ctrl-C.'),
    ]
  }

  /** The step that runs commands on the machine of a node. */
  on(id: string, what: string, ...commands: readonly string[]): Step {
    return {
      what: this.#data === undefined ? `On ${machineOf([id])}, ${what}` : `${what.charAt(0).toUpperCase()}${what.slice(1)}`,
      commands,
    }
  }

  /**
   * The step that changes the cluster with a `synod` command. The command has to run on the machine of a serving node.
   */
  change(what: string, command: string): Step {
    const { nodes, leader } = this.#cluster
    const serving = nodes.find(({ id }) => id === leader) ?? nodes.find(({ state }) => state === 'serving') ?? nodes[0]
    return this.on(serving?.id ?? '', what, this.synod(command, serving))
  }

  /** Returns a `synod` command line. It always includes `--nodes`, because SYNOD_NODES may name another cluster. */
  synod(command: string, at = this.#cluster.nodes.find(({ state }) => state === 'serving') ?? this.#cluster.nodes[0]): string {
    return this.synodAtNodes(command, at === undefined ? [] : [at])
  }

  /** Like `synod`, for a command that has to reach several nodes. */
  synodAtNodes(command: string, nodes: readonly ObservedNode[]): string {
    return `synod ${command} --nodes ${quoteForShell(nodes.map(({ url }) => url).join())}${this.#trust}`
  }

  /** The command that finds the first event at which two nodes differ. */
  compare(one: ObservedNode, other: ObservedNode): string {
    return `synod compare ${quoteForShell(one.url)} ${quoteForShell(other.url)}${this.#trust}`
  }

  renewCertificate(id: string): Step {
    if (this.#data !== undefined) return startAgain('`synod start` renews the certificate when it starts. Stop it with Ctrl-C.')
    return step(
      `Renew it on the machine that has the key of the authority, and copy the file to ${id}. The node notices it within seconds:`,
      `synod certificates node ${id} --config ${this.#configFile(id)}`,
    )
  }

  /** The steps that delete everything that a node has stored, and let it catch up from the other nodes. */
  wipeAndCatchUp(node: ObservedNode): readonly Step[] {
    return [...this.empty(node), this.change('let the node catch up from the others and get its vote back:', `members replace ${node.id}`)]
  }

  /** The steps that delete everything that a node has stored, and start it again. */
  empty(node: ObservedNode): readonly Step[] {
    return [...this.#saveKeys(node), ...this.#deleteStore(node)]
  }

  /** The step that copies a node's keys for personal data. It is only needed if another node lacks the keys. */
  #saveKeys(node: ObservedNode): readonly Step[] {
    const journal = journalOf(node)
    const lacking = this.#cluster.nodes.filter(({ checkup }) => checkup?.isMissingKeys)
    if (journal === undefined || lacking.length === 0 || lacking.includes(node)) return []
    return [
      this.on(
        node.id,
        `copy the keys for personal data, because ${node.id} may be the last node that has them. Delete the copy once all nodes have the keys:`,
        `cp -a ${quoteForShell(`${journal}/keys`)} ~/keys-of-${node.id}`,
      ),
    ]
  }

  #deleteStore(node: ObservedNode): readonly Step[] {
    const journal = journalOf(node)
    if (this.#data !== undefined) {
      const folders = [`${this.#data}/${node.id}/postgres`, ...(journal === undefined ? [] : [journal])]
      return [
        step(`Stop \`synod start\` with Ctrl-C, and delete the store of ${node.id}:`, `rm -rf ${folders.map(quoteForShell).join(' ')}`),
        startAgain(),
      ]
    }
    return [
      this.on(
        node.id,
        'delete its store. These commands use the database name from docs/operating.md; change it if yours differs. If anything else uses that database, keep the database, and drop only the two schemas of this node (by default synod_log and synod_events):',
        'systemctl stop synod',
        'sudo -u postgres dropdb synod',
        'sudo -u postgres createdb synod --owner synod',
        ...(journal === undefined ? [] : [`rm -rf ${quoteForShell(journal)}`]),
        'systemctl start synod',
      ),
    ]
  }

  /** The steps that make these nodes keep their stored histories as they are, and take part in consensus again. */
  keepHistory(ids: readonly string[]): readonly Step[] {
    const accept = (id: string): string =>
      `accept the history of ${id} as it is, but only if no newer copy of its store exists. Events that were only in the newer copy will be lost, so first stop your services (docs/reconfiguration.md#clients-after-events-were-lost).`
    if (this.#data !== undefined)
      return [
        this.on(
          '',
          `${accept(listed(ids))} To do so, stop \`synod start\` with Ctrl-C, and start it once with the additional option --keep-history ${ids.join(' ')}.`,
        ),
      ]
    return ids.flatMap((id) => [
      this.on(id, `${accept(id)} Run:`, 'systemctl stop synod', `${serviceRun}synod node --config ${this.#configFile(id)} --keep-history`),
      step('When the node has logged `opened`, stop it with Ctrl-C, and start the service again:', 'systemctl start synod'),
    ])
  }

  #fileOf(id: string, name: string): string {
    return quoteForShell(`${this.#data}/${id}/${name}`)
  }

  #configFile(id: string): string {
    return this.#data === undefined ? '/etc/synod/node.json' : this.#fileOf(id, 'config.json')
  }
}

/**
 * Returns the step that starts the cluster again. The step has no shell command, because the nodes do not know the
 * options and the environment that `synod start` was given.
 */
function startAgain(...before: readonly string[]): Step {
  return step([...before, 'Then start the cluster again, with the same command as before.'].join(' '))
}

export function listed(words: readonly string[]): string {
  return list.format(words)
}

function machineOf(ids: readonly string[]): string {
  return `the machine${ids.length === 1 ? '' : 's'} of ${listed(ids)}`
}

export function journalOf({ checkup }: ObservedNode): string | undefined {
  return checkup?.disks.find(({ of }) => of === 'journal')?.folder
}
