/**
 * The network between the machines of a run. Each machine has its own network namespace with a link to a bridge, so
 * packets can be lost in one direction, as on a real network. The clients connect through the bridge. The namespaces
 * disappear when the process that created them ends (`private-namespaces.ts`).
 */
import { spawnSync } from 'node:child_process'
import { run } from './run-program.ts'

const bridge = 'synod0'
const clientsAddress = '10.77.0.1'
/** No network card has this MAC address, so packets to it are lost. */
const nowhere = '02:00:00:00:00:99'

export class Network {
  readonly #ids: readonly string[]

  private constructor(ids: readonly string[]) {
    this.#ids = ids
  }

  static async create(ids: readonly string[]): Promise<Network> {
    const network = new Network(ids)
    await run('ip', 'link', 'set', 'lo', 'up')
    await run('ip', 'link', 'add', bridge, 'type', 'bridge')
    await run('ip', 'address', 'add', `${clientsAddress}/24`, 'dev', bridge)
    await run('ip', 'link', 'set', bridge, 'up')
    for (const id of ids) {
      await run('ip', 'netns', 'add', id)
      await run('ip', 'link', 'add', `synod-${id}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', id)
      await run('ip', 'link', 'set', `synod-${id}`, 'master', bridge, 'up')
      await run('ip', '-n', id, 'address', 'add', `${network.hostOf(id)}/24`, 'dev', 'eth0')
      await run('ip', '-n', id, 'link', 'set', 'eth0', 'up')
      await run('ip', '-n', id, 'link', 'set', 'lo', 'up')
    }
    return network
  }

  hostOf(id: string): string {
    return `10.77.0.${11 + this.#ids.indexOf(id)}`
  }

  /** The command-line prefix that runs a program on a machine. */
  on(id: string): readonly string[] {
    return ['nsenter', `--net=/run/netns/${id}`]
  }

  /** Drops all packets from one machine to another. The other direction still works. */
  async cut(from: string, to: string): Promise<void> {
    await run('ip', '-n', from, 'neighbour', 'replace', this.hostOf(to), 'lladdr', nowhere, 'dev', 'eth0', 'nud', 'permanent')
  }

  /** Limits the rate at which a machine can send. Packets wait in a queue, and are lost when it is full. */
  async slow(id: string, kilobitsPerSecond: number): Promise<void> {
    const limit = ['rate', `${kilobitsPerSecond}kbit`, 'burst', '5kb', 'latency', '300ms']
    await run('ip', 'netns', 'exec', id, 'tc', 'qdisc', 'replace', 'dev', 'eth0', 'root', 'tbf', ...limit)
  }

  /** Reverts all changes to the links. Failures are ignored, because there may be nothing to revert. */
  async heal(): Promise<void> {
    for (const id of this.#ids) {
      await run('ip', 'netns', 'exec', id, 'tc', 'qdisc', 'delete', 'dev', 'eth0', 'root').catch(() => undefined)
      for (const other of this.#ids)
        if (other !== id) await run('ip', '-n', id, 'neighbour', 'delete', this.hostOf(other), 'dev', 'eth0').catch(() => undefined)
    }
  }
}

/**
 * Returns undefined if machines can have their own network and disk on this host. If they cannot, returns the reason
 * and what to do.
 */
export function whyNoNamespaces(): string | undefined {
  if (process.platform !== 'linux') return 'the others need Linux'
  if (process.getuid?.() !== 0) return 'the others need root (sudo), because they give every node its own network and disk'
  const missing = ['ip', 'tc', 'unshare', 'nsenter', 'mount', 'losetup', 'mkfs.ext4', 'perl'].filter((program) => !isInstalled(program))
  return missing.length === 0
    ? undefined
    : `these programs are missing: ${missing.join(', ')} (Debian: iproute2, util-linux, e2fsprogs, perl)`
}

function isInstalled(program: string): boolean {
  return spawnSync('sh', ['-c', `command -v ${program}`]).status === 0
}
