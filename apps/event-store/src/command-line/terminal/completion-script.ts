/**
 * Creates shell completion scripts from commander's definitions, so that they always match the command line. The
 * scripts are static: no process runs at each key press. (@bomb.sh/tab also supports commander, but runs the program
 * each time and cannot complete file names, which `--config` and `--from-file` need. omelette does not support
 * commander.)
 */
import type { Argument, Command, Option } from 'commander'
import { quoteForShell } from '../../quote-for-shell.ts'

export const shells = ['bash', 'zsh', 'fish'] as const
export type Shell = (typeof shells)[number]

interface CommandWords {
  /** For example `['streams', 'info']`. */
  readonly path: readonly string[]
  readonly description: string
  readonly options: readonly OptionWords[]
  /** The words that may follow the command: its subcommands, or the values that its arguments allow. */
  readonly words: readonly string[]
  /** Whether the command has subcommands. */
  readonly hasSubcommands: boolean
  /** Whether the command takes a path as an argument. */
  readonly takesFile: boolean
}

interface OptionWords {
  readonly flag: string
  readonly description: string
  readonly takes: 'nothing' | 'anything' | 'file' | readonly string[]
}

export function completionScript(shell: Shell, program: Command): string {
  const commands = wordsOf(program, [])
  const all = commands.map((command) =>
    command.path.join() === 'help' ? { ...command, words: namesOf(commands).filter((name) => name !== 'help') } : command,
  )
  const name = program.name()
  return shell === 'bash' ? bash(name, all) : shell === 'zsh' ? zsh(name, all) : fish(name, all)
}

/**
 * Returns the completion words for all commands under `parent`, depth first: each command comes before its subcommands.
 */
function wordsOf(parent: Command, before: readonly string[]): CommandWords[] {
  const help = parent.createHelp()
  return help.visibleCommands(parent).flatMap((command): CommandWords[] => {
    const path = [...before, command.name()]
    // Leave out the `help` subcommands, because they show the same text as --help.
    const inside = wordsOf(command, path).filter((words) => words.path.at(-1) !== 'help')
    const words = {
      path,
      description: command.description(),
      options: help.visibleOptions(command).flatMap(toOptionWords),
      words: [...namesOf(inside), ...command.registeredArguments.flatMap((argument: Argument) => argument.argChoices ?? [])],
      hasSubcommands: inside.length > 0,
      takesFile: command.registeredArguments.some((argument) => ['file', 'folder'].includes(argument.name())),
    }
    return [words, ...inside]
  })
}

/** Returns the names of the outermost commands in this list, without their subcommands. */
function namesOf(commands: readonly CommandWords[]): string[] {
  const depth = Math.min(...commands.map(({ path }) => path.length))
  return commands.filter(({ path }) => path.length === depth).map(({ path }) => path.at(-1) ?? '')
}

function toOptionWords(option: Option): OptionWords[] {
  if (option.long === undefined || option.long === null) return []
  const takesValue = option.required || option.optional
  const isFile = /<(file|folder)>/.test(option.flags)
  const takes = !takesValue ? 'nothing' : (option.argChoices ?? (isFile ? 'file' : 'anything'))
  return [{ flag: option.long, description: option.description, takes }]
}

function bash(name: string, commands: readonly CommandWords[]): string {
  const files = `local IFS=$'\\n'; COMPREPLY=($(compgen -f -- "$current")); `
  const values = commands.flatMap((command) =>
    command.options.flatMap(({ flag, takes }) => {
      if (takes === 'nothing') return []
      const reply = takes === 'file' ? files : takes === 'anything' ? '' : `COMPREPLY=($(compgen -W '${takes.join(' ')}' -- "$current")); `
      return `    '${command.path.join(' ')} ${flag}') ${reply}return ;;`
    }),
  )
  const paths = `if [[ $current != -* ]]; then ${files}return; fi; `
  const words = commands.map(
    (command) =>
      `    '${command.path.join(' ')}') ${command.takesFile ? paths : ''}words='${[...command.options.map(({ flag }) => flag), ...command.words].join(' ')}' ;;`,
  )
  const outer = commands.filter(({ hasSubcommands }) => hasSubcommands).map(({ path }) => path.join(' '))
  return `# bash completion of ${name}: eval "$(${name} completion bash)"
_${name}() {
  local current="\${COMP_WORDS[COMP_CWORD]}" previous="\${COMP_WORDS[COMP_CWORD-1]}" command='' words='' word
  COMPREPLY=()
  # In --option=value, the equals sign is a word of its own.
  if [[ $current == = ]]; then current=''; elif [[ $previous == = ]]; then previous="\${COMP_WORDS[COMP_CWORD-2]}"; fi
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [[ $word == -* ]]; then continue; fi
    if [[ -n $command ]]; then command="$command $word"; break; fi
    command=$word
    case "$command" in ${outer.join('|')}) ;; *) break ;; esac
  done
  case "$command $previous" in
${values.join('\n')}
  esac
  case "$command" in
    '') words='${[...namesOf(commands), '--help'].join(' ')}' ;;
${words.join('\n')}
  esac
  compopt +o filenames 2>/dev/null # a command gets no slash, even if a folder has the same name
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o filenames -F _${name} ${name}
`
}

