/** Puts the commands together into the program `synod`. The code of a command is loaded only when it is used. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Argument, Command, CommanderError, Option } from 'commander'
import { exitCodes } from '../exit-codes.ts'
import type { InitOptions } from './cluster/init.ts'
import { addBackups } from './backup/backup-commands.ts'
import type { RunNodeOptions } from '../node/run-node.ts'
import type { StartCommandOptions } from '../supervisor/start.ts'
import { addAppend, addAppendWrites } from './append/append-commands.ts'
import { addAccess } from './access/access-commands.ts'
import type { AuditOptions } from './cluster/audit.ts'
import { addCertificates } from './access/certificate-commands.ts'
import { addChanges, addLimits } from './cluster/change-commands.ts'
import { UsageError } from './command-errors.ts'
import { clusterOptions, configOption, countMax, examples, timeoutOption, tokenFile, exitAfter, setExitCode } from './command-parts.ts'
import type { CompareOptions } from './cluster/compare.ts'
import { completionScript, shells, type Shell } from './terminal/completion-script.ts'
import { addGroups } from './groups/group-commands.ts'
import { integer, localPath, lockPath, nodeUrl, notEmpty, refuseSecondValues, seconds, wordOption } from './option-values.ts'
import { addRead, addSubscribe } from './read/read-commands.ts'
import type { ClusterOptions } from './run-command.ts'
import type { StatusCommandOptions } from './cluster/status.ts'
import { addStreams } from './streams/stream-commands.ts'
import { addSubjects } from './streams/subject-commands.ts'
import { hideCredentials } from './terminal/hide-credentials.ts'
import { completePartialWrites } from './terminal/output.ts'
import { version } from '../version.ts'

/** Runs the command line and sets the exit code. */
export async function runProgram(): Promise<void> {
  // By default, a command runs to its end even if the reader of its output has gone away (`synod start | head -1`).
  // Only the commands that talk to a cluster stop early in that case (see run-command.ts).
  let outputError: NodeJS.ErrnoException | undefined
  process.stdout.on('error', (error) => (outputError ??= error))
  completePartialWrites(process.stdout)
  // If standard error has no reader, messages are lost, but the exit code still reports the failure.
  process.stderr.on('error', () => undefined)
  await parseAndRun()
  await nextTurn() // the error of the last write arrives a moment later
  if (outputError === undefined || outputError.code === 'EPIPE') return
  process.stderr.write(`error: the output cannot be written: ${outputError.message}\n`)
  process.exitCode ||= exitCodes.failure
}

/** Runs the command that the arguments name, and reports usage errors, including those that commander cannot detect. */
async function parseAndRun(): Promise<void> {
  let isJson = false
  const program = createProgram().hook('preAction', (_, command) => {
    isJson = command.getOptionValue('json') === true
    // Node.js decodes arguments as UTF-8, and silently replaces invalid bytes with U+FFFD.
    if (process.argv.slice(2).some((argument) => argument.includes('\uFFFD')))
      throw new UsageError(
        'an argument is not UTF-8, or contains U+FFFD: convert it to UTF-8. Pass binary data on standard input. If a name really contains U+FFFD, use the HTTP API',
      )
  })
  try {
    await program.parseAsync()
  } catch (error) {
    if (error instanceof CommanderError) {
      // Commander has already printed the message. Asking for help is not an error.
      process.exitCode = error.exitCode === 0 ? exitCodes.ok : exitCodes.usage
    } else if (error instanceof UsageError) {
      const { reportError } = await import('./run-command.ts')
      reportError(error, isJson)
      process.exitCode = error.exitCode
    } else throw error
  }
}

