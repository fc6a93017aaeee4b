import {
  connect,
  type Client,
  type ConnectOptions,
  type EventSchemas,
  type EventType,
  type InputsOf,
  type OutputsOf,
  type SchemaOptions,
  type Stored,
  type UpcastOptions,
} from '@synod/client'
import { startMemoryNode } from 'synod/testing'

/** The options of `connect`, without the nodes. */
export type MemoryClientOptions = Omit<ConnectOptions, 'nodes' | 'cluster'>

/**
 * Starts an empty event store in this process, and resolves with a client for it. The store needs no Postgres, and
 * starts in milliseconds. It is a real Synod node with its disk in memory, so the client behaves as it would with a
 * cluster. Closing the client discards the events.
 */
export function memoryClient<S extends EventSchemas>(
  options: MemoryClientOptions & SchemaOptions<S> & UpcastOptions<InputsOf<S>>,
): Promise<Client<InputsOf<S>, OutputsOf<S>>>
export function memoryClient<E extends EventType & Stored<E> = EventType>(
  options?: MemoryClientOptions & UpcastOptions<E>,
): Promise<Client<E>>
export async function memoryClient(options: MemoryClientOptions = {}): Promise<Client> {
  const node = await startMemoryNode()
  let client: Client
  try {
    client = connect({ ...options, nodes: node.urls })
  } catch (error) {
    await node.stop()
    throw error
  }
  const disconnect = client.close.bind(client)
  const close = async (): Promise<void> => {
    await disconnect()
    await node.stop()
  }
  return Object.assign(client, { close })
}
