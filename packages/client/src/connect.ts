import type { Client } from './client.ts'
import { InvalidArgumentError } from './client-error.ts'
import { Dispatcher } from './dispatcher.ts'
import { EventCodec } from './event-codec.ts'
import { EventStoreClient } from './event-store-client.ts'
import type { EventSchemas, EventType, InputsOf, OutputsOf, Stored } from './event-types.ts'
import { connectKeys, toSettings, type ConnectOptions, type SchemaOptions, type UpcastOptions } from './options.ts'
import { toObject, toStrictObject, wrongArgument } from './arguments.ts'

/**
 * Creates a client for a cluster. It connects when it is first used. One client is enough for a whole process; close it
 * when you are done.
 *
 * If you pass a map of Standard Schemas (zod, valibot, arktype…), events are checked when they are appended and when
 * they are read, and their types follow from the schemas.
 * @throws InvalidArgumentError
 */
export function connect<S extends EventSchemas>(
  options: ConnectOptions & SchemaOptions<S> & UpcastOptions<InputsOf<S>>,
): Client<InputsOf<S>, OutputsOf<S>>
/**
 * Without schemas, events are not checked at run time. They have the type that you name: `connect<CourseEvent>(…)`. If
 * you name no type, `data` is `unknown`.
 */
export function connect<E extends EventType & Stored<E> = EventType>(options: ConnectOptions & UpcastOptions<E>): Client<E>
export function connect(options: ConnectOptions & Partial<SchemaOptions<EventSchemas>> & UpcastOptions): Client {
  toStrictObject(options, 'options', connectKeys)
  const { events = {}, parseJson } = options
  const example = '{ CourseOpened: z.object({ seats: z.number() }) }'
  toObject(events, 'events', example)
  if (Object.values(events).some((schema) => (schema as Partial<typeof schema> | undefined)?.['~standard'] === undefined))
    throw new InvalidArgumentError(`events must be a map of Standard Schemas by type, such as ${example}`)
  if (parseJson !== undefined && typeof parseJson !== 'function')
    throw wrongArgument('parseJson', 'a function such as JSON.parse', parseJson)
  return new EventStoreClient(new EventCodec(options), new Dispatcher(toSettings(options)))
}
