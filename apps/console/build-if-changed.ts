/**
 * Builds the console into `dist`, and the page that shows how consensus works into `dist/consensus`. A build is skipped
 * if its output is already up to date. This script runs at every install, and before `pnpm start`, `pnpm demo` and
 * the tests. So a clone always serves the pages of its own working tree.
 */
import { existsSync, globSync, statSync } from 'node:fs'
import { join } from 'node:path'

const root = import.meta.dirname
/** The licences of the bundled packages require that their texts are distributed as well. */
const licences = 'licences.json'
const changedAt = (path: string): number => statSync(path).mtimeMs

/**
 * Builds the page in `folder` if its sources have changed. `bundled` names the packages that the page includes.
 * `outDir` is relative to `dist`.
 */
async function buildIfChanged(folder: string, outDir: string, bundled: readonly string[]): Promise<void> {
  const out = join(root, 'dist', outDir)
  // The `watch` script does not write this file, so its output is replaced by a complete build.
  const built = join(out, licences)
  // Include the folders too, because a folder's modification time changes when a file is added or deleted.
  const sources = globSync(['src/**', '*.{ts,json,html}', ...bundled.map((name) => `../../packages/${name}/src/**`)], { cwd: folder })
  if (existsSync(built) && sources.every((path) => changedAt(join(folder, path)) <= changedAt(built))) return
  // Import Vite only now, because loading it takes longer than all the checks above.
  const { build } = await import('vite')
  await build({ root: folder, build: { outDir: out, emptyOutDir: true, license: { fileName: licences } } })
}

const ports = ['log', 'scheduler', 'transport', 'codec']
await buildIfChanged(root, '.', ['client', 'client-protocol', 'event-record', 'codec'])
await buildIfChanged(join(root, '..', 'consensus-page'), 'consensus', [
  'consensus',
  'consensus-paxos',
  'consensus-raft',
  'consensus-fast-paxos',
  ...ports,
])
