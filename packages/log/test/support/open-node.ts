import { openVirtualLog, type Genesis, type LogStore, type OrderedLog, type VirtualLogLimits } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { systemScheduler } from '@synod/scheduler'
import { memoryNetwork } from '@synod/transport/memory'
import { ListMachine, type ListDisk } from './list-machine.ts'
import type { Sequencer } from './sequencer.ts'

export interface NodeDisks {
  readonly log: MemoryDisk
  readonly list: ListDisk
}

export interface TestNode {
  readonly log: OrderedLog<number>
  readonly machine: ListMachine
  readonly store: LogStore
  readonly failures: Error[]
}

export const genesis: Genesis = {
  node: 'n1',
  incarnation: 'ab'.repeat(16),
  configuration: {
    cluster: 'cd'.repeat(16),
    epoch: 1,
    protocol: 'sequencer',
    protocolOptions: '{}',
    voters: [{ node: 'n1', incarnation: 'ab'.repeat(16) }],
  },
}

export function emptyDisks(): NodeDisks {
  return { log: new MemoryDisk(), list: { slot: 0, list: [] } }
}

/** Opens a node on these disks, in a network of its own. Its store gets a genesis record, unless `founded` is false. */
export async function openNode(
  epochs: Pick<Sequencer, 'factory'>,
  disks: NodeDisks,
  {
    limits = {},
    founded = true,
    cluster,
    keepsHistory = false,
  }: {
    readonly limits?: Partial<VirtualLogLimits>
    readonly founded?: boolean
    readonly cluster?: string
    readonly keepsHistory?: boolean
  } = {},
): Promise<TestNode> {
  const store = memoryLogStore(disks.log)
  if (founded) await store.writeGenesis(genesis)
  const machine = new ListMachine(disks.list)
  const failures: Error[] = []
  const log = await openVirtualLog<number>({
    self: 'n1',
    store,
    transport: memoryNetwork().transport('n1', ['n1']),
    loadLoglet: async () => epochs.factory(),
    machine,
    scheduler: systemScheduler,
    nonce: Math.floor(Math.random() * 2 ** 48),
    limits,
    keepsHistory,
    onFailure: (error) => failures.push(error),
    ...(cluster === undefined ? {} : { cluster }),
  })
  return { log, machine, store, failures }
}
