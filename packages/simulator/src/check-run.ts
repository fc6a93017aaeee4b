/**
 * The checks at the end of a run. They read the log from one node, and compare it with all nodes and their disks, with
 * a sequential model, and with what the clients saw.
 */
import { asError } from '@synod/codec'
import type { StoredRecord } from '@synod/event-record'
import { readCommand } from '@synod/events'
import { decodeEntry, StoreError, type Entry } from '@synod/log'
import { checkAges } from './checkers/ages.ts'
import { checkHistory } from './checkers/check-history.ts'
import { checkSeen } from './checkers/exactly-once.ts'
import type { SeenEvent, WitnessEvent } from './checkers/history.ts'
import { checkGroup, type GroupEnd } from './checkers/groups.ts'
import { checkPersonalData, findForgottenKey } from './checkers/personal-data.ts'
import { LogModel, type ModelEvent } from './checkers/log-model.ts'
import { matchesFilter } from './checkers/matching.ts'
import type { StreamChange } from './checkers/retention-model.ts'
import { checkRetention } from './checkers/retention.ts'
import { logReadMs, type Run } from './run.ts'
import { keyOf } from './workload/group-consumer.ts'
import { seen } from './workload/sim-event.ts'
import type { Archive } from './world/archive.ts'
import { hasLostKeys } from './liveness.ts'
import { toVersion1 } from './world/next-build.ts'
import type { Serving, SimNode } from './world/sim-node.ts'

const pageEvents = 4096
const checkMsMax = 60_000
/** The time limit for a node to delete the key of a forgotten subject from its disk. */
const deleteMsMax = 5_000

export async function checkRun(run: Run): Promise<void> {
  const { world, onViolation } = run
  if (hasLostKeys(run)) return run.tally.mark('clusters without keys')
  let isDone = false
  let failure: Error | undefined
  check(run)
    .catch((error: unknown) => (failure = asError(error)))
    .finally(() => (isDone = true))
  // The checks read the log twice: once as events, and once as slots.
  const msMax = checkMsMax + 2 * logReadMs(run)
  if (!(await world.runUntil(() => isDone, msMax)))
    onViolation({ kind: 'liveness', message: `the final reads did not end within ${msMax} ms` })
  if (failure !== undefined) throw failure
}

async function check(run: Run): Promise<void> {
  const { asked, archive, onViolation, history, retention, boundaries, subscribers } = run
  // This stops the ticks, so that no event expires while the nodes are compared.
  for (const { serving } of asked.nodes) serving?.ticking?.stop()
  const servings = asked.nodes.flatMap(({ serving }) => serving ?? [])
  const [serving] = servings
  if (serving === undefined) throw new Error('no node of the quorum is up')
  const { applied, pages } = await readAtSameSlot(run, servings)
  // Read the group's state before the log. A tick that is still in flight may hide an event, which the group then
  // skips. The checks accept the skipped event only if they find the tick in the log.
  const groupEnd = await readGroupEnd(run, serving)
  const log = await readLog(serving, archive, 1)
  // Also read the slots that a node has applied in the meantime. An append can be decided after its client has given
  // up, and subscribers may already have received its events.
  while (servings.some((other) => other.log.status().applied > log.length)) {
    await run.world.sleep(50)
    log.push(...(await readLog(serving, archive, log.length + 1)))
  }
  const model = new LogModel(run.plan.machineLimits)
  const answered = runModel(run, model, log, 1, applied)
  const visible = model.events.filter(({ hiddenAfter }) => hiddenAfter === undefined).map(seen)
  for (const [at, events] of pages.entries()) {
    const name = servings[at]?.simProcess.name ?? ''
    compare(run, visible, events.map(seen), name)
    for (const violation of checkPersonalData(name, events, model)) onViolation(violation)
  }
  // The log may have grown since the events were read from the nodes. Run the model on those later slots too.
  checkAnswered(run, answered + runModel(run, model, log, applied + 1, log.length), log.length)
  run.tally.add('hidden events', model.events.filter(({ hiddenAfter }) => hiddenAfter !== undefined).length)
  const { agreement, plan } = run
  for (const violation of checkAges(model.events, { appliedAtMs: (slot) => agreement.appliedAtMs(slot), driftMax: plan.driftMax }))
    onViolation(violation)
  const events = model.events.map((event) => ({ ...seen(event), ...hiddenAs(event, run, model) }))
  if (groupEnd !== undefined) checkConsumers(run, groupEnd, events)
  const changesOf = (stream: string): readonly StreamChange[] => model.changesOf(stream)
  const operations = [...history, ...retention.operations]
  const { appends: boundary, queries } = boundaries
  for (const violation of checkRetention(retention.changes, [...operations, ...queries], changesOf)) onViolation(violation)
  const subscriptions = subscribers.flatMap(({ connections }) => connections)
  const refusals = [...boundaries.refusals, ...retention.refusals]
  for (const violation of checkHistory({ operations, boundary, queries, refusals, subscriptions }, events)) onViolation(violation)
  await checkKeys(run, model)
  // This must be the last check. It opens the disks itself, and after that, the nodes can no longer use them.
  checkDisks(run, log)
}

