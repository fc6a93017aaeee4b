import { expect, test } from 'vitest'
import { DecisionIds } from '../src/decision-ids.ts'

test('decisions are told apart even if their ids repeat a counter at both ends', () => {
  const decisions = Array.from({ length: 300 }, (_, count) => {
    const digits = count.toString(16).padStart(8, '0')
    return new DecisionIds(`${digits}-0000-4000-8000-${digits}0000`)
  })
  for (const decision of decisions) {
    const [event] = decision.assign([{ type: 'T', data: 1 }])
    expect(decisions.filter((other) => other.includes(event!.id!))).toHaveLength(1)
  }
})
