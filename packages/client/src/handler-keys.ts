/**
 * All options that `project` and `react` accept. `@synod/projections` and `@synod/testing` share these lists, so that a
 * test refuses what a real projection or reactor refuses.
 */
export const projectionKeys = ['client', 'store', 'name', 'version', 'filter', 'create', 'handle', 'leaseMs', 'onError']
export const reactorKeys = [
  'client',
  'name',
  'handle',
  'concurrencyMax',
  'onError',
  'filter',
  'from',
  'partitionBy',
  'ackDeadlineMs',
  'attemptsMax',
  'parkedMax',
]
