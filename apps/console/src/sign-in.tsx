/** Asks for a token. This form is shown instead of any other view. */
import type { JSX } from 'preact'
import { formText } from './parts/form-text.ts'
import { signIn, token } from './session.ts'

export function SignIn({ problem }: { readonly problem: string | undefined }): JSX.Element {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault()
    signIn(formText(new FormData(event.currentTarget as HTMLFormElement), 'token').trim())
  }
  return (
    <form class="page nothing-here" onSubmit={submit}>
      <h1>Who are you?</h1>
      <label>
        Token{' '}
        <input
          name="token"
          type="password"
          required
          pattern="\s*[\w.~+\-]+\s*"
          title="a token cannot contain spaces"
          autocomplete="off"
          autofocus
        />
      </label>
      <button type="submit" class="primary">
        Sign in
      </button>
      {token !== undefined && (
        <p class="problem" role="alert">
          The node does not accept this token ({problem}).
        </p>
      )}
      <p class="dim">
        An operator can create a token for you with <code>synod access</code>. It is kept until you close this tab.
      </p>
    </form>
  )
}
