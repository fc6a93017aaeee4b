/**
 * The user who is signed in. The token is kept until the tab is closed, so that the user can reload the page without
 * entering it again. Whenever the token changes, the page is reloaded, so everything on it belongs to one user.
 */
const key = 'synod-token'

/** The user's token, or undefined if no user has signed in. Nodes without access control do not ask for a token. */
export const token = sessionStorage.getItem(key) ?? undefined

export function signIn(given: string): void {
  sessionStorage.setItem(key, given)
  location.reload()
}

export function signOut(): void {
  sessionStorage.removeItem(key)
  location.reload()
}
