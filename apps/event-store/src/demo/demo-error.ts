/**
 * Thrown if the demo cannot continue. The message says what to look at. A mismatch between the events sent and the
 * events found is not an error: the demo reports it as its result.
 */
export class DemoError extends Error {
  readonly code = 'demo_failed'
  override readonly name = 'DemoError'
}
