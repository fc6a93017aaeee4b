#!/usr/bin/env node
/**
 * The `synod` command line. It enables Node's compile cache before it loads anything else, which reduces the start-up
 * time to a third.
 */
// An old Node.js has no `enableCompileCache`, so a named import would fail before the version is checked.
import module from 'node:module'
import { exitCodes } from './exit-codes.ts'
import { exitCodeOfSignal, stopSignals } from './stop-signals.ts'

// npm does not enforce `engines` in package.json. Node.js 24.8, for example, would start, but silently ignore the
// option `shouldUpgradeCallback`, with which a node keeps web pages from opening client connections (http-listener.ts).
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(`error: Synod needs Node.js 26 or newer, but this is ${process.versions.node}: upgrade Node.js\n`)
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
