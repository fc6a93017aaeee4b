/** Opens a node's log and event store on top of a store and a transport, and starts their background tasks. */
import { randomBytes } from 'node:crypto'
import {
  createEventMachine,
  openEventStore,
  startReclaiming,
  startTicking,
  type EventLimits,
  type EventStore,
  type OpenedEventStore,
  type KeyStore,
  type ReadSide,
  type Verdict,
} from '@synod/events'
import { knownFormats, openVirtualLog, type Configuration, type Formats, type OrderedLog, type VirtualLogOptions } from '@synod/log'
import type { NodeId } from '@synod/codec'
import { systemScheduler } from '@synod/scheduler'

export interface OpenNode {
  readonly log: Pick<
    OrderedLog<unknown>,
    'identity' | 'status' | 'configuration' | 'reconfigure' | 'read' | 'entries' | 'answerSnapshot' | 'onStatus' | 'stepDown'
  >
  /** Absent if the store was wiped, belongs to another node, or lacks its journal: there is nothing to read from. */
  readonly events?: EventStore
  readonly bottleneck: OpenedEventStore['bottleneck']
  counters(): NodeCounters
  /** For each peer that is reachable but not connected, gives the reason. */
  refusals(): ReadonlyMap<NodeId, string>
  /** Reads a little from the store and from the read side, and rejects on failure. Concurrent calls share the reads. */
  probeStore(): Promise<object>
  close(): Promise<void>
  /** The newest formats that this build supports. */
  readonly formats: Formats
}

type Counters = Readonly<Record<string, number>>

/** The counters of the node's packages. Each package chooses the names of its own counters. */
export interface NodeCounters {
  readonly log: Counters
  readonly store: Counters
  readonly transport: Counters
  /** The counters for each peer that is a member or is connected. Empty if the transport does not report them. */
  readonly peers: ReadonlyMap<NodeId, Counters>
  /** The counters of the event store's state machine and its read side. */
  readonly machine: Counters
  /** The counters of the event store, including its ticks and reclaiming. Empty if the node has no event store. */
  readonly events: Counters
}

export interface OpenNodeOptions extends Omit<VirtualLogOptions<Verdict>, 'machine' | 'scheduler' | 'nonce'> {
  readonly readSide: ReadSide
  /** Stores the encryption keys for personal data. Absent if this node has nowhere to store them. */
  readonly keys?: KeyStore | undefined
  /** The limits of the event store that differ from its defaults. */
  readonly eventLimits?: Partial<EventLimits>
}

/**
 * Opens a node. Rejects with a StoreError, LogError, TransportError or ReadSideError. If it rejects, the caller has to
 * close the store and the transport.
 */
export async function openNode({ readSide, keys, eventLimits = {}, ...options }: OpenNodeOptions): Promise<OpenNode> {
  const { self, store, transport, warn, onFailure } = options
  const nonce = randomBytes(6).readUIntBE(0, 6)
  const machine = createEventMachine({ readSide, keys, onFailure })
  const log = await openVirtualLog({ ...options, machine, scheduler: systemScheduler, nonce })
  const events = log.configuration() === undefined ? undefined : openEventStore({ log, machine, limits: eventLimits, node: self })
  const reclaiming = events && startReclaiming({ log, machine, ...(warn !== undefined && { warn }) })
  const ticking =
    events && startTicking({ log, machine, self, nonce, voters: () => log.configuration()?.voters.map(({ node }) => node) ?? [] })
  const readBoth = (): Promise<object> => store.meta(0).then(() => readSide.cellsNamed(['probe']))
  let probe: Promise<object> | undefined
  return {
    log,
    formats: knownFormats(machine),
    ...(events !== undefined && { events }),
    bottleneck: () => events?.bottleneck(),
    counters: () => ({
      log: log.counters(),
      store: store.counters(),
      transport: transport.counters(),
      peers: withoutRemovedPeers(transport.peerCounters?.() ?? new Map(), log.configuration()),
      machine: machine.counters(),
      events: { ...events?.counters(), ...ticking?.counters(), ...reclaiming?.counters() },
    }),
    refusals: () => transport.refusals?.() ?? new Map(),
    probeStore: () => (probe ??= readBoth().finally(() => (probe = undefined))),
    async close() {
      ticking?.stop()
      await reclaiming?.stop()
      await events?.close()
      await log.close()
    },
  }
}

/**
 * Leaves out the peers that are neither members nor connected. The transport keeps dialling a node that was removed
 * from the cluster, but nobody should be alerted because that node is down.
 */
function withoutRemovedPeers(peers: NodeCounters['peers'], configuration: Configuration | undefined): NodeCounters['peers'] {
  if (configuration === undefined) return peers
  return new Map([...peers].filter(([peer, { linked }]) => linked === 1 || configuration.voters.some(({ node }) => node === peer)))
}
