import { expect, test } from 'vitest'
import { protocol } from '@synod/consensus-fast-paxos'

test('options are checked, and the error names them', () => {
  expect(() => protocol(undefined)).not.toThrow()
  expect(() => protocol({ fastTimeoutMs: 50 })).not.toThrow()
  expect(() => protocol([])).toThrow(RangeError)
  expect(() => protocol({ mode: 'multi' })).toThrow(/no option "mode"/)
  expect(() => protocol({ fastTimeoutMs: 0 })).toThrow(/fastTimeoutMs/)
  expect(() => protocol({ windowMax: '8' })).toThrow(/windowMax/)
  expect(() => protocol({ heartbeatMs: 500 })).toThrow(/electionTimeoutMs/)
  expect(() => protocol({ heldMax: 10 })).toThrow(/heldMax/)
  expect(() => protocol({ heldMax: 32_769 })).toThrow(/heldMax .* at most 32768/)
})

test('capabilities are declared', () => {
  const definition = protocol({})
  expect(definition.capabilities).toEqual({ leader: false, durability: 'quorumDisk' })
  expect(() => definition.quorums(['a', 'b', 'c', 'd']).check()).not.toThrow()
})
