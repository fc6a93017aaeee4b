/**
 * An entry is encoded by the node that proposes it, and its bytes never change after that.
 *
 *   entry    = version u8 · kind u8 (0 no-op, 1 commands, 2 seal)
 *            · commands: id · count u32 · envelope… | seal: `sealShape`
 *   id       = node string · boot u53 · nonce u53 · number u53
 *   envelope = version u8 · principal string · body bytes · count u32 · blob bytes…
 */
import { ByteReader, ByteWriter, MalformedError, optional, record, type Bytes } from '@synod/codec'
import { configurationShape } from '../members/configuration.ts'
import type { Entry, Envelope } from './entry.ts'
import { takenVotesShape } from '../forced-end/taken-votes.ts'

const version = 1
export const principalBytesMax = 256
const envelopeBytesMin = 1 + 4 + 4 + 4
const headBytesMin = 1 + 1 + 4 + 8 + 8 + 8 + 4

const sealKind = 2
const sealShape = record<Omit<Extract<Entry, { kind: 'seal' }>, 'kind'>>({ next: configurationShape, taken: optional(takenVotesShape) })

export const noopEntry: Bytes = new Uint8Array([version, 0])

/** Whether the entry is a seal. Checks only the kind byte, without decoding the entry. */
export function isSeal(entry: Bytes): boolean {
  return entry[1] === sealKind
}

export function encodeEntry(entry: Entry): Bytes {
  if (entry.kind === 'noop') return noopEntry
  if (entry.kind === 'seal') {
    const seal = new ByteWriter(512).u8(version).u8(sealKind)
    sealShape.write(seal, entry)
    return seal.finish()
  }
  const { id, commands } = entry
  const writer = new ByteWriter(commands.reduce((sum, command) => sum + envelopeBytes(command), headBytesMin + id.node.length * 3))
  writer.u8(version).u8(1).string(id.node).u53(id.boot).u53(id.nonce).u53(id.number).u32(commands.length)
  for (const command of commands) {
    writer.u8(command.version).string(command.principal).bytes(command.body).u32(command.blobs.length)
    for (const blob of command.blobs) writer.bytes(blob)
  }
  return writer.finish()
}

/** Decodes an entry, or throws a MalformedError. The bodies and blobs in the result are views into `bytes`. */
export function decodeEntry(bytes: Bytes): Entry {
  const reader = new ByteReader(bytes)
  const format = reader.u8()
  if (format !== version) throw new MalformedError(`an entry has version ${format}, but this build only knows version ${version}`)
  const kind = reader.u8()
  if (kind === 0) {
    reader.end()
    return { kind: 'noop' }
  }
  if (kind === sealKind) {
    const seal = sealShape.read(reader)
    reader.end()
    return { kind: 'seal', ...seal }
  }
  if (kind !== 1) throw new MalformedError(`unknown kind of entry: ${kind}`)
  const id = { node: reader.name(), boot: reader.u53(), nonce: reader.u53(), number: reader.u53() }
  const commands: Envelope[] = []
  for (let left = reader.count(envelopeBytesMin); left > 0; left--) commands.push(decodeEnvelope(reader))
  reader.end()
  return { kind: 'commands', id, commands }
}

function decodeEnvelope(reader: ByteReader): Envelope {
  const commandVersion = reader.u8()
  const principal = reader.name(principalBytesMax)
  const body = reader.bytes()
  let left = reader.count(4)
  // Nearly every command has exactly one blob. Pushing onto an empty array would reserve memory for several.
  const blobs = left === 0 ? [] : [reader.bytes()]
  while (--left > 0) blobs.push(reader.bytes())
  return { version: commandVersion, principal, body, blobs }
}

/** Returns an upper bound on the encoded size. */
export function envelopeBytes(command: Envelope): number {
  let bytes = envelopeBytesMin + command.principal.length * 3 + command.body.length
  for (const blob of command.blobs) bytes += 4 + blob.length
  return bytes
}
