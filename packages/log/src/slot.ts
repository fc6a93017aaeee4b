/** A place in the whole log, counted from 1 without gaps across epochs. 0 is before the first slot. */
export type Slot = number
/**
 * A place in one epoch, counted from 1 without gaps. An entry's slot is its index plus the epoch's `base`, which is the
 * last slot before the epoch.
 */
export type Index = number
/**
 * The number of an epoch, from 1. An epoch has one configuration, and ends with a seal. In the store and in messages
 * between nodes, the number 0 stands for the log as a whole.
 */
export type Epoch = number

/** A range of slots of one epoch. Both ends are inclusive. */
export interface IndexRange {
  readonly from: Index
  readonly to: Index
}
