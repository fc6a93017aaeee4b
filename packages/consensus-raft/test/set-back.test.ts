/** A follower whose store is an older copy lacks entries that it has acknowledged. */
import { expect, test } from 'vitest'
import { among, Lab, value } from './lab.ts'

test.each([
  ['one message', {}],
  ['several messages', { messageBytesMax: 5 }],
])('a leader pauses before it sends a set-back follower the same entries again, in %s', (_, options) => {
  const lab = new Lab(options)
  const [leader, follower] = [lab.node('n1'), lab.node('n3')]
  lab.elect('n1')
  leader.offer(value('lost'))
  lab.flow()
  follower.crash()
  follower.slots.clear()
  follower.decidedThrough = 0
  follower.open()
  for (const entry of ['a', 'bbbbb']) leader.offer(value(entry))

  let packets = 0
  lab.flow(() => ++packets < 1_000)
  expect(packets).toBeLessThan(100)

  // The follower fetches the decided entries. After that, it can form a quorum with the leader.
  for (let turn = 0; turn < 100; turn++) {
    lab.tick(20)
    lab.flow()
    lab.serve()
  }
  leader.offer(value('c'))
  lab.flow(among('n1', 'n3'))
  expect(lab.decided(5)).toBe('c')
})
