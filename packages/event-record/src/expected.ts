/** The state that an append or a deletion expects a stream to be in, and its encoding in messages and commands. */
import { MalformedError, type Shape } from '@synod/codec'

/** The kinds of expected revision. Each is encoded as its index, so add new kinds only at the end. */
const kinds = ['any', 'noStream', 'streamExists', 'revision'] as const

export const expectedWords = kinds.filter((kind) => kind !== 'revision')
/** The state that an append expects its stream to be in. A number is the stream's last revision. */
export type Expected<N extends number | bigint = number> = (typeof expectedWords)[number] | N

/** Says why a stream is not in the expected state, for the errors of both the store and the client. */
export function describeConflict(stream: string, expected: Expected<number | bigint>, actual: number | bigint | 'noStream'): string {
  const wanted = expected === 'noStream' ? 'not to exist' : expected === 'streamExists' ? 'to exist' : `to be at revision ${expected}`
  const found = actual === 'noStream' ? 'does not exist' : `is at revision ${actual}`
  return `stream ${JSON.stringify(stream)} was expected ${wanted}, but it ${found}`
}

/** One byte for the kind, followed by a u53 if the kind is `revision`. */
export const expectedShape: Shape<Expected> = {
  write(writer, expected) {
    if (typeof expected === 'number') writer.u8(kinds.indexOf('revision')).u53(expected)
    else writer.u8(kinds.indexOf(expected))
  },
  read(reader) {
    const index = reader.u8()
    const kind = kinds[index]
    if (kind === undefined) throw new MalformedError(`unknown kind of expected revision: ${index}`)
    return kind === 'revision' ? reader.u53() : kind
  },
}
