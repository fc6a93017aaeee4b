export { nextTurn, pause } from './pause.ts'
export type { Scheduler } from './scheduler.ts'
export { systemScheduler, timerMsMax } from './system-scheduler.ts'
export { within } from './within.ts'
