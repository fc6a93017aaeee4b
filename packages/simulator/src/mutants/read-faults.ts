/**
 * Reads the files in the folder `faults`. Empty lines separate the faults, and lines that begin with # are comments. A
 * fault consists of its name, the rule that it breaks, its changes, and its killers (`planted-fault.ts`):
 *
 *     repetition-executed
 *     an entry is executed at most once (bug 16)
 *     switch repetition-executed: true
 *     seeds basic 100
 *     explorer one leader change
 *     test packages/log executed-entries.test.ts: is executed at most once
 */
import { readFileSync } from 'node:fs'
import type { Mode } from '../cores/index.ts'
import { explorations } from './explorations.ts'
import type { Change, Killer, PlantedFault } from './planted-fault.ts'

export function readFaults(file: string): readonly PlantedFault[] {
  const text = readFileSync(new URL(`faults/${file}.txt`, import.meta.url), 'utf8').replaceAll(/^#.*\n/gm, '')
  const faults = text.split(/\n{2,}/).map((fault) => fault.trim())
  return faults.filter((fault) => fault !== '').map(toFault)
}

function toFault(text: string): PlantedFault {
  const [name = '', breaks = '', ...lines] = text.split('\n')
  const changes: Change[] = []
  const killers: Killer[] = []
  for (const line of lines) {
    const change = toChange(line)
    const killer = toKiller(line)
    if (change !== undefined) changes.push(change)
    else if (killer !== undefined) killers.push(killer)
    else throw new SyntaxError(`this line of the planted fault ${name} is neither a switch nor a killer: ${line}`)
  }
  return { name, breaks, changes, killers }
}

/** Reads `switch <name>: <replacement>` or `switch <name>: <form> becomes <replacement>`. */
export function toChange(line: string): Change | undefined {
  const [, switchName, form, replacement] = /^switch (\S+): (?:(.+?) becomes )?(.+)$/.exec(line) ?? []
  return switchName === undefined ? undefined : { switchName, replacement: replacement!, ...(form !== undefined && { form }) }
}

function toKiller(line: string): Killer | undefined {
  const [, mode, seedsMax] = /^seeds (\w+) (\d+)$/.exec(line) ?? []
  if (mode !== undefined) return { by: 'seeds', mode: mode as Mode, seedsMax: Number(seedsMax) }
  const [, folder, file, test] = /^test (\S+) (\S+): (.+)$/.exec(line) ?? []
  if (folder !== undefined) return { by: 'test', folder, file: file!, test: test! }
  const bounds = line.startsWith('explorer ') ? explorations[line.slice('explorer '.length)] : undefined
  return bounds && { by: 'explorer', bounds }
}
