#!/usr/bin/env node
/**
 * The `synod` command line. It enables Node's compile cache before it loads anything else, which reduces the start-up
 * time to a third.
 */
// An old Node.js has no `enableCompileCache`, so a named import would fail before the version is checked.
import module from 'node:module'
import { exitCodes } from './exit-codes.ts'
import { exitCodeOfSignal, stopSignals } from './stop-signals.ts'

// These are the versions in `engines` in package.json, which npm does not enforce. Older ones silently ignore the
// option `shouldUpgradeCallback`, with which a node keeps web pages from opening client connections (http-listener.ts).
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
if (!(major > 24 || (major === 24 && minor >= 9) || (major === 22 && minor >= 21))) {
  process.stderr.write(`error: Synod needs Node.js 22.21+ or 24.9+, but this is ${process.versions.node}: upgrade Node.js\n`)
  process.exit(exitCodes.nodeRefused)
}

// In a container, this process may be PID 1, which ignores any signal that has no handler. So install a handler that
// exits, as any other process does by default. If the command installs its own handler, this one does nothing.
if (process.pid === 1)
  for (const name of stopSignals)
    process.on(name, () => {
      if (process.listenerCount(name) === 1) process.exit(exitCodeOfSignal(name))
    })

module.enableCompileCache()
const { runProgram } = await import('./command-line/program.ts')
await runProgram()
