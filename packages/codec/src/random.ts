/**
 * Generates random numbers that depend only on a seed: mulberry32 (Tommy Ettinger, public domain). It is good enough
 * for timeouts, faults and tests, but not for secrets.
 */
export interface RandomState {
  state: number
}

/**
 * Returns a number in [0, 1). The generator's state is plain data, so that a protocol core can keep it in its own
 * state, which must be copyable.
 */
export function drawRandom(random: RandomState): number {
  random.state = (random.state + 0x6d2b_79f5) | 0
  let bits = random.state
  bits = Math.imul(bits ^ (bits >>> 15), bits | 1)
  bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61)
  return ((bits ^ (bits >>> 14)) >>> 0) / 0x1_0000_0000
}

/**
 * Returns a function that generates random numbers in [0, 1). The same seed gives the same numbers on every machine.
 */
export function seededRandom(seed: string): () => number {
  let hash = 0x811c_9dc5 // FNV-1a
  for (let at = 0; at < seed.length; at++) hash = Math.imul(hash ^ seed.charCodeAt(at), 0x0100_0193)
  const random = { state: hash }
  return () => drawRandom(random)
}

/** Returns a function that generates random integers from 0 to `count` - 1. */
export function seededIntegers(seed: number): (count: number) => number {
  const random = seededRandom(String(seed))
  return (count) => Math.floor(random() * count)
}
