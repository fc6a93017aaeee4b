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
import type { Dice } from './dice.ts'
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

export function drawPlan(dice: Dice, mode: Mode): SeedPlan {
  const isHarsh = dice.chance(0.12)
  const isQuiet = !isHarsh && dice.chance(0.1)
  const sometimes = (probability: number, low: number, high: number): number => {
    const value = dice.scaled(low, high)
    return dice.chance(isQuiet ? probability / 5 : probability) ? value : 0
  }
  // Faults that were added to the simulator later use a separate random generator. This leaves the other draws
  // unchanged, so the seeds in regression tests keep their meaning.
  const faultDice = dice.named('faults')
  const bounds = drawWindowLimits(dice.named('verdict bounds'))
  const changeRate = drawChangeRate(dice.named('changes'))
  // A few seeds have entries so large that a disk or a link may take seconds to handle one.
  const large = dice.named('large')
  const bytesPerSecond = large.chance(0.02) ? large.scaled(2e6, 2e7) : 0
  const crash = isHarsh ? dice.between(0.3, 1) : sometimes(0.6, 0.005, 0.2)
  return {
    mode,
    nodes: dice.chance(0.04) ? 1 : dice.chance(0.3) ? 5 : 3,
    safetyMs: dice.scaled(4_000, 40_000),
    driftMax: dice.chance(0.5) ? dice.scaled(0.0001, 0.2) : 0,
    network: {
      delayMsMin: dice.scaled(0.05, 5),
      delayMsMean: dice.scaled(0.05, isQuiet ? 2 : 30),
      lossRate: sometimes(0.5, 0.001, 0.3),
      duplicateRate: isHarsh ? dice.between(0.5, 0.6) : sometimes(0.5, 0.001, 0.3),
      stragglerRate: sometimes(isHarsh ? 0.9 : 0.4, 0.0005, 0.1),
      stragglerMsMax: dice.scaled(50, 20_000),
      isInOrder: dice.chance(0.4),
      frameBytesMax: dice.chance(0.2) ? 2_048 : 4 * 1024 * 1024,
      bytesPerSecond,
    },
    disk: {
      syncMsMin: dice.scaled(0.05, 2),
      syncMsMean: dice.chance(0.2) ? dice.scaled(15, 120) : dice.scaled(0.1, 15),
      slowSyncRate: sometimes(0.3, 0.001, 0.1),
      slowSyncMsMax: dice.scaled(50, 3_000),
      readMsMean: dice.chance(0.4) ? dice.scaled(0.05, 10) : 0,
      readBatchBytesMax: dice.chance(0.3) ? 4_096 : 1024 * 1024,
      bytesPerSecond,
    },
    readDisk: {
      flushMsMean: dice.scaled(0.1, 50),
      readMsMean: dice.chance(0.4) ? dice.scaled(0.05, 10) : 0,
      flushLossRate: dice.chance(0.7) ? dice.between(0.1, 0.9) : 0,
      wholeLossRate: dice.between(0, 0.3),
    },
    faults: {
      crash,
      crashInTurn: dice.chance(0.6) ? crash : 0,
      crashAll: sometimes(0.25, 0.01, 0.2),
      stop: sometimes(0.25, 0.005, 0.1),
      pause: sometimes(0.4, 0.01, 0.3),
      stall: sometimes(0.3, 0.01, 0.2),
      failSync: sometimes(0.25, 0.005, 0.1),
      failFlush: sometimes(0.2, 0.005, 0.1),
      wipe: sometimes(0.2, 0.01, 0.05),
      // Set disks back only in seeds with membership changes, because the node needs a membership change to get its
      // vote back.
      setBack: changeRate > 0 ? drawSetBackRate(dice.named('set back')) : 0,
      damage: drawRareRate(dice.named('damage'), 0.15),
      cutLink: sometimes(0.4, 0.02, 1),
      clogLink: sometimes(0.3, 0.02, 1),
      partition: sometimes(0.4, 0.02, 0.5),
      strike: sometimes(0.35, 0.1, 1),
      swizzle: faultDice.chance(0.3) ? faultDice.scaled(0.05, 0.5) : 0,
      lag: faultDice.chance(0.4) ? faultDice.scaled(0.1, 1) : 0,
      move: drawRareRate(dice.named('moves'), 0.1),
    },
    downMsMean: isHarsh ? dice.scaled(20, 500) : dice.scaled(50, 5_000),
    pauseMsMean: dice.scaled(20, 4_000),
    partitionMsMean: dice.scaled(200, 6_000),
    protocolOptions: coreOf(mode).drawOptions(dice),
    logLimits: drawLogLimits(dice),
    machineLimits: { ...drawMachineLimits(dice), ...bounds.machine },
    eventLimits: drawEventLimits(dice),
    workload: { ...drawWorkload(dice, bounds.forgets), largeRate: bytesPerSecond > 0 ? 0.03 : 0 },
    changeRate,
    upgrades: changeRate > 0 && dice.named('upgrades').chance(0.4),
    hasForeignCluster: dice.named('strangers').chance(0.05),
    restoresCopy: changeRate > 0 && dice.named('copy').chance(0.25),
    losesMajority: changeRate > 0 && dice.named('disaster').chance(0.25),
    changesAfter: changeRate === 0 ? 0 : dice.named('operator').whole(0, 3),
    retention: drawRetention(dice.named('retention')),
  }
}

