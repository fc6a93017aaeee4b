import { decode, encode, MalformedError } from '@synod/codec'
import { logIdentity, foundCluster } from '@synod/log'
import { memoryLogStore } from '@synod/log/memory'
import { expect, it } from 'vitest'
import { configurationShape } from '../src/members/configuration.ts'

it('every founder gets the same configuration and its own incarnation, and no two clusters are the same', async () => {
  const [one, other] = [foundCluster(['n2', 'n1'], 'paxos', { mode: 'basic' }), foundCluster(['n2', 'n1'], 'paxos')]
  const [n1, n2] = [one.get('n1')!, one.get('n2')!]
  expect(n1.configuration).toEqual(n2.configuration)
  expect(n1.configuration).toMatchObject({ epoch: 1, protocol: 'paxos', protocolOptions: '{"mode":"basic"}' })
  expect(n1.configuration.voters).toEqual([n1, n2].map(({ node, incarnation }) => ({ node, incarnation })))
  expect(n1.incarnation).not.toBe(n2.incarnation)
  expect(logIdentity(n1.configuration)).not.toEqual(logIdentity(other.get('n1')!.configuration))
  const store = memoryLogStore()
  await store.writeGenesis(n1)
  expect((await store.open('n1', n1.configuration.cluster)).genesis).toEqual(n1)
})

it('a configuration that no node could start with is malformed, so that an empty node does not join it', () => {
  const { configuration } = foundCluster(['n1', 'n2'], 'paxos').get('n1')!
  for (const fault of [{ epoch: 2 ** 32 }, { voters: [...configuration.voters, ...configuration.voters] }])
    expect(() => decode(configurationShape, encode(configurationShape, { ...configuration, ...fault }))).toThrow(MalformedError)
})
