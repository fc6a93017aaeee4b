import { isDeepStrictEqual } from 'node:util'
import type { Change, Configuration, WantedProtocol } from '@synod/log'
import { atMost, systemScheduler } from '@synod/scheduler'

/**
 * Fills in the protocol options that the operator left out of a change, before the change goes to the log. `present` is
 * the current configuration.
 */
export async function completeChange(change: Change, present: Configuration | undefined): Promise<Change> {
  if (change.kind === 'switch') return { ...change, ...(await completeProtocol(change, present)) }
  return change.kind === 'force' && change.to !== undefined ? { ...change, to: await completeProtocol(change.to, present) } : change
}

async function completeProtocol(wanted: WantedProtocol, present: Configuration | undefined): Promise<WantedProtocol> {
  const { protocol, protocolOptions } = wanted
  if (protocol !== present?.protocol) {
    // Ask the supervisor even if the operator gave options, because asking also makes it start any server that the
    // package needs.
    const options = await askSupervisor(protocol)
    return protocolOptions !== undefined || options === undefined ? wanted : { ...wanted, protocolOptions: JSON.stringify(options) }
  }
  // Options that differ only in the order of their keys count as the same.
  const isSame = protocolOptions !== undefined && isDeepStrictEqual(JSON.parse(protocolOptions), JSON.parse(present.protocolOptions))
  return isSame ? { ...wanted, protocolOptions: present.protocolOptions } : wanted
}

/**
 * Asks which options a consensus package should get if the operator specified none. A node's process sends this
 * question to the supervisor that `synod start` runs. The supervisor may start a server for the package before it
 * answers, so a node asks even if it does not need the answer. The messages are sent as JSON over the Node.js IPC
 * channel between parent and child process.
 */
export interface OptionsQuestion {
  readonly optionsOf: string
}

export interface OptionsAnswer extends OptionsQuestion {
  /** If absent, the package's defaults apply. */
  readonly options?: Readonly<Record<string, unknown>>
}

const answerMillisecondsMax = 6_000

/**
 * Asks the supervisor for a consensus package's options. Returns undefined if there is no supervisor, or if it provides
 * no options.
 */
async function askSupervisor(name: string): Promise<OptionsAnswer['options']> {
  // Other process managers, such as pm2, also open an IPC channel, but would never answer.
  if (process.env.SYNOD_SUPERVISED !== 'true' || process.send === undefined || !process.connected) return undefined
  const { promise, resolve } = Promise.withResolvers<OptionsAnswer['options']>()
  const onMessage = (message: unknown): void => {
    const answer = message as OptionsAnswer
    if (answer.optionsOf === name) resolve(answer.options)
  }
  process.on('message', onMessage)
  try {
    process.send({ optionsOf: name } satisfies OptionsQuestion)
    return await atMost(systemScheduler, answerMillisecondsMax, promise)
  } finally {
    process.off('message', onMessage)
  }
}
