import { registerHooks } from 'node:module'
import { FaultPlanter } from './fault-planter.ts'

/**
 * Plants faults in every module that this thread loads from now on. Modules that are already loaded keep their code, so
 * load the code under test afterwards, with `import()`. Other threads and processes are not affected.
 *
 * Call the returned function when everything is loaded. It throws an error if a fault could not be planted. `plant`
 * itself throws a RangeError for an unknown name.
 */
export function plant(names: readonly string[]): () => void {
  if (names.length === 0) return () => {}
  const planter = new FaultPlanter(names)
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context)
      const { source } = loaded
      if (!url.endsWith('.ts') || source === undefined) return loaded
      return { ...loaded, source: planter.apply(typeof source === 'string' ? source : new TextDecoder().decode(source)) }
    },
  })
  return () => {
    const missing = planter.missingSwitches.join(', ')
    if (missing !== '') throw new Error(`${names.join(', ')} was not planted: no module that was loaded has the switch ${missing}`)
  }
}
