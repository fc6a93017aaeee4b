import { test, type TestAPI } from 'vitest'
import { connect, type Client, type ConnectOptions, type RecordedEvent, type SubscriptionMessage, type UpcastOptions } from '../index.ts'

interface ClientFixtures {
  /** Connects another client, which is closed after the test. */
  readonly open: (options?: Omit<ConnectOptions, 'nodes'> & UpcastOptions) => Client
  readonly client: Client
  /**
   * A string that is unique to this test. Tests run concurrently against one store, so each test only uses stream names
   * that begin with this string, and only searches for tags that contain it. The string has no `-`, so it is also the
   * category of a stream such as `${own}-1`.
   */
  readonly own: string
}

export type ClientTest = TestAPI<ClientFixtures>

/** Returns a `test` function whose tests run against the store at these node URLs. */
export function clientTest(urls: () => readonly string[]): ClientTest {
  const run = Date.now().toString(36)
  return test.extend<ClientFixtures>({
    open: ({ onTestFinished }, use) =>
      use((options = {}) => {
        const client = connect({ ...options, nodes: urls() })
        onTestFinished(() => client.close())
        return client
      }),
    client: ({ open }, use) => use(open()),
    own: ({ task }, use) => use(`t${run}${task.id.replace(/\W/g, '')}`),
  })
}

export async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const taken: T[] = []
  for await (const item of items) taken.push(item)
  return taken
}

/** Takes messages until `count` events have arrived, and returns the events. */
export async function takeEvents(messages: AsyncIterable<SubscriptionMessage>, count: number): Promise<RecordedEvent[]> {
  const events: RecordedEvent[] = []
  for await (const message of messages) {
    if (message.kind === 'event') events.push(message.event)
    if (events.length >= count) break
  }
  return events
}

/** Appends `count` events to a stream. Each event's data is its revision. */
export async function fill(client: Client, stream: string, count: number): Promise<void> {
  await client.append(
    stream,
    Array.from({ length: count }, (_, data) => ({ type: 'Counted', data })),
    { expected: 'noStream' },
  )
}
