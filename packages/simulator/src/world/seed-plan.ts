/**
 * The plan of a run, which is drawn at random from the seed: the size of the cluster, the kinds and rates of faults,
 * the limits of the product, and the workload. Rates differ by orders of magnitude between seeds, because whole classes
 * of bugs never appear at fixed moderate rates. Some seeds have few faults, while others crash nodes all the time and
 * duplicate about half of the frames.
 */
import type { EventLimits, EventMachineLimits } from '@synod/events'
import type { VirtualLogLimits } from '@synod/log'
import { coreOf, type Mode } from '../cores/index.ts'
import type { CoreOptions } from '../cores/core.ts'
import type { WorkloadPlan } from '../workload/workload-plan.ts'
import { drawWorkload } from '../workload/workload-plan.ts'
import type { Random } from './random.ts'
import type { DiskRates } from './disk.ts'
import type { NetworkRates } from './network.ts'
import type { ReadDiskRates } from './read-disk.ts'
import { drawWindowLimits, type WindowLimits } from './window-limits.ts'

/** How often each fault happens, per second. The rates are per node, unless a comment says “per cluster”. */
export interface FaultRates {
  readonly crash: number
  /** Crashes a node in the middle of an event loop turn, between two calls to its ports (the disk and the network). */
  readonly crashInTurn: number
  /** Per cluster: crashes all nodes together. */
  readonly crashAll: number
  readonly stop: number
  readonly pause: number
  readonly stall: number
  readonly failSync: number
  readonly failFlush: number
  readonly wipe: number
  /** Replaces the disk with an older copy. */
  readonly setBack: number
  /** Makes decided slots unreadable. */
  readonly damage: number
  /** `cutLink`, `clogLink` and `partition` are per cluster. */
  readonly cutLink: number
  readonly clogLink: number
  readonly partition: number
  /**
   * Per cluster: a partition, then a crash, then another partition. This sequence tries to destroy data that was not
   * durable.
   */
  readonly strike: number
  /** Per cluster: clogs the links of a node one after another, and repairs them in a different order. */
  readonly swizzle: number
  /** Per cluster: delays everything that is sent to a node, and sometimes what it sends. */
  readonly lag: number
  /** Per cluster: restarts one node, or all nodes, with new addresses. */
  readonly move: number
}

export interface SeedPlan {
  readonly mode: Mode
  readonly nodes: number
  readonly safetyMs: number
  /** The maximum drift of a clock: how far its speed may differ from 1, the speed of true time. */
  readonly driftMax: number
  readonly network: NetworkRates
  readonly disk: DiskRates
  readonly readDisk: ReadDiskRates
  readonly faults: FaultRates
  /** True if each new leader is cut off from the other nodes, usually right after its election. */
  readonly isolatesLeaders: boolean
  readonly downMsMean: number
  readonly pauseMsMean: number
  readonly partitionMsMean: number
  readonly protocolOptions: CoreOptions
  readonly logLimits: Partial<VirtualLogLimits>
  readonly machineLimits: Partial<EventMachineLimits> & WindowLimits['machine']
  readonly eventLimits: Partial<EventLimits>
  readonly workload: WorkloadPlan
  /** How many changes to the protocol or the members are requested per second. */
  readonly changeRate: number
  /** The number of nodes that are asked for a change at the same moment. Their seals then compete. */
  readonly changesAtOnce: number
  /** True if each change is accompanied by a request to add a node at a wrong address. */
  readonly mistypesAddresses: boolean
  /** The number of configuration changes that must succeed once a quorum has been healed and serves requests again. */
  readonly changesAfter: number
  /** True if a node's whole disk, including the journal, is replaced by an older copy at the end. */
  readonly restoresCopy: boolean
  /** True if at least half of the voters are lost at the end, and an operator ends the epoch by force. */
  readonly losesMajority: boolean
  /** True if a node has a chance of being upgraded to the next version each time it starts. */
  readonly upgrades: boolean
  /** True if another cluster with the same id is on the same network. */
  readonly hasForeignCluster: boolean
  /** The settings for wall clocks and for reclaiming space. Used if this seed has clients that change retention. */
  readonly retention: RetentionRates
}

