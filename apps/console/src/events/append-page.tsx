/** Appends one event. */
import { UnavailableError, type Appended, type Expected, type NewEvent } from '@synod/client'
import { messageOf, parseJsonExactly } from '@synod/codec'
import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { formatCount } from '../parts/count.ts'
import { formText } from '../parts/form-text.ts'
import { findRepeatedKey } from '../parts/json-text.ts'
import type { Route } from '../route.ts'
import { client } from '../store.ts'
import { linkToEvents, parseList } from './event-criteria.ts'

/** A copy of the store's `expectedWords`, which the console cannot import. `satisfies` checks that it is complete. */
const expectedWords = Object.values({ any: 'any', noStream: 'noStream', streamExists: 'streamExists' } satisfies {
  [Word in Exclude<Expected, bigint>]: Word
})

type Outcome = { readonly stream: string; readonly appended: Appended } | { readonly problem: string }

export function AppendPage({ route: { parameters } }: { readonly route: Route }): JSX.Element {
  const [outcome, setOutcome] = useState<Outcome>()
  const [isSending, setIsSending] = useState(false)
  /** An append whose outcome is unknown. If the user sends the same form again, the event gets the same id. */
  const inDoubt = useRef<{ readonly fields: string; readonly id: string } | undefined>(undefined)
  const given = (name: string): string => parameters.get(name) ?? ''

  const append = async (form: FormData): Promise<Outcome> => {
    // A single-line field drops line breaks. So if the user has not changed a field, use the value from the URL.
    const valueOf = (name: string): string => {
      const text = formText(form, name)
      return text === given(name).replace(/[\r\n]/g, '') ? given(name) : text
    }
    const stream = valueOf('stream')
    const fields = JSON.stringify([...form])
    try {
      const event: NewEvent = {
        ...(inDoubt.current?.fields === fields && { id: inDoubt.current.id }),
        type: valueOf('type'),
        data: parseField('Data', valueOf('data')),
        ...(valueOf('metadata').trim() !== '' && { metadata: parseField('Metadata', valueOf('metadata')) }),
        tags: parseList(valueOf('tags')),
        ...(valueOf('subject') !== '' && { subject: valueOf('subject') }),
      }
      const appended = await client.append(stream, event, { expected: parseExpected(valueOf('expected')) })
      inDoubt.current = undefined
      return { stream, appended }
    } catch (error) {
      if (error instanceof UnavailableError && error.outcomeUnknown) inDoubt.current = { fields, id: error.eventIds[0]! }
      return { problem: messageOf(error) }
    }
  }
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    setIsSending(true)
    setOutcome(await append(new FormData(event.currentTarget as HTMLFormElement)))
    setIsSending(false)
  }
  return (
    <form class="page append" onSubmit={(event) => void submit(event)}>
      <h1>Append an event</h1>
      <div class="fields">
        <label>
          Stream
          <input name="stream" required defaultValue={given('stream')} placeholder="order-1" autocomplete="off" spellcheck={false} />
        </label>
        <label>
          Type
          <input name="type" required defaultValue={given('type')} placeholder="OrderPlaced" autocomplete="off" spellcheck={false} />
        </label>
        <label>
          Tags
          <input name="tags" defaultValue={given('tags')} placeholder="customer-9, region-eu" autocomplete="off" spellcheck={false} />
        </label>
        <label>
          Subject (for personal data)
          <input name="subject" defaultValue={given('subject')} autocomplete="off" spellcheck={false} />
        </label>
        <label>
          Expected state of the stream
          <input
            name="expected"
            defaultValue="any"
            list="expected"
            pattern={`${expectedWords.join('|')}|\\d{1,15}`}
            title={`${expectedWords.join(', ')}, or its last revision`}
            autocomplete="off"
            spellcheck={false}
          />
          <datalist id="expected">
            {expectedWords.map((word) => (
              <option key={word} value={word} />
            ))}
          </datalist>
        </label>
      </div>
      <div class="texts">
        <label>
          Data (JSON)
          <textarea name="data" rows={12} defaultValue={given('data') || '{}'} spellcheck={false} />
        </label>
        <label>
          Metadata (JSON, optional)
          <textarea name="metadata" rows={12} spellcheck={false} />
        </label>
      </div>
      <p class="actions">
        <button type="submit" class="primary" disabled={isSending}>
          {isSending ? 'Appending…' : 'Append'}
        </button>
        <span role="status">{outcome !== undefined && <OutcomeText outcome={outcome} />}</span>
      </p>
    </form>
  )
}

function OutcomeText({ outcome }: { readonly outcome: Outcome }): JSX.Element {
  if ('problem' in outcome) return <span class="problem">{outcome.problem}</span>
  const { stream, appended } = outcome
  return (
    <span class="good">
      Appended at position {formatCount(appended.position)}:{' '}
      <a href={linkToEvents({ stream }, { event: appended.position })}>
        {stream} @ {formatCount(appended.revision)}
      </a>
    </span>
  )
}

/** @throws SyntaxError that names the field */
function parseField(field: string, text: string): unknown {
  let value: unknown
  try {
    value = parseJsonExactly(text)
  } catch (cause) {
    throw new SyntaxError(`${field} is not valid JSON: ${messageOf(cause)}`, { cause })
  }
  // Parsing keeps only the last value of a repeated key, so the other values would be lost silently.
  const repeated = findRepeatedKey(text)
  if (repeated !== undefined)
    throw new SyntaxError(`${field} has the key ${JSON.stringify(repeated)} twice in one object: remove or rename one`)
  return value
}

function parseExpected(text: string): Expected {
  if (text === '') return 'any'
  return expectedWords.find((word) => word === text) ?? BigInt(text)
}
