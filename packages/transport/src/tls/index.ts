export { explainTlsError, nameProblem } from './certificate-problems.ts'
export { tlsClientOptions } from './tls-client-options.ts'
export { renewing, TlsServer, type IdentityCheck } from './tls-server.ts'
