/** The commands `switch` and `members`. */
import { configurationShape, type ClusterConfiguration } from '../../node/http/json/cluster-json.ts'
import { UsageError } from '../command-errors.ts'
import { describeCluster } from '../describe-cluster.ts'
import { keepTrying } from '../keep-trying.ts'
import { requestOperation, type ChangeOptions, type OperatingRequest } from '../operating-request.ts'
import { packageName } from './package-name.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export interface ProtocolCommandOptions extends ChangeOptions {
  readonly consensus?: string
  /** The protocol's options, as JSON text. */
  readonly options?: string
  readonly acceptDurability?: 'external'
}

export type SwitchCommandOptions = ProtocolCommandOptions & { readonly consensus: string }

export function switchConsensus(given: SwitchCommandOptions): Promise<number> {
  return changed({ path: '/cluster/switch', body: protocolOf(given.consensus, given) }, given, ({ epoch, protocol, options: now }) => {
    return `epoch ${epoch} runs ${printable(protocol)} ${printable(JSON.stringify(now))}`
  })
}

export function listMembers(options: ClusterOptions): Promise<number> {
  return runCommand(options, async (run) => {
    const { nodes, leader } = await keepTrying(options.timeout, run, () => describeCluster(options.nodes, run.signal, run.ask))
    for (const { id, url, state } of nodes) {
      const text = `${printable(id)}  ${printable(state)}${id === leader ? ', leader' : ''}  ${printable(url)}`
      await run.output.line(options.json ? JSON.stringify({ id, url, state }) : text)
    }
  })
}

export interface AddMemberOptions extends ChangeOptions {
  readonly address: string
  readonly url: string
}

export function addMember(id: string, options: AddMemberOptions): Promise<number> {
  const { address, url } = options
  return changed({ path: '/cluster/members', body: { add: { id, address, url } }, node: id }, options, membersText)
}

export function replaceMember(id: string, options: ChangeOptions): Promise<number> {
  return changed({ path: '/cluster/members', body: { replace: id }, node: id }, options, membersText)
}

export function removeMember(id: string, options: ChangeOptions): Promise<number> {
  return changed({ path: '/cluster/members', body: { remove: id }, node: id }, options, membersText)
}

export interface ForceOptions extends ProtocolCommandOptions {
  readonly without?: readonly string[]
}

export function forceEpoch(id: string, given: ForceOptions): Promise<number> {
  const { without = [], consensus, options, acceptDurability } = given
  if (consensus === undefined && (options !== undefined || acceptDurability !== undefined))
    throw new UsageError('--options and --accept-durability need --consensus: name the package that they are for')
  const force = { without, ...(consensus !== undefined && { switch: protocolOf(consensus, given) }) }
  return changed({ path: '/cluster/members', body: { force }, at: id, without }, given, membersText)
}

function protocolOf(consensus: string, { options, acceptDurability }: ProtocolCommandOptions): object {
  return {
    consensus: packageName(consensus),
    ...(options !== undefined && { options: optionsOf(options) }),
    ...(acceptDurability !== undefined && { acceptDurability }),
  }
}

function changed(wanted: OperatingRequest, options: ChangeOptions, toText: (now: ClusterConfiguration) => string): Promise<number> {
  return runCommand(options, async (run) => {
    const now = configurationShape.parse(await requestOperation(wanted, options, run))
    await run.output.line(options.json ? JSON.stringify(now) : toText(now))
  })
}

function membersText({ epoch, members }: ClusterConfiguration): string {
  return `epoch ${epoch} has the members ${members.map(({ id }) => printable(id)).join(', ')}`
}

function optionsOf(text: string): object {
  try {
    const value: unknown = JSON.parse(text)
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value
  } catch {
    // Invalid JSON is handled below, like any other value that is not an object.
  }
  throw new UsageError(`--options must be a JSON object, such as '{"mode": "basic"}'`)
}
