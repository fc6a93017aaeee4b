/**
 * Removes credentials from a usage error. Commander quotes an invalid argument in its message, and that message may end
 * up in the log of a script or a service.
 */
export function hideCredentials(message: string): string {
  return message
    // Hide the value of an unknown option, because the user may have tried `--token=…` or `-p…`.
    .replace(/(unknown option '(?:--[^=']+=|-\w)).+(?=')/s, '$1…')
    // Hide the secret in a connection string such as `host=db password='…'`, and then the query or fragment of a URL.
    .replace(/((?:password|token) *= *)('(?:\\.|[^'\\])*'|"[^"]*"|\S*[^\s'".])/gi, hideSecondGroup)
    .replace(/(:\/\/[^\s?#]*[?#])(\S*[^\s'".])/g, hideSecondGroup)
    // A password may contain any character, so hide everything from the first argument up to the last `@`, except for
    // a scheme. In commander's messages, the arguments begin after a quote, or after a count such as `got 3: `. An
    // `@` at the start of the first argument does not count, because a package name may begin with one.
    .replace(/(?<=(?<!error: option|arguments for) '|\d: )(\w+:\/\/)?.+@/s, '$1…@')
}

/**
 * Replaces `hidden` with `…`. An `@` in it is kept, because the last step of `hideCredentials` looks for an `@` and
 * hides the text before it.
 */
function hideSecondGroup(_match: string, kept: string, hidden: string): string {
  return `${kept}${hidden.includes('@') ? '…@…' : '…'}`
}