interface RetentionRates {
  /**
   * Each node's wall clock has a fixed offset of up to this much, in either direction. Drift, `outlierMs` and jumps add
   * further errors. A node reads its wall clock when it sends a tick.
   */
  readonly clockMsMax: number
  /** The additional error of the first node's wall clock. 0 if it has none. */
  readonly outlierMs: number
  /** True if the `outlierMs` error is drawn again each time the clock is read. */
  readonly redrawsOutlier: boolean
  /**
   * The size of the first jump of the wall clocks, or 0 if they never jump. Later jumps are multiples of this size
   * (`wall-clock.ts`).
   */
  readonly jumpMs: number
  readonly jumpEveryMs: number
  /** The size of the pieces in which a disk is reclaimed. */
  readonly pieceBytes: number
  readonly reclaimPassMs: number
  readonly reclaimHiddenShareMin: number
}

export function drawPlan(random: Random, mode: Mode): SeedPlan {
  const isHarsh = random.chance(0.12)
  const isQuiet = !isHarsh && random.chance(0.1)
  const sometimes = (probability: number, low: number, high: number): number => {
    const value = random.logUniform(low, high)
    return random.chance(isQuiet ? probability / 5 : probability) ? value : 0
  }
  // Faults that were added to the simulator later use a separate random generator. This leaves the other draws
  // unchanged, so the seeds in regression tests keep their meaning.
  const faultRandom = random.named('faults')
  const bounds = drawWindowLimits(random.named('verdict bounds'))
  const changeRate = drawChangeRate(random.named('changes'))
  // A few seeds have entries so large that a disk or a link may take seconds to handle one.
  const large = random.named('large')
  const bytesPerSecond = large.chance(0.02) ? large.logUniform(2e6, 2e7) : 0
  const crash = isHarsh ? random.between(0.3, 1) : sometimes(0.6, 0.005, 0.2)
  return {
    mode,
    nodes: random.chance(0.04) ? 1 : random.chance(0.3) ? 5 : 3,
    safetyMs: random.logUniform(4_000, 40_000),
    driftMax: random.chance(0.5) ? random.logUniform(0.0001, 0.2) : 0,
    network: {
      delayMsMin: random.logUniform(0.05, 5),
      delayMsMean: random.logUniform(0.05, isQuiet ? 2 : 30),
      lossRate: sometimes(0.5, 0.001, 0.3),
      duplicateRate: isHarsh ? random.between(0.5, 0.6) : sometimes(0.5, 0.001, 0.3),
      stragglerRate: sometimes(isHarsh ? 0.9 : 0.4, 0.0005, 0.1),
      stragglerMsMax: random.logUniform(50, 20_000),
      isInOrder: random.chance(0.4),
      frameBytesMax: random.chance(0.2) ? 2_048 : 4 * 1024 * 1024,
      bytesPerSecond,
    },
    disk: {
      syncMsMin: random.logUniform(0.05, 2),
      syncMsMean: random.chance(0.2) ? random.logUniform(15, 120) : random.logUniform(0.1, 15),
      slowSyncRate: sometimes(0.3, 0.001, 0.1),
      slowSyncMsMax: random.logUniform(50, 3_000),
      readMsMean: random.chance(0.4) ? random.logUniform(0.05, 10) : 0,
      readBatchBytesMax: random.chance(0.3) ? 4_096 : 1024 * 1024,
      bytesPerSecond,
    },
    readDisk: {
      flushMsMean: random.logUniform(0.1, 50),
      readMsMean: random.chance(0.4) ? random.logUniform(0.05, 10) : 0,
      flushLossRate: random.chance(0.7) ? random.between(0.1, 0.9) : 0,
      wholeLossRate: random.between(0, 0.3),
    },
    faults: {
      crash,
      crashInTurn: random.chance(0.6) ? crash : 0,
      crashAll: sometimes(0.25, 0.01, 0.2),
      stop: sometimes(0.25, 0.005, 0.1),
      pause: sometimes(0.4, 0.01, 0.3),
      stall: sometimes(0.3, 0.01, 0.2),
      failSync: sometimes(0.25, 0.005, 0.1),
      failFlush: sometimes(0.2, 0.005, 0.1),
      wipe: sometimes(0.2, 0.01, 0.05),
      // Set disks back only in seeds with membership changes, because the node needs a membership change to get its
      // vote back.
      setBack: changeRate > 0 ? drawSetBackRate(random.named('set back')) : 0,
      damage: drawRareRate(random.named('damage'), 0.15),
      cutLink: sometimes(0.4, 0.02, 1),
      clogLink: sometimes(0.3, 0.02, 1),
      partition: sometimes(0.4, 0.02, 0.5),
      strike: sometimes(0.35, 0.1, 1),
      swizzle: faultRandom.chance(0.3) ? faultRandom.logUniform(0.05, 0.5) : 0,
      lag: faultRandom.chance(0.4) ? faultRandom.logUniform(0.1, 1) : 0,
      move: drawRareRate(random.named('moves'), 0.1),
    },
    isolatesLeaders: random.named('isolated leaders').chance(0.15),
    downMsMean: isHarsh ? random.logUniform(20, 500) : random.logUniform(50, 5_000),
    pauseMsMean: random.logUniform(20, 4_000),
    partitionMsMean: random.logUniform(200, 6_000),
    protocolOptions: coreOf(mode).drawOptions(random),
    logLimits: drawLogLimits(random),
    machineLimits: { ...drawMachineLimits(random), ...bounds.machine },
    eventLimits: drawEventLimits(random),
    workload: { ...drawWorkload(random, bounds.forgets), largeRate: bytesPerSecond > 0 ? 0.03 : 0 },
    changeRate,
    changesAtOnce: random.named('competing changes').chance(0.3) ? 3 : 1,
    mistypesAddresses: changeRate > 0 && random.named('typos').chance(0.25),
    upgrades: changeRate > 0 && random.named('upgrades').chance(0.4),
    hasForeignCluster: random.named('strangers').chance(0.05),
    restoresCopy: changeRate > 0 && random.named('copy').chance(0.25),
    losesMajority: changeRate > 0 && random.named('disaster').chance(0.25),
    changesAfter: changeRate === 0 ? 0 : random.named('operator').integer(0, 3),
    retention: drawRetention(random.named('retention')),
  }
}

