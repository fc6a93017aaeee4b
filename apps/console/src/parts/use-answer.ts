import { messageOf } from '@synod/codec'
import { useEffect, useState } from 'preact/hooks'

export interface Answered<T> {
  /** The newest answer. It is kept if a later request fails. */
  readonly answer: T | undefined
  readonly problem: string | undefined
  /** Repeats the request immediately. */
  readonly refresh: () => Promise<void>
}

/**
 * Polls a node: calls `ask` repeatedly, with a pause between calls. The request must stay the same for the life of the
 * component. If it depends on a prop, use that prop as the component's `key`.
 */
export function useAnswer<T>(ask: () => Promise<T>, pauseMilliseconds: number): Answered<T> {
  const [answer, setAnswer] = useState<T>()
  const [problem, setProblem] = useState<string>()
  const refresh = async (): Promise<void> => {
    try {
      setAnswer(await ask())
      setProblem(undefined)
    } catch (error) {
      setProblem(messageOf(error))
    }
  }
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
  }, [])
  return { answer, problem, refresh }
}
