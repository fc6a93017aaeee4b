/**
 * The small values that the log keeps about itself in its store. They are stored like the values of an epoch, under
 * epoch 0.
 */
import type { Bytes } from '@synod/codec'
import { EpochChain } from '../epochs/epoch-chain.ts'
import type { LogStore, Recovered } from '../log-store.ts'
import type { Genesis } from '../members/configuration.ts'

/** The chain of epochs (epoch-chain.ts). */
export const chainKey = 'chain'
/** The saved state of the log (log-state.ts). */
export const stateKey = 'log'
/** This key has a value while a snapshot is being installed. */
export const installingKey = 'installing'
/** The value of `installingKey` from the moment when a snapshot is needed until its installation begins. */
export const snapshotNeeded: Bytes = Uint8Array.of(0)
/** This key records what the node needed when it last asked for a snapshot (snapshot-need.ts). */
export const snapshotNeedKey = 'snapshot_need'
/** After a restore, this key has the value that `installingKey` had during that restore (restore-backup.ts). */
export const installedKey = 'installed'
/** During an installation, this key has a chain of epochs that covers the slots in the store (stored-slots.ts). */
export const installingChainKey = 'installing_chain'

/** Returns the value that a key had when the store was opened, or undefined if it had none or an empty one. */
export function logValue({ epochs }: Recovered, key: string): Bytes | undefined {
  const value = epochs.find(({ epoch }) => epoch === 0)?.meta.get(key)
  return value === undefined || value.length === 0 ? undefined : value
}

/** Returns the chain of epochs that a key had when the store was opened. Throws a MalformedError if it is invalid. */
export function savedChain(recovered: Recovered, key = chainKey): EpochChain | undefined {
  const saved = logValue(recovered, key)
  return saved && EpochChain.decode(saved)
}

/** Returns the store's chain of epochs. A store that has not saved a chain is still in its first epoch. */
export function ownChain(recovered: Recovered, genesis: Genesis): EpochChain {
  return savedChain(recovered) ?? EpochChain.begin(genesis.configuration)
}

/** Saves a value, and resolves when it is durable. A store cannot delete values, so an empty value means "not set". */
export function writeLogValue(store: Pick<LogStore, 'write'>, key: string, value: Bytes): Promise<void> {
  return store.write([{ op: 'meta', epoch: 0, key, value }])
}
