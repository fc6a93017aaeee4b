/** Helpers that several commands share. */
import { Option, type Command } from 'commander'
import { localPath, nodeUrls, seconds } from './option-values.ts'

export const defaultNodes = ['http://127.0.0.1:2113', 'http://127.0.0.1:2114', 'http://127.0.0.1:2115']
/** The largest value for options that take a count. */
export const countMax = 999_999_999

/**
 * The `--token-file` option. There is no option for the token itself, because other users of the machine can see
 * command-line arguments.
 */
export const tokenFile = [
  '--token-file <file>',
  'file with your token, if the nodes ask for one (default: the token in SYNOD_TOKEN)',
  localPath,
] as const

export interface ClusterOptionDefaults {
  /** The default of `--timeout`, in seconds. 0 means that the command sends its request only once. */
  readonly timeout?: number
}

/** Adds the options of all commands that talk to a cluster. */
export function clusterOptions(command: Command, { timeout = 30 }: ClusterOptionDefaults = {}): Command {
  return configOption(command)
    .addOption(
      new Option('--nodes <urls>', 'URLs of nodes, separated by commas; one is enough')
        .argParser(nodeUrls)
        .default(defaultNodes, 'ports 2113 to 2115 of this machine')
        .env('SYNOD_NODES'),
    )
    .option(...tokenFile)
    .addOption(timeoutOption(timeout))
    .option('--json', 'print JSON lines for programs, including errors (docs/command-line.md)')
}

/** Adds `--config`, which says where the nodes are and which authority has signed their certificates. */
export function configOption(command: Command): Command {
  return command
    .option('--config <file>', 'config file of a node: connect to the members it lists and, with HTTPS, trust its authority', localPath)
    .hook('preAction', async (_, asked) => {
      const { config } = asked.opts<{ readonly config?: string }>()
      if (config === undefined) return
      const { useConfig } = await import('./use-config.ts')
      useConfig(asked, config)
    })
}

export function timeoutOption(value: number): Option {
  return new Option('--timeout <seconds>', 'how long to keep trying if no node answers')
    .argParser(seconds)
    .default(value, value === 0 ? 'ask once' : String(value))
}

/**
 * Wraps the action of a command that talks to a cluster. The wrapper ends the process with the exit code that the
 * action returns, without waiting for sockets that are still closing. All output has been written by then.
 */
export function exitAfter<A extends readonly unknown[]>(action: (...given: A) => Promise<number>): (...given: A) => Promise<void> {
  return async (...given) => process.exit(await action(...given))
}

/** Like `exitAfter`, but only sets the exit code, and lets the process end when it has nothing left to do. */
export function setExitCode<A extends readonly unknown[]>(action: (...given: A) => Promise<number>): (...given: A) => Promise<void> {
  return async (...given) => {
    process.exitCode = await action(...given)
  }
}

export function isOrAre(names: readonly string[]): string {
  return names.length === 1 ? 'is' : 'are'
}

export function examples(...lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  ${line}`).join('\n')}`
}