function zsh(name: string, commands: readonly CommandWords[]): string {
  const option = ({ flag, description, takes }: OptionWords): string => {
    const action =
      takes === 'nothing' ? '' : takes === 'file' ? ':file:_files' : takes === 'anything' ? ':value:' : `:value:(${takes.join(' ')})`
    const text = description.replace(/[[\]:\\]/g, '\\$&')
    return quoteForShell(`*${flag}${takes === 'nothing' ? '' : '='}[${text}]${action}`)
  }
  const described = (some: readonly CommandWords[]): string =>
    some.map(({ path, description }) => `    ${quoteForShell(`${path.at(-1)}:${description.replaceAll(':', '\\:')}`)}`).join('\n')
  const caseOf = ({ path, options, words, takesFile }: CommandWords): string => {
    // Always declare arguments (`*:argument:`). Otherwise, zsh stops completing options once an argument has been
    // typed.
    const offered = takesFile ? '_files' : `(${words.join(' ')})`
    return `    ${path.at(-1)}) _arguments -S ${options.map(option).join(' ')} '*:argument:${offered}' ;;`
  }
  const outer = commands.filter(({ path }) => path.length === 1)
  const cases = outer.map((command) => {
    if (!command.hasSubcommands) return caseOf(command)
    const inside = commands.filter(({ path }) => path.length === 2 && path[0] === command.path[0])
    return `    ${command.path[0]})
  commands=(
${described(inside)}
  )
  if (( CURRENT == 2 )); then
    _describe command commands
    return
  fi
  command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
${inside.map(caseOf).join('\n')}
  esac ;;`
  })
  return `#compdef ${name}
# zsh completion of ${name}: eval "$(${name} completion zsh)"
_${name}() {
  local -a commands=(
${described(outer)}
  )
  if (( CURRENT == 2 )); then
    _describe command commands
    return
  fi
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
${cases.join('\n')}
  esac
}
# Without a startup file that calls compinit, zsh has no compdef.
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _${name} ${name}
`
}

function fish(name: string, commands: readonly CommandWords[]): string {
  const quoted = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`
  const after = (words: readonly string[]): string => `-n "__${name}_after '${words.join(' ')}'"`
  const lines = commands.flatMap((command) => {
    const { path, words, hasSubcommands, takesFile } = command
    const inside = after([...path, '*'])
    const options = command.options.map(({ flag, description, takes }) => {
      const value = takes === 'nothing' ? '' : takes === 'file' ? ' -r -F' : takes === 'anything' ? ' -x' : ` -x -a '${takes.join(' ')}'`
      return `complete -c ${name} ${inside} -l ${flag.slice(2)}${value} -d ${quoted(description)}`
    })
    const offered = words.length === 0 || hasSubcommands ? [] : [`complete -c ${name} ${inside} -a '${words.join(' ')}'`]
    const files = takesFile ? [`complete -c ${name} ${inside} -F`] : []
    const itself = `complete -c ${name} ${after([...path.slice(0, -1), ''])} -a ${path.at(-1)} -d ${quoted(command.description)}`
    return [itself, ...options, ...offered, ...files]
  })
  return `# fish completion of ${name}: ${name} completion fish | source
function __${name}_after -d 'Checks whether the words before the cursor, without options, match a pattern'
  set -l words (commandline -opc | string match -v -- '-*')
  string match -q -- "$words[1] $argv" "$words "
end
complete -c ${name} -f
${lines.join('\n')}
`
}