function hiddenAs(
  { stream, hiddenAfter, hiddenIn = 0, isFirstAfterDelete }: ModelEvent,
  { agreement }: Run,
  model: LogModel,
): Partial<WitnessEvent> {
  if (hiddenAfter === undefined) return isFirstAfterDelete ? { isFirstAfterDelete } : {}
  const isTombstoned = model.changesOf(stream).at(-1)?.state === 'tombstoned'
  return { hiddenAfter, hiddenSince: agreement.appliedAt(hiddenIn) ?? -Infinity, isFirstAfterDelete, isTombstoned }
}

/**
 * Reads from each node all events that are visible as of the slot `applied`. Waits until all nodes have applied the
 * same slots, and starts over if a later slot may have changed the events during the read.
 */
async function readAtSameSlot(
  { world, archive }: Run,
  servings: readonly Serving[],
): Promise<{ applied: number; pages: StoredRecord[][] }> {
  const applied = (): number | undefined => {
    const [first, ...others] = servings.map(({ log }) => log.status().applied)
    return others.every((other) => other === first) ? first : undefined
  }
  for (;;) {
    const before = applied()
    if (before !== undefined) {
      const pages = await Promise.all(servings.map(readAll))
      const later = await Promise.all(servings.map((serving) => readLog(serving, archive, before + 1)))
      if (!later.flat().some(mayChangeEvents)) return { applied: before, pages }
    }
    await world.sleep(50)
  }
}

/**
 * Ignores consumer group commands, which never change events. Otherwise, the groups' heartbeats could keep making
 * `readAtSameSlot` start over.
 */
function mayChangeEvents({ entry }: LogSlot): boolean {
  return entry.kind === 'commands' && entry.commands.some((command) => readCommand(toVersion1(command))?.kind !== 'group')
}

interface SeenGroupEnd extends Omit<GroupEnd, 'wanted'> {
  readonly parked: readonly (SeenEvent & { readonly reason: string })[]
}

async function readGroupEnd({ group }: Run, { events }: Serving): Promise<SeenGroupEnd | undefined> {
  if (group === undefined || events === undefined) return undefined
  const before = await events.groups.get(group.group)
  const parked: (SeenEvent & { reason: string })[] = []
  for (let after = 0; ; after = parked.at(-1)?.position ?? after) {
    const page = await events.groups.parked(group.group, { after, limit: pageEvents })
    if (page.length === 0) break
    parked.push(...page.map(({ event, reason }) => ({ ...seen(event), reason })))
  }
  const after = await events.groups.get(group.group)
  return { settled: before.settled, parked, parkedCounts: [before.parked, after.parked] }
}

function checkConsumers({ group, onViolation }: Run, end: SeenGroupEnd, all: readonly (WitnessEvent & SeenEvent)[]): void {
  const { group: name, definition, history } = group!
  const wanted = all
    .filter((event) => matchesFilter(event, definition.filter ?? {}))
    .map((event) => ({ ...event, key: keyOf(definition, event) }))
  for (const violation of checkGroup(name, history, { ...end, wanted })) onViolation(violation)
  const shown = [...history.deliveries.map(({ event }) => event), ...end.parked]
  for (const violation of checkSeen(`group ${name}`, shown, { events: all })) onViolation(violation)
}

async function readAll({ events }: Serving): Promise<StoredRecord[]> {
  const all: StoredRecord[] = []
  for (;;) {
    const from = (all.at(-1)?.position ?? 0) + 1
    const page: readonly StoredRecord[] = (await events?.readAll({ from, limit: pageEvents, consistency: 'local' })) ?? []
    if (page.length === 0) return all
    all.push(...page)
  }
}

/** Checks that the forgotten keys are gone from the disks of the serving nodes. */
async function checkKeys({ world, asked, onViolation }: Run, { subjects }: LogModel): Promise<void> {
  const until = world.now + deleteMsMax
  for (const { id, disk } of asked.nodes) {
    const find = () => findForgottenKey(disk.keys.contents, subjects)
    while (find() !== undefined && world.now < until) await world.sleep(50)
    const { subject, keyVersion } = find() ?? {}
    if (subject === undefined) continue
    const message = `${deleteMsMax} ms later, the disk of ${id} still has the key of ${subject} that was forgotten as number ${keyVersion}`
    onViolation({ kind: 'personal data', message })
  }
}

interface LogSlot {
  readonly entry: Entry
  readonly bytes: Uint8Array
}

