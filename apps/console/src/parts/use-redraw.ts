import { useReducer } from 'preact/hooks'

/** Returns a function that renders the component again. Use it when a value outside the component's state changes. */
export function useRedraw(): () => void {
  const [, redraw] = useReducer((turn: number) => turn + 1, 0)
  return () => redraw(undefined)
}
