/**
 * Removes credentials from a usage error. Commander repeats the wrong argument in its message, and that message may end
 * up in the log of a script or a service.
 */
export function hideCredentials(message: string): string {
  return (
    message
      // Hide the value of an unknown option, because the user may have tried `--token=…` or `-p…`.
      .replace(/(unknown option '(?:--[^=']+=|-\w)).+(?=')/s, '$1…')
      // A password may contain any character, so hide everything up to the last `@`.
      .replace(/(?<=:\/\/).*@/s, '…@')
      // This is `user:password@host` or `token@host` without a scheme. A package name may begin with `@`.
      .replaceAll(/(?<=[\s'"])(?!\w+:\/\/)[^\s'"@]\S*@/g, '…@')
  )
}
