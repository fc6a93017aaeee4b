import { Worker } from 'node:worker_threads'
import type { SeedReport, SeedTask } from './seed-task.ts'

/**
 * A seed that uses more than this much processor time is assumed to be in an infinite loop. Seeds rarely take more than
 * a few seconds, even on a busy machine.
 */
const seedMsMaxDefault = 60_000

interface Run {
  readonly task: SeedTask
  readonly resolve: (report: SeedReport) => void
  readonly reject: (error: Error) => void
  /** The processor time that the thread had used when `#checkProcessorTime` first saw this task. */
  beforeMs?: number
}

/** A thread that runs one seed after another. */
export class SeedThread {
  readonly #faultsPlanted: readonly string[]
  readonly #seedMsMax: number
  #worker: Worker | undefined
  #watch: NodeJS.Timeout | undefined
  #run: Run | undefined

  /** A seed that uses more than `seedMsMax` of processor time is assumed to be in an infinite loop. */
  constructor(faultsPlanted: readonly string[], seedMsMax = seedMsMaxDefault) {
    this.#faultsPlanted = faultsPlanted
    this.#seedMsMax = seedMsMax
  }

  /** Rejects if the thread fails, which is an error in the simulator. */
  async run(task: SeedTask): Promise<SeedReport> {
    const worker = (this.#worker ??= this.#start())
    return new Promise((resolve, reject) => {
      this.#run = { task, resolve, reject }
      worker.postMessage(task)
    })
  }

  async close(): Promise<void> {
    const worker = this.#worker
    clearInterval(this.#watch)
    this.#worker = this.#run = undefined
    await worker?.terminate()
  }

  #start(): Worker {
    // Enlarge the young generation, because a seed creates many short-lived objects. With the default size, garbage
    // collection takes 10 % longer.
    const resourceLimits = { maxYoungGenerationSizeMb: 192 }
    const worker = new Worker(new URL('worker.ts', import.meta.url), { workerData: this.#faultsPlanted, resourceLimits })
    worker.on('message', (report: SeedReport) => this.#run?.resolve(report))
    worker.on('error', (error: Error) => this.#run?.reject(error))
    worker.on('exit', () => this.#run?.reject(new Error('a thread of the simulator ended early')))
    this.#watch = setInterval(() => void this.#checkProcessorTime(worker), this.#seedMsMax / 12)
    return worker
  }

  /**
   * Ends a seed that has used too much processor time, and so is presumably stuck in a busy loop. Virtual time stands
   * still during a busy loop, so no timeout inside the thread can end it.
   */
  async #checkProcessorTime(worker: Worker): Promise<void> {
    const run = this.#run
    const usage = await worker.cpuUsage().catch(() => undefined)
    if (usage === undefined || run === undefined || run !== this.#run) return
    const usedMs = (usage.user + usage.system) / 1000
    run.beforeMs ??= usedMs
    if (usedMs - run.beforeMs > this.#seedMsMax) {
      await this.close()
      run.resolve(stuckReport(run.task, this.#seedMsMax))
    }
  }
}

function stuckReport({ mode, seed, isShort = false }: SeedTask, seedMsMax: number): SeedReport {
  const message = `the seed did not end within ${seedMsMax / 1000} s of processor time: it is stuck in a busy loop. Find the loop with a profiler`
  const violations = [{ kind: 'endless', message }] as const
  return {
    mode,
    seed,
    isShort,
    violations,
    simulatedMs: 0,
    processorMs: seedMsMax,
    slots: 0,
    operations: 0,
    counts: {},
    runs: 1,
    traceHash: '',
  }
}
