import { existsSync } from 'node:fs'
import { atMost, systemScheduler } from '@synod/scheduler'
import type { NodeConfig } from '../config/node-config.ts'
import type { ComposedNode } from './compose-node.ts'
import type { Checkup } from './http/json/checkup-json.ts'

/** How long the store may take to answer. The doctor waits twice as long for the whole checkup. */
const probeMilliseconds = 2_000

/**
 * Collects what `synod doctor` wants to know about a node, in addition to its state and its progress. `node` is
 * undefined until the node's components have been opened.
 */
export async function checkUp(config: NodeConfig, node: ComposedNode | undefined, backup: Checkup['backup']): Promise<Checkup> {
  const { store = {}, machine = {}, peers = new Map<string, Readonly<Record<string, number>>>() } = node?.counters() ?? {}
  const storeProblem = node?.events && (await findStoreProblem(node, store['journal_gone'] === 1))
  const voters = node?.log.configuration()?.voters ?? []
  const refusals = node?.refusals() ?? new Map<string, string>()
  const addressesOf = (id: string): string[] => {
    const known = [config.peers[id]?.address, voters.find((voter) => voter.node === id)?.address]
    return [...new Set(known.filter((address) => address !== undefined))]
  }
  const links = [...peers].map(([peer, { linked }]) => ({
    peer,
    addresses: addressesOf(peer),
    isUp: linked === 1,
    why: refusals.get(peer),
  }))
  const { damage, split } = node?.log.status() ?? {}
  return {
    id: config.id,
    time: Date.now(),
    // `synod start` sets this variable. Checking for an IPC channel would not be enough, because other process managers
    // open one too.
    isSupervised: process.env.SYNOD_SUPERVISED === 'true',
    formats: node?.formats,
    damage,
    split,
    storeProblem,
    ...(machine['missingKeys'] === 1 && { isMissingKeys: true }),
    address: config.peers[config.id]?.address ?? '',
    links: links.filter(({ peer }) => voters.some((voter) => voter.node === peer)),
    disks: [
      ...diskOf('journal', store['journal_disk_bytes'], store['journal_disk_free_bytes'], node?.journalFolder),
      ...diskOf('store', store['disk_bytes'], store['disk_free_bytes']),
    ],
    certificateExpiresAt: node?.certificateExpiresAt?.().getTime(),
    backup,
  }
}

/** Checks whether the database is down or the journal is gone. An idle node would not notice either by itself. */
async function findStoreProblem(node: ComposedNode, isJournalGone: boolean): Promise<string | undefined> {
  const { journalFolder } = node
  if (journalFolder !== undefined && !existsSync(journalFolder)) return `its journal folder ${journalFolder} is gone`
  if (isJournalGone) return `its journal folder ${journalFolder} was emptied or replaced by a copy, or cannot be accessed`
  return atMost(systemScheduler, probeMilliseconds, node.probeStore()).then(
    (answer) => (answer === undefined ? `it has not answered within ${probeMilliseconds / 1000} s` : undefined),
    // Prefer the cause, because the store's own message advises a restart, which an idle node does not need.
    (error: Error) => (error.cause instanceof Error && error.cause.message) || error.message,
  )
}

function diskOf(of: string, bytes: number | undefined, freeBytes: number | undefined, folder?: string): Checkup['disks'] {
  return bytes === undefined || freeBytes === undefined ? [] : [{ of, bytes, freeBytes, folder }]
}
