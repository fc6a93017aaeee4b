/**
 * Another cluster on the same network, as if somebody had copied a config. It has the same id and node names as the
 * cluster under test, but its voters have other incarnations. Each cluster sometimes receives frames from the other.
 * Neither may accept anything from the other. The foreign cluster gets appends of its own. If one of them appears in
 * the log under test, the checks find an append that nobody requested.
 */
import type { Configuration } from '@synod/log'
import { Agreement } from '../checkers/agreement.ts'
import { TraceRecorder } from '../specification/trace-recorder.ts'
import { simEvent, toWrite } from '../workload/sim-event.ts'
import { noBoundaries } from '../workload/workload-plan.ts'
import { Archive } from './archive.ts'
import type { Random } from './random.ts'
import { Network } from './network.ts'
import { SimNode } from './sim-node.ts'
import { Streams } from './streams.ts'
import type { NodeEnvironment } from './node-environment.ts'
import { Tally } from './tally.ts'
import { Trace } from './trace.ts'

const appendMsMean = 500

export function startForeignCluster(environment: NodeEnvironment, random: Random): readonly SimNode[] {
  const { world, plan, network, configuration: ours, onViolation } = environment
  const members = ours.voters.map(({ node }) => node)
  const voters = ours.voters.map(({ node, incarnation }) => ({ node, incarnation: `ee${incarnation.slice(2)}` }))
  const configuration: Configuration = { ...ours, voters }
  const [trace, tally] = [new Trace(world, false), new Tally()]
  const theirs = new Network(world, random.named('network'), members, plan.network, trace, tally)
  network.crossWith(theirs)
  const nodes: SimNode[] = []
  const foreignEnvironment: NodeEnvironment = {
    ...environment,
    plan: { ...plan, workload: { ...plan.workload, ...noBoundaries } },
    network: theirs,
    trace,
    tally,
    agreement: new Agreement(),
    archive: new Archive(onViolation),
    recorder: new TraceRecorder(),
    streams: new Streams(world, random.named('streams'), members),
    configuration,
    latest: { configuration, former: configuration },
    onViolation: ({ kind, message }) => onViolation({ kind, message: `in the foreign cluster: ${message}` }),
    onOpened: () => {},
    onElected: () => {},
    onDown: (node) => void world.after(1_000, () => node.start()),
  }
  for (const { node, incarnation } of voters) {
    const made = new SimNode(node, members, foreignEnvironment, random.named(node))
    made.disk.writeGenesis({ node, incarnation, configuration })
    made.start()
    nodes.push(made)
  }
  let appended = 0
  const append = (): void => {
    const { serving } = random.pick(nodes)
    const events = [simEvent(`strange.${++appended}`, 0, 0, undefined)]
    if (serving?.events !== undefined)
      world.defer(
        () => void serving.events?.append({ writes: [toWrite({ stream: 's1', events })] }).catch(() => undefined),
        serving.simProcess,
      )
    world.after(random.exponential(appendMsMean), append)
  }
  append()
  return nodes
}
