import { MalformedError } from '@synod/codec'
import { decodeEntry, encodeEntry, noopEntry, type Entry } from '@synod/log'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

const number = fc.maxSafeNat()
const bytes = fc.uint8Array({ maxLength: 40 })
const envelope = fc.record({
  version: fc.nat(255),
  principal: fc.string({ maxLength: 60 }),
  body: bytes,
  blobs: fc.array(bytes, { maxLength: 4 }),
})
const id = fc.record({ node: fc.string({ maxLength: 20 }), boot: number, nonce: number, number })
const commands: fc.Arbitrary<Entry> = fc.record({ kind: fc.constant('commands'), id, commands: fc.array(envelope, { maxLength: 5 }) })

describe('the encoding of an entry', () => {
  it('is reversible', async () => {
    await fc.assert(
      fc.property(commands, (entry) => {
        expect(decodeEntry(encodeEntry(entry))).toEqual(entry)
      }),
    )
    expect(decodeEntry(noopEntry)).toEqual({ kind: 'noop' })
  })

  it('decodes to bodies and blobs that are views of the entry, so that their offsets are known', () => {
    const encoded = encodeEntry({
      kind: 'commands',
      id: { node: 'n1', boot: 1, nonce: 1, number: 1 },
      commands: [{ version: 1, principal: 'p', body: new Uint8Array([1]), blobs: [new Uint8Array([7, 8, 9])] }],
    })
    const entry = decodeEntry(encoded)
    const blob = entry.kind === 'commands' ? entry.commands[0]?.blobs[0] : undefined
    if (blob === undefined) throw new Error('no blob')
    const offset = blob.byteOffset - encoded.byteOffset
    expect([...encoded.subarray(offset, offset + blob.length)]).toEqual([7, 8, 9])
  })

  it('is rejected if bytes are missing or added at the end', async () => {
    await fc.assert(
      fc.property(commands, fc.nat(), (entry, at) => {
        const encoded = encodeEntry(entry)
        expect(() => decodeEntry(encoded.subarray(0, at % encoded.length))).toThrow(MalformedError)
        expect(() => decodeEntry(new Uint8Array([...encoded, 0]))).toThrow(MalformedError)
      }),
    )
  })

  it('causes no error other than a MalformedError if the bytes are random', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200, size: 'max' }), (random) => {
        try {
          decodeEntry(random)
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedError)
        }
      }),
      { numRuns: 5000 },
    )
  })
})
