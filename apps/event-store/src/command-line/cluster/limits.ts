/** The subcommands of `limits`, which show and set the limits on events, requests and names (docs/limits.md). */
import { eventLimits, type ClusterLimits } from '@synod/events'
import { hintOf } from '../../config/nearest-name.ts'
import { limitsShape, limitsToSetShape } from '../../node/http/json/limits-json.ts'
import { UsageError } from '../command-errors.ts'
import { requestOperation, type OperatingRequest } from '../operating-request.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'

const path = '/cluster/limits'

export function showLimits(options: ClusterOptions): Promise<number> {
  return runCommand(options, (run) => print({ method: 'GET', path }, options, run))
}

/** Sets the named limits and keeps the others. */
export function setLimits(given: readonly string[], options: ClusterOptions): Promise<number> {
  const body = toLimits(given)
  return runCommand(options, (run) => print({ method: 'PATCH', path, body }, options, run))
}

export function resetLimits(options: ClusterOptions): Promise<number> {
  return runCommand(options, (run) => print({ method: 'PUT', path, body: {} }, options, run))
}

/** Sends the request and prints the limits that now apply. */
async function print(request: OperatingRequest, options: ClusterOptions, run: CommandRun): Promise<void> {
  const limits = limitsShape.parse(await requestOperation(request, options, run))
  if (options.json) return run.output.line(JSON.stringify(limits))
  const width = Math.max(...Object.keys(limits).map((name) => name.length))
  for (const [name, value] of Object.entries(limits)) {
    const usual = eventLimits[name as keyof ClusterLimits]
    await run.output.line(`${name.padEnd(width)}  ${value}${value === usual ? '' : ` (default: ${usual})`}`)
  }
}

/** Parses arguments of the form `name=value`. @throws UsageError */
function toLimits(given: readonly string[]): Partial<ClusterLimits> {
  const names = Object.keys(limitsShape.shape)
  const entries = given.map((text) => {
    const [name = '', value = '', ...more] = text.split('=')
    // Do not repeat text that cannot be a name, because it may be a URL with a password.
    if (/[^\w.-]/.test(name)) throw new UsageError('write each limit as name=value, such as tagsMax=32')
    if (!names.includes(name)) throw new UsageError(`there is no limit ${JSON.stringify(name)}: ${hintOf(name, names, 'use')}`)
    if (given.some((other) => other !== text && other.startsWith(`${name}=`)))
      throw new UsageError(`${name} takes only one value: give it once`)
    return [name, more.length === 0 && /^\d+$/.test(value) ? Number(value) : value]
  })
  const parsed = limitsToSetShape.safeParse(Object.fromEntries(entries))
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  throw new UsageError(`${issue?.path.join('.')} ${issue?.message}: write it as name=value`)
}
