// C0 and C1 control characters, DEL, line and paragraph separators, and marks that change the direction of writing.
// oxlint-disable-next-line no-control-regex
const unprintable = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g

/**
 * Makes text from the store safe for a terminal: characters that could move the cursor, change colours or hide other
 * text are escaped.
 */
export function printable(text: string): string {
  return text.replace(unprintable, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/**
 * Makes JSON lines safe for a terminal, without changing their values. Tabs and line feeds are kept, because they can
 * only be between tokens. Any other character that needs an escape is inside a string.
 */
export function printableJson(text: string): string {
  return text.replace(/[^\t\n]+/g, printable)
}
