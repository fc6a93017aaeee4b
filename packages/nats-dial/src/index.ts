export { Attempt, isUnreachable, type DialOptions } from './attempt.ts'
export { PersistentConnection } from './persistent-connection.ts'