/** Reads a node's log from the slot `from` to its end. Reclaimed slots come from the archive. */
async function readLog({ log }: Serving, archive: Archive, from: number): Promise<LogSlot[]> {
  const slots: LogSlot[] = []
  const next = (): number => from + slots.length
  for (;;) {
    try {
      for await (const { slot, entry, bytes } of log.entries(next())) {
        if (slot !== next()) throw new Error(`slot ${slot} came instead of slot ${next()}`)
        slots.push({ entry, bytes })
      }
      return slots
    } catch (error) {
      const isReclaimed = error instanceof StoreError && error.code === 'reclaimed'
      if (!isReclaimed || archive.entry(next()) === undefined) throw error
    }
    for (let bytes = archive.entry(next()); bytes !== undefined; bytes = archive.entry(next()))
      slots.push({ entry: decodeEntry(bytes), bytes })
  }
}

function compare({ onViolation }: Run, visible: readonly SeenEvent[], read: readonly SeenEvent[], node: string): void {
  const at = Array.from({ length: Math.max(visible.length, read.length) }).findIndex(
    (_, index) => JSON.stringify(visible[index]) !== JSON.stringify(read[index]),
  )
  if (at >= 0)
    onViolation({
      kind: 'agreement',
      message: `visible event ${at + 1} is ${JSON.stringify(visible[at])} in the log, but ${JSON.stringify(read[at])} on ${node}`,
    })
}

/** Executes the slots `from` to `to` in the model, and returns the number of commands that the model answered. */
function runModel({ agreement, onViolation }: Run, model: LogModel, log: readonly LogSlot[], from: number, to: number): number {
  let answered = 0
  for (let slot = from; slot <= to; slot++) {
    const entry = log[slot - 1]?.entry
    if (entry === undefined) throw new Error(`slot ${slot} was applied, but the log ends at ${log.length}`)
    for (const [command, answer] of model.applySlot(slot, entry)) {
      const known = agreement.answers.get(`${slot}/${command}`)
      answered++
      if (answer === undefined ? known === undefined : known?.answer !== answer)
        onViolation({
          kind: 'verdict',
          message: `command ${command} of slot ${slot}: ${known?.node ?? 'nobody'} answered ${known?.answer}, but the model answered ${answer}`,
        })
    }
  }
  return answered
}

function checkAnswered({ agreement, onViolation }: Run, answered: number, slots: number): void {
  if (answered !== agreement.answers.size && agreement.slots <= slots)
    onViolation({ kind: 'verdict', message: `${agreement.answers.size} commands were executed, but the model executed ${answered}` })
}

/**
 * Checks that every decided slot on every node's disk matches the log. This includes nodes that the simulator has
 * frozen. If a node has reclaimed a slot, the copy in the archive is checked instead. Slots after the seal of an epoch
 * do not belong to the log, and are not checked. The ends of the epochs are taken from the disk with the latest epoch,
 * because a frozen node may have missed some seals.
 */
function checkDisks({ nodes, archive, onViolation }: Run, log: readonly LogSlot[]): void {
  const chains = nodes.flatMap(({ disk }) => disk.chain ?? [])
  const chain = chains.toSorted((one, other) => other.current.configuration.epoch - one.current.configuration.epoch)[0]!
  for (const node of nodes) {
    if (node.isWiped) continue
    const { content } = node.disk
    for (const { epoch, decidedThrough } of content.takeOver(node.id, undefined).epochs) {
      const base = chain.of(epoch)?.base ?? 0
      const through = Math.min(base + decidedThrough, chain.endOf(epoch) ?? Infinity)
      const wrong = firstMismatch(node, epoch, base, through, { archive, log })
      if (wrong === undefined) continue
      onViolation({ kind: 'agreement', message: `slot ${wrong.slot} is decided on the disk of ${node.id}, but ${wrong.what}` })
      break
    }
  }
}

function firstMismatch(
  { disk }: SimNode,
  epoch: number,
  base: number,
  through: number,
  { archive, log }: { readonly archive: Archive; readonly log: readonly LogSlot[] },
): { readonly slot: number; readonly what: string } | undefined {
  const held = new Map<number, Uint8Array>()
  for (let next = base + 1; next <= through; next++) {
    if (disk.wasReclaimed(next)) continue
    for (const { index, entry } of disk.content.slots(epoch, next - base, through - base, Number.MAX_SAFE_INTEGER))
      held.set((next = base + index), entry)
  }
  for (let slot = base + 1; slot <= through; slot++) {
    const bytes = disk.wasReclaimed(slot) ? archive.entry(slot) : held.get(slot)
    if (bytes === undefined) return { slot, what: 'is missing there' }
    // A slot that is missing from `log` is not an error: it was decided after the log had been read.
    if (Buffer.compare(log[slot - 1]?.bytes ?? bytes, bytes) !== 0) return { slot, what: 'differs from the log' }
  }
  return undefined
}
