/** This module loads all cores when it is imported, because a simulated run cannot wait for a real import. */
import { hostProtocol, majority, type Quorums } from '@synod/consensus'
import type { Configuration, LogletFactory } from '@synod/log'
import type { CoreEnvironment, CoreFactory } from './core.ts'
import { cores } from './index.ts'

const factories = new Map(await Promise.all(cores.map(async (core) => [core.package, await core.load()] as const)))

/** Finds a protocol as a real node does: by the name of its package, with its options as JSON text. */
export function loadLoglet(name: string, options: string, environment: CoreEnvironment): LogletFactory {
  const made = make(name, options, environment)
  return 'quorums' in made ? hostProtocol(made) : made
}

export function quorumsOf({ protocol, protocolOptions, voters }: Configuration, environment: CoreEnvironment): Quorums {
  const members = voters.map(({ node }) => node)
  const made = make(protocol, protocolOptions, environment)
  return 'quorums' in made ? made.quorums(members) : majority(members)
}

function make(name: string, options: string, environment: CoreEnvironment): ReturnType<CoreFactory> {
  const factory = factories.get(name)
  if (factory === undefined) throw new RangeError(`the simulator has no core for ${name}`)
  return factory(JSON.parse(options), environment)
}
