import { useEffect, useState } from 'preact/hooks'
import { client, type StoredEvent } from '../store.ts'

/**
 * Returns the event at a position. If the page already has the event, pass it as `listed`. Otherwise, the event is read
 * from the store.
 */
export function useEventAt(position: bigint | undefined, listed: StoredEvent | undefined): StoredEvent | undefined {
  const [read, setRead] = useState<StoredEvent>()
  const isMissing = position !== undefined && listed === undefined
  useEffect(() => {
    if (!isMissing) return undefined
    const stopping = new AbortController()
    const look = async (): Promise<void> => {
      const options = { from: position, limit: 1, consistency: 'local', signal: stopping.signal } as const
      for await (const event of client.readAll(options)) setRead(event)
    }
    // Ignore errors. If the store cannot be read, the event list reports that. If the position does not exist, there is
    // simply no event to show.
    look().catch(() => undefined)
    return () => stopping.abort()
  }, [isMissing, position])
  return listed ?? (read !== undefined && read.position === position ? read : undefined)
}
