/** Formats JSON as the HTTP API does: revisions and positions, which are bigints in the client, become numbers. */
export function toJsonText(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? Number(part) : part))
}