export function createProgram(): Command {
  const program = new Command('synod')
    .description('A replicated, append-only event store: a cluster of nodes, each with its own Postgres')
    .version(version, '--version', 'print the version')
    .exitOverride()
    .configureOutput({ outputError: (message, write) => write(hideCredentials(message)) })
    .showHelpAfterError('(see synod --help)')
    .addHelpText(
      'after',
      '\nExit codes: 0 ok, 1 failure, 2 usage error, 3 conflict, 4 no such stream or group, 69 unavailable, 70 a node failed,\n' +
        '77 no permission, 78 a node refuses its store or configuration, 130 interrupted. See docs/command-line.md for more.',
    )
  addAppend(program)
  addAppendWrites(program)
  addRead(program)
  addSubscribe(program)
  addStreams(program)
  addSubjects(program)
  addGroups(program)
  addStatus(program)
  addDoctor(program)
  addAudit(program)
  addCompare(program)
  addChanges(program)
  addLimits(program)
  addStart(program)
  addDemo(program)
  addNode(program)
  addInit(program)
  addCertificates(program)
  addAccess(program)
  addBackups(program)
  addCompletion(program)
  return refuseSecondValues(program)
}

function addStatus(program: Command): void {
  clusterOptions(program.command('status'), { timeout: 0 })
    .description('Shows the role, state and progress of every node, updated continuously at a terminal')
    .option('--once', 'print once, after measuring the append rate for one second')
    .option('--interval <seconds>', 'seconds between updates, which ignore --timeout (default: 1 at a terminal)', seconds)
    .addHelpText('after', examples('synod status', 'synod status --once --json', 'synod status --nodes http://10.0.0.1:2113'))
    .action(exitAfter(async (options: StatusCommandOptions) => (await import('./cluster/status.ts')).status(options)))
}

function addDoctor(program: Command): void {
  clusterOptions(program.command('doctor'), { timeout: 0 })
    .description('Says what is wrong with a cluster, what that means, and which commands fix it')
    .addHelpText('after', examples('synod doctor', 'synod doctor --nodes http://10.0.0.1:2113', 'synod doctor --json'))
    .action(exitAfter(async (options: ClusterOptions) => (await import('./doctor/doctor.ts')).doctor(options)))
}

function addAudit(program: Command): void {
  clusterOptions(program.command('audit'))
    .description('Shows who asked for which changes: deletions, forgotten subjects, metadata, groups, limits and, for a stream, appends')
    .argument('[stream]', 'name of a stream (default: everything except for appends)')
    .option('--limit <count>', 'maximum number of changes to print', integer(1, countMax), 20)
    .addHelpText('after', examples('synod audit', 'synod audit order-7', 'synod audit --limit 1000 --json'))
    .action(
      exitAfter(async (stream: string | undefined, options: AuditOptions) => (await import('./cluster/audit.ts')).audit(stream, options)),
    )
}

function addStart(program: Command): void {
  program
    .command('start')
    .description('Runs a cluster on this machine: nodes and their Postgres servers, supervised')
    .option('--nodes <count>', 'number of nodes (default: 3, or the number in the existing cluster)', integer(1, 15))
    .option('--port <port>', 'HTTP port of the first node; the cluster also uses ports up to 114 above it', integer(1, 65_535), 2113)
    .option(
      '--host <address>',
      'address to listen on; unless it is loopback, clients need HTTPS and a token, which are set up for you',
      notEmpty,
      '127.0.0.1',
    )
    .option('--transport <name>', 'tcp, nats (the server in NATS_URL, or one started for you), or a package', 'tcp')
    .addOption(
      new Option('--consensus <package>', 'consensus package of a new cluster (default: @synod/consensus-paxos)').env('SYNOD_CONSENSUS'),
    )
    .option('--allow-consensus <package...>', 'your own consensus packages that synod switch may use from now on')
    .option('--allow-origin <origin...>', 'origins of web pages that may use the nodes, such as http://localhost:5173')
    .option('--allow-host <name...>', 'host names that clients may use, in addition to IP addresses and localhost')
    .addOption(wordOption('--paxos <mode>', 'mode of Paxos: basic or multi', ['basic', 'multi']).env('SYNOD_PAXOS'))
    .option('--no-restart', 'do not restart nodes that exit')
    .option('--keep-history <id...>', 'nodes that join consensus even if their stores may have lost writes or have diverged')
    .addHelpText(
      'after',
      examples(
        'synod start',
        'synod start --nodes 5 --port 3000',
        'synod start --transport nats',
        'SYNOD_DATA=/srv/synod synod start --paxos basic',
      ),
    )
    .action(setExitCode(async (options: StartCommandOptions) => (await import('../supervisor/start.ts')).start(options)))
}