function drawChangeRate(random: Random): number {
  return random.chance(0.4) ? random.logUniform(0.05, 2) : 0
}

function drawSetBackRate(random: Random): number {
  return random.chance(0.3) ? random.logUniform(0.02, 0.3) : 0
}

/**
 * With the given probability, returns a rate from 0.05 to 0.5. Otherwise, returns 0. Most of the rates are just above
 * 0.05.
 */
function drawRareRate(random: Random, probability: number): number {
  const unit = random.unit()
  if (unit >= probability) return 0
  // Do not change the formula `0.05 * 10 ** unit`, because the seeds in regression tests depend on it.
  return random.chance(0.15) ? random.logUniform(0.05, 0.5) : 0.05 * 10 ** unit
}

function drawRetention(random: Random): RetentionRates {
  const outlierMs = random.logUniform(10_000, 1e12) * (random.chance(0.5) ? 1 : -1)
  return {
    clockMsMax: random.logUniform(10, 10_000),
    outlierMs: random.chance(0.6) ? outlierMs : 0,
    redrawsOutlier: random.chance(0.5),
    pieceBytes: Math.round(random.logUniform(300, 20_000)),
    reclaimPassMs: random.logUniform(100, 5_000),
    reclaimHiddenShareMin: random.logUniform(0.05, 0.8),
    jumpMs: random.chance(0.5) ? random.logUniform(1_000, 1e12) * (random.chance(0.6) ? 1 : -1) : 0,
    jumpEveryMs: random.logUniform(2_000, 20_000),
  }
}

function drawLogLimits(random: Random): Partial<VirtualLogLimits> {
  return {
    saveSlotsMax: random.chance(0.7) ? random.integer(4, 100) : 1_024,
    offersMax: random.integer(1, 8),
    batchCommandsMax: random.chance(0.3) ? random.integer(1, 4) : 1_024,
  }
}

function drawMachineLimits(random: Random): Partial<EventMachineLimits> {
  const streamCacheMax = random.chance(0.4) ? random.integer(1, 8) : 65_536
  return {
    streamCacheMax,
    knownStreamsMax: streamCacheMax,
    knownTermsMax: streamCacheMax,
    tailBytesMax: random.chance(0.6) ? random.integer(1, 4_000) : 16 * 1024 * 1024,
    flushEventsMax: random.chance(0.4) ? random.integer(1, 32) : 8_192,
    flushDelayMs: random.integer(0, 200),
    unflushedEventsMax: random.chance(0.2) ? random.integer(20, 100) : 200_000,
  }
}

function drawEventLimits(random: Random): Partial<EventLimits> {
  return {
    subscriptionPageEventsMax: random.chance(0.5) ? random.integer(1, 10) : 512,
    subscriptionPageBytesMax: random.chance(0.3) ? random.integer(100, 2_000) : 1024 * 1024,
    pageBytesMax: random.chance(0.3) ? random.integer(200, 5_000) : 8 * 1024 * 1024,
    fellBehindEvents: random.chance(0.5) ? random.integer(1, 20) : 2_048,
    checkpointIntervalMs: random.integer(50, 5_000),
    scanEventsMax: random.chance(0.3) ? random.integer(10, 200) : 16_384,
  }
}
