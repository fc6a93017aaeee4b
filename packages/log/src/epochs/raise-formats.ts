import { repeat, within } from '@synod/scheduler'
import { firstFormats, isKnown } from '../formats.ts'
import { LogError } from '../ordered-log.ts'
import type { LogParts } from '../log-parts.ts'

const pauseMs = 2000
const raiseMs = 5000

/**
 * Switches the cluster to newer formats as soon as every voter supports them. Only the first voter attempts this. If
 * that voter is down, any other node would fail too, because the switch needs an answer from every voter. Returns a
 * function that stops the attempts.
 */
export function raiseFormats({ self, known, epochs, scheduler, warn, refusal, reconfigure }: LogParts): () => void {
  let warned: string | undefined
  const onFailure = (error: Error): void => {
    // The usual reason is a voter that is restarting for its upgrade, which needs no warning.
    if ((error instanceof LogError && error.code === 'unavailable') || error.message === warned) return
    warned = error.message
    warn?.(`the cluster cannot switch to newer formats yet: ${warned}`)
  }
  return repeat(scheduler, pauseMs, async () => {
    const { formats = firstFormats, voters } = epochs.running.record.configuration
    if (isKnown(known, formats)) return undefined
    if (voters[0]?.node === self && refusal() === undefined)
      await within(scheduler, raiseMs, (signal) => reconfigure({ kind: 'raiseFormats' }, signal)).catch(onFailure)
    return pauseMs
  })
}
