/**
 * Known kinds of faults that cannot be planted yet, because the features that they affect do not exist. They are
 * listed, but not counted.
 */
import type { PendingFault } from './planted-fault.ts'

export const pendingFaults: readonly PendingFault[] = [
  {
    name: 'lease-on-the-wall-clock',
    breaks: 'a lease is measured by a monotonic clock, from the moment when its request was sent (bug 15)',
    needs: 'leases',
  },
]
