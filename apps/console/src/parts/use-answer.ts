import { messageOf } from '@synod/codec'
import { useCallback, useEffect, useRef, useState } from 'preact/hooks'

export interface Answered<T> {
  /** The newest answer. It is kept if a later request fails. */
  readonly answer: T | undefined
  readonly problem: string | undefined
  /** Repeats the request immediately. */
  readonly refresh: () => Promise<void>
}

/**
 * Polls a node: calls `ask` repeatedly, with a pause between calls. `about` lists the values that the request depends
 * on.
 */
export function useAnswer<T>(ask: () => Promise<T>, about: readonly unknown[], pauseMilliseconds: number): Answered<T> {
  const [answered, setAnswered] = useState<{ readonly about: string; readonly answer?: T; readonly problem?: string }>()
  const key = JSON.stringify(about)
  const current = useRef({ ask, key })
  current.current = { ask, key }
  const refresh = useCallback(async () => {
    const { ask: askNow, key: asked } = current.current
    const next = await askNow().then(
      (answer) => ({ answer }),
      (error: unknown) => ({ problem: messageOf(error) }),
    )
    if (asked === current.current.key)
      setAnswered((before) => ({
        ...(before?.about === asked && 'answer' in before && { answer: before.answer as T }),
        about: asked,
        ...next,
      }))
  }, [])
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let isStopped = false
    const repeat = async (): Promise<void> => {
      if (!document.hidden) await refresh()
      if (!isStopped) timer = setTimeout(() => void repeat(), pauseMilliseconds)
    }
    void repeat()
    return () => {
      isStopped = true
      clearTimeout(timer)
    }
  }, [key, pauseMilliseconds])
  const isCurrent = answered?.about === key
  return { answer: isCurrent ? answered.answer : undefined, problem: isCurrent ? answered.problem : undefined, refresh }
}
