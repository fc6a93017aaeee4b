/** A configuration that cannot be used. The message says which file, key or package is wrong, and why. */
export class ConfigError extends Error {
  readonly code:
    | 'config_unreadable'
    | 'config_invalid'
    | 'package_not_found'
    | 'package_export_missing'
    | 'package_failed'
    | 'package_not_allowed'
  constructor(code: ConfigError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'ConfigError'
    this.code = code
  }
}
