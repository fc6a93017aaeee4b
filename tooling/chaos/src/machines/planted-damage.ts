/**
 * Corrupts the events that one node returns, to prove that a chaos run detects the damage. The node loads this module
 * before its own program.
 */
import { plantPatches } from '@synod/simulator/plant-patches'

export const damageVariable = 'SYNOD_CHAOS_DAMAGE'

const found = 'const shown = backward ? visible.toReversed() : visible'
const theThird = "stream === 'order-0' && revision === 2"
const theFourth = "stream === 'order-0' && revision === 3"

/**
 * For each kind of damage, the code that replaces the source line in `found`. `lost` leaves out one acknowledged event,
 * and `reordered` swaps the revisions of two events.
 */
const damages = {
  lost: `const shown = (backward ? visible.toReversed() : visible).filter(({ stream, revision }) => !(${theThird}))`,
  reordered: `const shown = (backward ? visible.toReversed() : visible).map((event) => {
    const { stream, revision } = event
    return ${theThird} ? { ...event, revision: 3 } : ${theFourth} ? { ...event, revision: 2 } : event
  })`,
} as const

export type Damage = keyof typeof damages
export const damageNames = Object.keys(damages) as readonly Damage[]

const wanted = process.env[damageVariable] as Damage | undefined
if (wanted !== undefined) plantPatches([{ file: 'packages/events/src/read/event-reader.ts', find: found, replace: damages[wanted] }])
