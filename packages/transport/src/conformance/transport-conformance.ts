/**
 * The conformance suite for all transports. Frames may be lost, duplicated and reordered, so the tests assume no order,
 * and send a frame again until it arrives. But on a healthy link, nearly all frames arrive, and none are altered or
 * invented.
 *
 * Call it in one of your transport's test files: `transportConformance({ name: 'tcp', create, … })`.
 */
import { describe } from 'vitest'
import { absenceCases } from './absence.ts'
import { closingCases } from './closing.ts'
import { deliveryCases } from './delivery.ts'
import { membershipCases } from './membership.ts'
import { addressCases, refusalCases } from './refusals.ts'
import type { TransportConformance } from './transport-world.ts'

export function transportConformance(tested: TransportConformance): void {
  describe(`${tested.name} is a transport`, () => {
    deliveryCases(tested)
    absenceCases(tested)
    membershipCases(tested)
    refusalCases(tested)
    addressCases(tested)
    closingCases(tested)
  })
}
