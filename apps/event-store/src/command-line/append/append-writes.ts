/**
 * The command `append-writes`. It takes the same document as `POST /append` (docs/http.md), from a file or standard
 * input.
 */
import { InvalidArgumentError, type AppendCondition, type AppendRequest, type EventPlace } from '@synod/client'
import { parseJsonExactly } from '@synod/codec'
import type { AppendCondition as ConditionJson, EventPlace as PlaceJson } from '@synod/event-record'
import { payloadKeys, refuseRepeatedKeys } from '../../node/http/json/json-body.ts'
import { membersOfObject } from '../../node/http/json/json-members.ts'
import { appendShape } from '../../node/http/json/parse-append.ts'
import { exitCodes } from '../../exit-codes.ts'
import { CommandError, InputError } from '../command-errors.ts'
import { toExpected, toNewEvent } from './event-line.ts'
import { nameOf, readInputText } from '../terminal/input.ts'
import { toJsonText } from '../terminal/json-text.ts'
import { printable } from '../terminal/printable.ts'
import { runCommand, type ClusterOptions } from '../run-command.ts'

export function appendWrites(file: string, options: ClusterOptions): Promise<number> {
  return runCommand(options, async ({ client, output, signal }) => {
    const asked = parseRequest(await readInputText(file, signal), nameOf(file))
    const appended = await client.append(asked, { signal }).catch((error: unknown) => {
      // This is not a usage error, because the mistake is in the document, not in the command line.
      throw error instanceof InvalidArgumentError ? new CommandError(error.code, exitCodes.failure, error.message) : error
    })
    if (options.json) return output.line(toJsonText(appended))
    const places = asked.writes.map(({ stream }, at) => `${printable(stream)}@${appended.revisions[at]}`)
    return output.line(`appended ${places.join(', ')}, up to position ${appended.position}`)
  })
}

/** @throws InputError that says what is wrong and where */
function parseRequest(text: string, name: string): AppendRequest {
  let document: unknown
  try {
    document = parseJsonExactly(text)
  } catch (error) {
    throw new InputError(`${name} is not JSON (${(error as Error).message.slice(0, 200)})`)
  }
  const parsed = appendShape.safeParse(document)
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    const path = issue === undefined || issue.path.length === 0 ? '' : `${issue.path.join('.')}: `
    throw new InputError(
      `${name} does not have the form {writes: [{stream, expected?, events}], checks?, condition?, visible?}: ${path}${issue?.message}`,
    )
  }
  refuseRepeatedKeys(membersOfObject(Buffer.from(text)), payloadKeys, (problem) => new InputError(`${name}: ${problem}`))
  const { writes, checks, condition, visible } = parsed.data
  return {
    writes: writes.map(({ stream, expected, events }) => ({
      stream,
      expected: toExpected(expected),
      events: events.map((event) =>
        toNewEvent(event, (field, what) => new InputError(`an event of stream ${JSON.stringify(stream)}: ${field} ${what}`)),
      ),
    })),
    ...(checks !== undefined && { checks: checks.map((check) => ({ stream: check.stream, expected: toExpected(check.expected) })) }),
    ...(condition !== undefined && { condition: toCondition(condition) }),
    ...(visible !== undefined && { visible: visible.map(toPlace) }),
  }
}

function toPlace({ stream, revision, position }: PlaceJson): EventPlace {
  return { stream, revision: BigInt(revision), position: BigInt(position) }
}

function toCondition({ failIfEventsMatch, after }: ConditionJson): AppendCondition {
  return { failIfEventsMatch, ...(after !== undefined && { after: BigInt(after) }) }
}