function addCompare(program: Command): void {
  configOption(program.command('compare'))
    .description("Finds the first event at which two nodes differ, reading each node's own store")
    .argument('<url>', 'URL of one node', nodeUrl)
    .argument('<other>', 'URL of the other node', nodeUrl)
    .option('--from <position>', 'position to begin with', integer(1, Number.MAX_SAFE_INTEGER), 1)
    .option(...tokenFile)
    .addOption(timeoutOption(30))
    .option('--json', 'print JSON lines for programs, including errors (docs/command-line.md)')
    .addHelpText('after', examples('synod compare http://10.0.0.1:2113 http://10.0.0.2:2113'))
    .action(
      exitAfter(async (one: string, other: string, options: CompareOptions) =>
        (await import('./cluster/compare.ts')).compare(one, other, options),
      ),
    )
}

type NodeCommandOptions = Omit<RunNodeOptions, 'configFile'> & { readonly config: string }

function addNode(program: Command): void {
  program
    .command('node')
    .description('Runs one node in this process')
    .requiredOption('--config <file>', 'configuration of the node (docs/config.md)', localPath)
    .option('--http-host <address>', 'overrides http.host')
    .option('--http-port <port>', 'overrides http.port', integer(1, 65_535))
    .option('--lock <file>', 'file (*.lock) that keeps a second process from running the same node', lockPath)
    .option('--found', 'found a new cluster if the stores of all its members are empty; use this option on every node')
    .option('--keep-history', 'join consensus even if the store may have lost writes or has diverged; you vouch for its history')
    .addHelpText('after', examples('synod node --config n1.json', 'SYNOD_LOG=debug synod node --config n1.json --http-port 8080'))
    .action(async (options: NodeCommandOptions) => {
      const { runNode } = await import('../node/run-node.ts')
      const { config, ...rest } = options
      // Exit explicitly. Otherwise, the timers and sockets of a failed node could keep the process alive.
      process.exit(await runNode({ configFile: config, ...rest }))
    })
}

function addInit(program: Command): void {
  program
    .command('init')
    .description("Founds a new cluster in one node's empty store. Run it once on every node before any of them runs")
    .requiredOption('--config <file>', 'configuration of the node (docs/config.md)', localPath)
    .option('--new', 'create the ids of a new cluster and write them into the file; use it on one node only')
    .addHelpText('after', examples('synod init --config n1.json', 'synod init --new --config n1.json'))
    .action(setExitCode(async (options: InitOptions) => (await import('./cluster/init.ts')).init(options)))
}

function addDemo(program: Command): void {
  program
    .command('demo')
    .description('Appends 20,000 real flights to a cluster of its own while the leader is killed, then compares every node with the input')
    .option('--flights <count>', 'number of flights, from 500 to 20000', integer(500, 20_000), 20_000)
    .addHelpText(
      'after',
      '\nTakes about a minute, and never more than five. Exit code 0: every event is there, once and in order; 1: the differences are printed.',
    )
    .addHelpText('after', examples('synod demo', 'synod demo --flights 3000'))
    .action(setExitCode(async ({ flights }: { readonly flights: number }) => (await import('../demo/demo.ts')).demo(flights)))
}

function addCompletion(program: Command): void {
  program
    .command('completion')
    .description('Prints a completion script for a shell')
    .addArgument(new Argument('<shell>').choices(shells))
    .addHelpText('after', examples('eval "$(synod completion bash)"', 'eval "$(synod completion zsh)"', 'synod completion fish | source'))
    .action((shell: Shell) => void process.stdout.write(completionScript(shell, program)))
}
