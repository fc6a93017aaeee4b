/**
 * A transcript consists of commands. Each is followed by a line `----` and its output, up to a blank line. This is the
 * format of cockroachdb/datadriven, which etcd's raft also uses. Lines that begin with `#` are comments. The first
 * comment says what the file shows.
 */
interface Block {
  /** The comments and blank lines before the command. */
  readonly before: readonly string[]
  readonly command: string
  readonly line: number
}

/**
 * Runs the commands of a transcript, and returns the transcript with their new outputs. If a command is invalid, throws
 * an Error that names its line.
 */
export function replayed(source: string, run: (command: string) => readonly string[]): string {
  const lines = source.split('\n')
  if (!lines[0]?.startsWith('# ')) throw new Error('a transcript begins with a comment that says what it shows')
  const { blocks, after } = parse(lines)
  const written = blocks.flatMap(({ before, command, line }) => {
    try {
      return [...before, command, '----', ...run(command), '']
    } catch (error) {
      throw new Error(`line ${line}, ${command}: ${error instanceof Error ? error.message : String(error)}`, { cause: error })
    }
  })
  return `${[...written, ...after].join('\n').trimEnd()}\n`
}

function parse(lines: readonly string[]): { readonly blocks: readonly Block[]; readonly after: readonly string[] } {
  const blocks: Block[] = []
  let before: string[] = []
  for (let at = 0; at < lines.length; at++) {
    const command = lines[at] ?? ''
    if (command === '' || command.startsWith('#')) {
      before.push(command)
      continue
    }
    blocks.push({ before, command, line: at + 1 })
    before = []
    if (lines[at + 1] === '----') at = lines.indexOf('', at) === -1 ? lines.length : lines.indexOf('', at)
    else if (lines[at + 1] === '') at++
  }
  return { blocks, after: before }
}
