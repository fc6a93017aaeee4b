import { faultNamed } from './all-faults.ts'
import { plantPatches } from './plant-patches.ts'

/**
 * Plants faults in this thread. Call the returned function when everything is loaded. That function throws an error if
 * a file did not get its patch, because the file was loaded before `plant` was called or has not been loaded at all.
 * `plant` itself throws a RangeError for an unknown name.
 */
export function plant(names: readonly string[]): () => void {
  const left = plantPatches(names.flatMap((name) => faultNamed(name).patches))
  return () => {
    if (left.size > 0)
      throw new Error(`${names.join(', ')} was not planted: ${[...left].join(', ')} was loaded earlier, or is never loaded`)
  }
}
