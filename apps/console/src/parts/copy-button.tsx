import type { JSX } from 'preact'
import { useState } from 'preact/hooks'

export function CopyButton({ text, label }: { readonly text: string; readonly label: string }): JSX.Element {
  const [outcome, setOutcome] = useState<string>()
  const copy = async (): Promise<void> => {
    setOutcome(await copyText(text))
    setTimeout(() => setOutcome(undefined), 1500)
  }
  return (
    <button type="button" class="quiet" title={text} onClick={() => void copy()}>
      {outcome ?? label}
    </button>
  )
}

/**
 * Copies text to the clipboard, and returns a message for the user. Browsers allow clipboard access only if the page is
 * served over https or from this machine.
 */
async function copyText(text: string): Promise<string> {
  const { clipboard } = navigator as { readonly clipboard?: Clipboard }
  if (clipboard === undefined) return 'select the text and copy it'
  return clipboard.writeText(text).then(
    () => 'copied',
    () => 'the browser refused',
  )
}
