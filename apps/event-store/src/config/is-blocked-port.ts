/**
 * Whether `fetch` refuses to connect to the port, as it does for 6000 (Fetch Standard, "Port blocking"). No request is
 * sent: `fetch` checks the port first, and otherwise hands the request to a dispatcher that cannot send anything.
 */
export async function isBlockedPort(port: number): Promise<boolean> {
  const cause = await fetch(`http://127.0.0.1:${port}`, { dispatcher: {} as never }).catch((error: Error) => error.cause)
  return cause instanceof Error && cause.message === 'bad port'
}
