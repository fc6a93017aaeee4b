/** The cluster formed by the machines of a run, with methods to found, inspect and change it. */
import { randomBytes } from 'node:crypto'
import { chmodSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '@synod/local-servers'
import { Disk } from './disk.ts'
import { Machine, ownProgram } from './machine.ts'
import type { Damage } from './planted-damage.ts'
import { Network } from './network.ts'
import { run } from './run-program.ts'

export interface Consensus {
  readonly package: string
  readonly options: Readonly<Record<string, unknown>>
}

/** A part of the answer to `GET /cluster` (docs/http.md). */
interface ClusterAnswer {
  readonly id: string
  readonly role: string
  readonly leader: string | null
  readonly nodes: readonly {
    readonly id: string
    readonly state: string
    readonly why?: string
    readonly appliedSlot: number | null
  }[]
}

export interface ClusterOptions {
  readonly folder: string
  /** Whether each machine has its own network and disk. This needs the namespaces of `private-namespaces.ts`. */
  readonly isIsolated: boolean
  readonly consensus: Consensus
  /** The path of `main.ts` in the build that the nodes run at first. Default: the current build. */
  readonly program?: string | undefined
  /**
   * If set, one node deliberately applies this kind of damage to the events it returns. The run has to detect the
   * damage.
   */
  readonly damage?: Damage | undefined
}

const ids = ['n1', 'n2', 'n3'] as const
const damaged = 'n2'
const answerMilliseconds = 2_000
const recoveryMilliseconds = 120_000

export class NotHealthyError extends Error {
  override readonly name = 'NotHealthyError'
}

/** Waits until `findProblem` returns undefined. @throws NotHealthyError with the problem, if the wait times out */
export async function recovered(findProblem: () => Promise<string | undefined> | string | undefined): Promise<void> {
  for (const deadline = performance.now() + recoveryMilliseconds; ; await sleep(100)) {
    const problem = await findProblem()
    if (problem === undefined) return
    if (performance.now() > deadline) throw new NotHealthyError(`still not healthy after ${recoveryMilliseconds / 1000} s: ${problem}`)
  }
}

export class Cluster {
  readonly machines: readonly Machine[]
  readonly consensus: Consensus
  readonly #network: Network | undefined

  private constructor(machines: readonly Machine[], network: Network | undefined, consensus: Consensus) {
    this.machines = machines
    this.#network = network
    this.consensus = consensus
  }

  /** Founds a cluster of three machines in this folder, and starts it. */
  static async found({ folder, isIsolated, consensus, program = ownProgram, damage }: ClusterOptions): Promise<Cluster> {
    mkdirSync(folder, { recursive: true })
    chmodSync(folder, 0o711) // Postgres runs as another user, who has to be able to enter the folder
    const network = isIsolated ? await Network.create(ids) : undefined
    const draw = (): string => randomBytes(16).toString('hex')
    const cluster = draw()
    const endpoints = await Promise.all(ids.map(async (id) => ({ id, ...(await endpointOf(id, network)) })))
    const peers = Object.fromEntries(
      endpoints.map(({ id, host, port, url }) => [id, { address: `${host}:${port}`, url, incarnation: draw() }]),
    )
    const machines = await Promise.all(
      endpoints.map(async ({ id, host, url, operating }) => {
        const http = { host, port: Number(new URL(url).port) }
        const data = join(folder, id)
        return new Machine({
          id,
          url,
          folder,
          data,
          disk: isIsolated ? await Disk.create(data) : undefined,
          on: network?.on(id) ?? [],
          config: { id, cluster, peers, http, operating: { host, port: operating }, consensus, transport },
          damage: id === damaged ? damage : undefined,
        })
      }),
    )
    const founded = new Cluster(machines, network, consensus)
    for (const machine of machines) {
      machine.program = program
      await machine.prepare()
      await run(process.execPath, program, 'init', '--config', machine.configFile)
    }
    for (const machine of machines) machine.keep()
    return founded
  }

  get urls(): readonly string[] {
    return this.machines.map(({ url }) => url)
  }

  /** @throws Error if the machines share the network of the host */
  get network(): Network {
    if (this.#network === undefined) throw new Error('the machines have no network of their own')
    return this.#network
  }

  /** Returns one node's view of the cluster, or undefined if the node does not answer. */
  async describe(url: string): Promise<ClusterAnswer | undefined> {
    const answer = await fetch(`${url}/cluster`, { signal: AbortSignal.timeout(answerMilliseconds) }).catch(() => undefined)
    return answer?.ok === true ? ((await answer.json()) as ClusterAnswer) : undefined
  }

  /** Returns the machine of the leader, or any machine if the protocol has no leader. */
  async leader(): Promise<Machine> {
    let leads: Machine | undefined
    await recovered(async () => {
      for (const url of this.urls) {
        const described = await this.describe(url)
        leads = this.machines.find(({ id }) => id === (described?.role === 'replica' ? described.id : described?.leader))
        if (leads !== undefined) return undefined
      }
      return 'there is no leader'
    })
    return leads!
  }

  async followers(): Promise<readonly Machine[]> {
    const leader = await this.leader()
    return this.machines.filter((machine) => machine !== leader)
  }

  /**
   * Returns why the cluster is not healthy. Returns undefined if every Postgres is running, every node serves, and no
   * node is far behind.
   */
  async #findProblem(): Promise<string | undefined> {
    const down = this.machines.find((machine) => !machine.isPostgresRunning)
    if (down !== undefined) return `the Postgres of ${down.id} is down`
    const seen = await Promise.all(this.urls.map((url) => this.describe(url)))
    for (const [at, described] of seen.entries()) {
      if (described === undefined) return `${ids[at]} does not answer`
      const last = Math.max(...described.nodes.map(({ appliedSlot }) => appliedSlot ?? 0))
      for (const { id, state, why, appliedSlot } of described.nodes)
        if (state !== 'serving' || (appliedSlot ?? 0) < last - slotsBehindMax)
          return `${id} is ${state} at slot ${appliedSlot} of ${last}${why === undefined ? '' : `: ${why}`}`
    }
    return undefined
  }

  /** Resolves when the cluster is healthy. @throws NotHealthyError with the problem, if the wait times out */
  healthy(): Promise<void> {
    return recovered(() => this.#findProblem())
  }

  /** Runs a command of `synod` that talks to the nodes, as an operator would. */
  synod(...given: readonly string[]): Promise<string> {
    return run(process.execPath, ownProgram, ...given, '--nodes', this.urls.join(','))
  }

  /** Runs `synod verify`. @throws Error if the folder has no backup, or a damaged one */
  verify(folder: string): Promise<string> {
    return run(process.execPath, ownProgram, 'verify', folder)
  }

  async stop(): Promise<void> {
    await this.#network?.heal()
    await Promise.all(this.machines.map((machine) => machine.stop()))
    if (this.#network !== undefined) for (const { disk } of this.machines) await disk.unmount()
  }
}

const transport = { package: '@synod/transport-tcp', options: {} }
const slotsBehindMax = 1_000

interface Endpoint {
  readonly host: string
  /** The port of the transport. */
  readonly port: number
  readonly url: string
  /** The port for operators. */
  readonly operating: number
}

/**
 * Returns the address and ports of a machine. Machines that share the host's network all have the same address, so they
 * get different ports.
 */
async function endpointOf(id: string, network: Network | undefined): Promise<Endpoint> {
  if (network !== undefined) {
    const host = network.hostOf(id)
    return { host, port: 7001, url: `http://${host}:2113`, operating: 2213 }
  }
  const host = '127.0.0.1'
  return { host, port: await freePort(), url: `http://${host}:${await freePort()}`, operating: await freePort() }
}
