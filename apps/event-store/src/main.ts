#!/usr/bin/env node
/**
 * The `synod` command line. It enables Node's compile cache before it loads anything else, which reduces the start-up
 * time to a third.
 */
import { enableCompileCache } from 'node:module'
import { constants } from 'node:os'
import { stopSignals } from './stop-signals.ts'

// In a container, this process may be PID 1, which ignores any signal that has no handler. So install a handler that
// exits, as any other process does by default. If the command installs its own handler, this one does nothing.
if (process.pid === 1)
  for (const name of stopSignals)
    process.on(name, () => {
      if (process.listenerCount(name) === 1) process.exit(128 + constants.signals[name])
    })

enableCompileCache()
const { runProgram } = await import('./command-line/program.ts')
await runProgram()
