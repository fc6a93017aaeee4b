import { useEffect, useState } from 'preact/hooks'

/** Matches narrow screens. The breakpoint is the same as in style.css. */
const narrow = matchMedia('(max-width: 720px)')

export function useIsNarrow(): boolean {
  const [isNarrow, setIsNarrow] = useState(narrow.matches)
  useEffect(() => {
    const onChange = (): void => setIsNarrow(narrow.matches)
    narrow.addEventListener('change', onChange)
    return () => narrow.removeEventListener('change', onChange)
  }, [])
  return isNarrow
}
