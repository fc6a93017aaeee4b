import { Lab, Oracle, randomRuns, value } from '@synod/consensus/lab'
import { protocol, type ChairMessage } from '@synod/example-consensus-chair'
import { expect, test } from 'vitest'

const definition = protocol({})
const openLab = (): Lab<ChairMessage> => {
  const lab = new Lab<ChairMessage>({ definition, oracle: new Oracle(), members: ['n1', 'n2', 'n3'] })
  // After the first heartbeat and the answers to it, each node knows that the others are up.
  lab.tick(100)
  lab.flow()
  lab.tick(20)
  return lab
}

test('an entry leaves the chair only when it is on the disk of the chair', () => {
  const lab = openLab()
  lab.node('n1').offer(value('ada'))
  expect(lab.packets('store')).toEqual([])
  lab.node('n1').sync()
  expect(lab.packets('store').map(({ to }) => to)).toEqual(['n2', 'n3'])
})

test('if the chair crashes before that, the index goes to another entry, and nobody has seen the first one', () => {
  const lab = openLab()
  lab.node('n1').offer(value('ada'))
  lab.node('n1').crash()
  lab.node('n1').open()
  lab.tick(100)
  lab.flow()
  lab.tick(20)
  lab.node('n1').offer(value('grace'))
  lab.flow()
  expect(lab.decided(1)).toBe('grace')
})

test('no copies of an entry pile up while the disk of the chair is stuck', () => {
  const lab = openLab()
  lab.node('n1').offer(value('ada'))
  for (let beat = 0; beat < 50; beat++) lab.tick(100)
  lab.node('n1').sync()
  expect(lab.packets('store').map(({ to }) => to)).toEqual(['n2', 'n3'])
})

test('an answer to an earlier process of a node does not count as an answer to the current one', () => {
  const lab = openLab()
  const n2 = lab.node('n2')
  n2.offer(value('ada'))
  lab.flow(({ message }) => message.kind !== 'done')
  n2.crash()
  n2.open()
  lab.tick(100)
  lab.flow(({ message }) => message.kind !== 'done')
  lab.tick(20)
  // The node's offer ids start over after the restart, so this offer has the same id as the first one.
  const id = n2.offer(value('grace'))
  lab.flow(({ message }) => message.kind !== 'offer')
  expect(n2.offers.get(id)).toBe('open')
  lab.flow()
  expect(n2.offers.get(id)).toBe('offered')
  expect([lab.decided(1), lab.decided(2)]).toEqual(['ada', 'grace'])
})

test('random runs agree on one order, lose nothing, and continue after the faults', () => {
  const { decided } = randomRuns(1, 100, { definition, tiny: definition, oracle: () => new Oracle() })
  expect(decided).toBeGreaterThan(1_000)
}, 120_000)

test('a failed random run names its seed, even if the error comes from an oracle', () => {
  const oracle = (): never => {
    throw new Error('the nodes disagree')
  }
  expect(() => randomRuns(41, 3, { definition, tiny: definition, oracle })).toThrow('seed 41: the nodes disagree')
})

test('the chair has no options, and says so', () => {
  expect(() => protocol({ chair: 'n2' })).toThrow(RangeError)
})
