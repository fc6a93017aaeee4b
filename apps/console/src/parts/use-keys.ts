import { useEffect, useRef } from 'preact/hooks'

/** Calls the handler for the pressed key (named as in `KeyboardEvent.key`), unless the user is typing into a field. */
export function useKeys(keys: Readonly<Record<string, () => void>>): void {
  const current = useRef(keys)
  current.current = keys
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { target } = event
      if (event.ctrlKey || event.metaKey || event.altKey) return
      if (target instanceof Element && target.matches('input, textarea, select')) return
      // Buttons and links handle these keys themselves.
      if (target instanceof Element && target.matches('button, a, summary') && (event.key === ' ' || event.key === 'Enter')) return
      const action = current.current[event.key]
      if (action === undefined) return
      event.preventDefault()
      action()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
}