function drawChangeRate(dice: Dice): number {
  return dice.chance(0.4) ? dice.scaled(0.05, 2) : 0
}

function drawSetBackRate(dice: Dice): number {
  return dice.chance(0.3) ? dice.scaled(0.02, 0.3) : 0
}

/**
 * With the given probability, returns a rate from 0.05 to 0.5. Otherwise, returns 0. Most of the rates are just above
 * 0.05.
 */
function drawRareRate(dice: Dice, probability: number): number {
  const unit = dice.unit()
  if (unit >= probability) return 0
  // Do not change the formula `0.05 * 10 ** unit`, because the seeds in regression tests depend on it.
  return dice.chance(0.15) ? dice.scaled(0.05, 0.5) : 0.05 * 10 ** unit
}

function drawRetention(dice: Dice): RetentionRates {
  const outlierMs = dice.scaled(10_000, 1e12) * (dice.chance(0.5) ? 1 : -1)
  return {
    clockMsMax: dice.scaled(10, 10_000),
    outlierMs: dice.chance(0.6) ? outlierMs : 0,
    redrawsOutlier: dice.chance(0.5),
    pieceBytes: Math.round(dice.scaled(300, 20_000)),
    reclaimPassMs: dice.scaled(100, 5_000),
    reclaimHiddenShareMin: dice.scaled(0.05, 0.8),
    jumpMs: dice.chance(0.5) ? dice.scaled(1_000, 1e12) * (dice.chance(0.6) ? 1 : -1) : 0,
    jumpEveryMs: dice.scaled(2_000, 20_000),
  }
}

function drawLogLimits(dice: Dice): Partial<VirtualLogLimits> {
  return {
    saveSlotsMax: dice.chance(0.7) ? dice.whole(4, 100) : 1_024,
    offersMax: dice.whole(1, 8),
    batchCommandsMax: dice.chance(0.3) ? dice.whole(1, 4) : 1_024,
  }
}

function drawMachineLimits(dice: Dice): Partial<EventMachineLimits> {
  const streamCacheMax = dice.chance(0.4) ? dice.whole(1, 8) : 65_536
  return {
    streamCacheMax,
    knownStreamsMax: streamCacheMax,
    tailBytesMax: dice.chance(0.6) ? dice.whole(1, 4_000) : 16 * 1024 * 1024,
    flushEventsMax: dice.chance(0.4) ? dice.whole(1, 32) : 8_192,
    flushDelayMs: dice.whole(0, 200),
    unflushedEventsMax: dice.chance(0.2) ? dice.whole(20, 100) : 200_000,
  }
}

function drawEventLimits(dice: Dice): Partial<EventLimits> {
  return {
    subscriptionPageEventsMax: dice.chance(0.5) ? dice.whole(1, 10) : 512,
    subscriptionPageBytesMax: dice.chance(0.3) ? dice.whole(100, 2_000) : 1024 * 1024,
    pageBytesMax: dice.chance(0.3) ? dice.whole(200, 5_000) : 8 * 1024 * 1024,
    fellBehindEvents: dice.chance(0.5) ? dice.whole(1, 20) : 2_048,
    checkpointIntervalMs: dice.whole(50, 5_000),
    scanEventsMax: dice.chance(0.3) ? dice.whole(10, 200) : 16_384,
  }
}
