/**
 * The part of the state machine that handles subjects. It records which tree of keys the cluster uses, and how many
 * times each subject was forgotten. The keys themselves (node-keys.ts) are not part of the state, and no verdict
 * depends on them.
 *
 *   command = op u8 · tree 16 bytes (op 1), subject string (op 2), or subject string · key version u32 (op 3)
 */
import { bool, hex, MalformedError, record, u32, type ByteReader, type Bytes } from '@synod/codec'
import type { EncryptedData } from '@synod/event-record'
import type { Envelope } from '@synod/log'
import { formatLimits } from '../limits/event-limits.ts'
import { kindWriter, type CommandPart } from '../machine/command-kinds.ts'
import type { SlotBuilder } from '../machine/slot-builder.ts'
import type { Verdict } from '../machine/verdict.ts'
import { cellsWith, decodeCell, encodeCell, readCell } from '../read-side/cells.ts'
import type { ReadSide } from '../read-side/read-side.ts'
import type { NodeKeys } from './node-keys.ts'
import { treeIdBytes } from './tree-pages.ts'

export type SubjectCommand =
  /** Sets the key tree (key-tree.ts) that the cluster uses. Does nothing if the cluster already has one. */
  | { readonly op: 'use'; readonly tree: string }
  | { readonly op: 'forget'; readonly subject: string }
  /** Gives the subject a new key, but only if `keyVersion` is still the version of its current key. */
  | { readonly op: 'renew'; readonly subject: string; readonly keyVersion: number }

/** The state machine keeps this record for each subject that was forgotten at least once. */
export interface SubjectState {
  readonly count: number
  /** Whether the log contains data that was encrypted with the subject's current key. */
  readonly isKeyUsed: boolean
}

/**
 * The state that most forgotten subjects are in. They all share this one object, because there may be millions of them.
 */
const onceForgotten: SubjectState = { count: 1, isKeyUsed: false }

/** A Map cannot hold more entries than this. */
export const forgottenSubjectsMax = 2 ** 24

const ops = { use: 1, forget: 2, renew: 3 } as const
const treeCell = 'keys'
const cellPrefix = 'forgotten/'
const treeId = hex(treeIdBytes)
const subjectState = record<SubjectState>({ count: u32, isKeyUsed: bool })

export function encodeSubjectCommand(command: SubjectCommand): Bytes {
  const writer = kindWriter('subject').u8(ops[command.op])
  if (command.op === 'use') treeId.write(writer, command.tree)
  else writer.string(command.subject)
  if (command.op === 'renew') writer.u32(command.keyVersion)
  return writer.finish()
}

export class SubjectsPart implements CommandPart<SubjectCommand> {
  readonly decode = readSubjectCommand
  readonly #readSide: ReadSide
  readonly #builder: SlotBuilder
  readonly #keys: NodeKeys
  readonly #forgotten: Map<string, SubjectState>
  #tree: string | undefined
  /**
   * The key tree that `prepare` waits for: the one named by the first `use` command in the log. The cluster ignores
   * later `use` commands, so there is no need to wait for their trees.
   */
  #awaited: string | undefined

  /** `forgotten` is the same map that `keys` uses. */
  constructor(readSide: ReadSide, builder: SlotBuilder, keys: NodeKeys, forgotten: Map<string, SubjectState>) {
    this.#readSide = readSide
    this.#builder = builder
    this.#keys = keys
    this.#forgotten = forgotten
  }

  /** Whether the cluster has decided which keys to use. */
  get hasKeys(): boolean {
    return this.#tree !== undefined
  }

  /** How many subjects were forgotten at least once. */
  get forgottenCount(): number {
    return this.#forgotten.size
  }

  /** How many times the subject was forgotten. */
  keyVersionOf(subject: string): number {
    return this.#forgotten.get(subject)?.count ?? 0
  }

  async open(): Promise<void> {
    for await (const { key, value } of cellsWith(this.#readSide, cellPrefix))
      this.#remember(key.slice(cellPrefix.length), decodeCell(key, value, subjectState.read))
    this.#tree = await readCell(this.#readSide, treeCell, treeId.read)
    await this.#keys.open(this.#tree)
  }

  /** Fetches the keys that a `use` command names, so that the node has them when it applies the command. */
  prepare(command: SubjectCommand): Promise<void> | undefined {
    if (command.op !== 'use' || this.#tree !== undefined) return undefined
    this.#awaited ??= command.tree
    return this.#awaited === command.tree ? this.#keys.fetch(command.tree) : undefined
  }

  judge(_envelope: Envelope, command: SubjectCommand): Verdict {
    if (command.op === 'use') this.#use(command.tree)
    else if (this.forgottenCount >= forgottenSubjectsMax && !this.#forgotten.has(command.subject)) return { kind: 'tooManySubjects' }
    else if (command.op === 'forget') this.#forget(command.subject)
    else if (command.keyVersion === this.keyVersionOf(command.subject)) this.#renew(command.subject, command.keyVersion)
    return { kind: 'subjects', position: this.#builder.head }
  }

  /** Whether the data was encrypted with the subject's current key. */
  isCurrent({ subject, keyVersion }: EncryptedData): boolean {
    return keyVersion === this.keyVersionOf(subject)
  }

  /**
   * Called for each piece of encrypted data in the log. Marks the subject's current key as used, so that the next
   * request to forget the subject destroys that key.
   */
  onLogged({ subject, keyVersion }: EncryptedData): void {
    const known = this.#forgotten.get(subject)
    if (known?.count === keyVersion && !known.isKeyUsed) this.#set(subject, { ...known, isKeyUsed: true })
  }

  #use(tree: string): void {
    if (this.#tree !== undefined) return
    this.#tree = tree
    this.#builder.cell(
      treeCell,
      encodeCell((writer) => treeId.write(writer, tree)),
    )
    this.#keys.use(tree)
  }

  #forget(subject: string): void {
    const known = this.#forgotten.get(subject)
    if (known === undefined || known.isKeyUsed) this.#renew(subject, known?.count ?? 0)
  }

  #renew(subject: string, keyVersion: number): void {
    this.#set(subject, { count: keyVersion + 1, isKeyUsed: false })
    this.#keys.forget(subject, keyVersion)
  }

  #remember(subject: string, state: SubjectState): void {
    this.#forgotten.set(subject, state.count === 1 && !state.isKeyUsed ? onceForgotten : state)
  }

  #set(subject: string, state: SubjectState): void {
    this.#remember(subject, state)
    this.#builder.cell(
      cellPrefix + subject,
      encodeCell((writer) => subjectState.write(writer, state)),
    )
  }
}

/** Decodes a subject command. The reader must be positioned after the command's kind. Throws a MalformedError. */
export function readSubjectCommand(reader: ByteReader): SubjectCommand {
  const command = readChange(reader)
  reader.end()
  return command
}

function readChange(reader: ByteReader): SubjectCommand {
  const op = reader.u8()
  if (op === ops.use) return { op: 'use', tree: treeId.read(reader) }
  if (op !== ops.forget && op !== ops.renew) throw new MalformedError(`an unknown change of subjects: ${op}`)
  const subject = reader.string(formatLimits.subjectBytesMax)
  return op === ops.forget ? { op: 'forget', subject } : { op: 'renew', subject, keyVersion: reader.u32() }
}
