/** An SQL database that is the same on every node. */
import { join } from 'node:path'
import { hostProtocol } from '@synod/consensus'
import { protocol as paxos } from '@synod/consensus-paxos'
import { openVirtualLog, type OrderedLog } from '@synod/log'
import { journaledLogStore } from '@synod/log-journal'
import { sqliteLogStore } from '@synod/log-sqlite'
import { transport } from '@synod/transport-tcp'
import { encodeCommand, type Value } from './command.ts'
import { SqliteMachine, type Answer, type Row } from './sqlite-machine.ts'

export interface DatabaseOptions {
  readonly self: string
  /** The id of the cluster. */
  readonly cluster: string
  /** The address of each node: `host:port`. */
  readonly addresses: ReadonlyMap<string, string>
  /** The folder for this node's files. */
  readonly folder: string
  /** Called at most once, when the node has stopped. The application should then exit and be restarted. */
  readonly onFailure: (error: Error) => void
}

export async function openDatabase({ self, cluster, addresses, folder, onFailure }: DatabaseOptions): Promise<ReplicatedDatabase> {
  const machine = new SqliteMachine(join(folder, 'data.db'))
  const log = await openVirtualLog({
    self,
    cluster,
    addresses,
    transport: await transport.open({ self, addresses }),
    store: journaledLogStore(sqliteLogStore({ file: join(folder, 'log.db') }), { folder: join(folder, 'journal') }),
    machine,
    loadLoglet: async (_, options) => hostProtocol(paxos(JSON.parse(options))),
    keptSlotsMin: 100_000,
    onFailure,
  })
  return new ReplicatedDatabase(log, machine)
}

export class ReplicatedDatabase {
  readonly log: OrderedLog<Answer>
  readonly #machine: SqliteMachine

  constructor(log: OrderedLog<Answer>, machine: SqliteMachine) {
    this.log = log
    this.#machine = machine
  }

  /**
   * Executes a statement on every node. Once a majority of the nodes have the statement on disk, resolves with the rows
   * of its RETURNING clause. Rejects with a StatementError if the statement itself causes an error.
   */
  async execute(sql: string, ...parameters: Value[]): Promise<readonly Row[]> {
    const outcome = await this.log.propose(encodeCommand(sql, parameters), { signal: AbortSignal.timeout(10_000) })
    if (outcome.kind !== 'answered')
      throw new Error(`the statement ${outcome.kind === 'never' ? 'was not' : 'may have been'} executed (${outcome.why})`)
    if ('error' in outcome.output) throw new StatementError(outcome.output.error)
    return outcome.output.rows
  }

  /** Runs a query. The rows reflect every statement that was acknowledged by any node before this call. */
  async query(sql: string, ...parameters: Value[]): Promise<readonly Row[]> {
    await this.log.read({ signal: AbortSignal.timeout(10_000) })
    return this.queryLocal(sql, ...parameters)
  }

  /** Runs a query on this node's copy, without asking other nodes. The result may miss the latest statements. */
  queryLocal(sql: string, ...parameters: Value[]): readonly Row[] {
    return this.#machine.query(sql, parameters)
  }
}

export class StatementError extends Error {}
