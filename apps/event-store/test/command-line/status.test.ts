import { expect, test } from 'vitest'
import { rate, roleOf } from '../../src/command-line/cluster/status.ts'

test.each([
  { role: 'follower', leader: 'n2', shown: 'leader' },
  { role: 'leader', leader: 'n1', shown: 'follower' },
  { role: 'replica', leader: null, shown: 'replica' },
  { role: 'follower', leader: null, shown: null },
])('if a $role answers that the leader is $leader, status shows n2 as $shown', ({ shown, ...answer }) => {
  expect(roleOf({ id: 'n2', pid: 1 }, answer)).toBe(shown)
})

test('status shows no rate if a node has restarted with the same process id, as happens in a container', () => {
  expect(rate({ at: 0, appended: 50_000 }, { at: 1000, appended: 50_003 })).toBe(3)
  expect(rate({ at: 0, appended: 50_000 }, { at: 1000, appended: 3 })).toBeNull()
})
