/**
 * Sends 100,000 hostile inputs to a node, and 30,000 damaged credentials. It runs the same tests as the short run. To
 * send a million inputs and 300,000 credentials, which takes minutes:
 *
 *   SYNOD_HOSTILE_INPUTS=1000000 npx -y pnpm@12 test:long hostile-doors
 */
const inputs = Number(process.env.SYNOD_HOSTILE_INPUTS ?? 100_000)
process.env.SYNOD_HOSTILE_INPUTS = String(inputs)
await import('./hostile-doors.test.ts')
process.env.SYNOD_HOSTILE_INPUTS = String(Math.ceil(inputs * 0.3))
await import('../access/hostile-credentials.test.ts')

export {}
