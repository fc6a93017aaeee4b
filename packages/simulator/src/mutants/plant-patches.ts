/**
 * Patches the source code of every module that this thread loads from now on. Modules that were loaded before keep
 * their code, so the caller has to load the code under test afterwards, with `import()`. Other threads and processes
 * are not affected.
 */
import { registerHooks } from 'node:module'
import { patchedText } from './patched-text.ts'
import type { Patch } from './planted-fault.ts'
import { pathInRepository } from './repository.ts'

/**
 * Installs the patches. Returns the set of files that the patches apply to and that are still waiting to be loaded. The
 * set shrinks as the files are loaded.
 */
export function plantPatches(patches: readonly Patch[]): ReadonlySet<string> {
  const left = new Set(patches.map(({ file }) => file))
  if (patches.length === 0) return left
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context)
      const file = pathInRepository(url)
      if (file === undefined || loaded.source === undefined || loaded.source === null || !patches.some((patch) => patch.file === file))
        return loaded
      left.delete(file)
      const text = typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source)
      return { ...loaded, source: patchedText(file, text, patches) }
    },
  })
  return left
}
