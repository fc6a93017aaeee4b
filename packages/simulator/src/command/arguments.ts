/** Parsers for command-line arguments. */
import { InvalidArgumentError } from 'commander'
import { messageOf } from '@synod/codec'
import { faultNamed } from '../mutants/all-faults.ts'

export function whole(text: string): number {
  const value = Number(text)
  if (!Number.isSafeInteger(value) || value < 1) throw new InvalidArgumentError('Expected a whole number above 0.')
  return value
}

export function faultNames(name: string, before: readonly string[] = []): readonly string[] {
  try {
    return [...before, faultNamed(name).name]
  } catch (error) {
    throw new InvalidArgumentError(messageOf(error))
  }
}
