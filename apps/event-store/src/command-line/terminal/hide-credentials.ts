/**
 * Removes credentials from a usage error. Commander repeats the wrong argument in its message, and that message may end
 * up in the log of a script or a service.
 */
export function hideCredentials(message: string): string {
  return (
    message
      // An unknown option may be a guess such as `--token=…`.
      .replace(/(unknown option '[^=']+=).*(?=')/s, '$1…')
      // A password may contain any character, so hide everything up to the last `@`.
      .replace(/(?<=:\/\/).*@/s, '…@')
      // This is `user:password@host` without a scheme.
      .replaceAll(/(?<=[\s'"])[^\s'":]+:(?!\/\/)\S*@/g, '…@')
  )
}
