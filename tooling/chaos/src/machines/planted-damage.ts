/**
 * Corrupts the events that one node returns, to prove that a chaos run detects the damage. The node loads this module
 * before its own program.
 */
import { plant } from '@synod/simulator/plant'

export const damageVariable = 'SYNOD_CHAOS_DAMAGE'

/** `lost` leaves out one acknowledged event, and `reordered` swaps the revisions of two events. */
export const damageNames = ['lost', 'reordered'] as const
export type Damage = (typeof damageNames)[number]

const wanted = process.env[damageVariable]
if (wanted !== undefined) plant([`chaos-${wanted}`])
