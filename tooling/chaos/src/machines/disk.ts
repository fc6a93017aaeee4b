/**
 * The disk of one machine: a file system in an image file. A test can cut its power, which loses everything that was
 * not synced. It can also fill the disk or slow it down, without affecting the host.
 */
import { existsSync, mkdirSync, readFileSync, rmdirSync, rmSync, statfsSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { run } from './run-program.ts'

/** The size of the disk image. The image is sparse, so it takes up only as much space as the files in it. */
const gigabytes = 8
/**
 * A Perl script that calls the ioctl EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. This stops the file system
 * without writing anything more.
 */
const shutDown = 'open(my $folder, "<", $ARGV[0]) or die $!; my $flags = pack("L", 2); ioctl($folder, 0x8004587D, $flags) or die $!'
const throttle = '/sys/fs/cgroup/blkio'

export class Disk {
  readonly folder: string
  readonly #image: string
  #device = ''

  private constructor(folder: string) {
    this.folder = folder
    this.#image = `${folder}.ext4`
  }

  /** Creates the image file next to `folder`, and mounts it on `folder`. */
  static async create(folder: string): Promise<Disk> {
    const disk = new Disk(folder)
    mkdirSync(folder)
    await run('truncate', '-s', `${gigabytes}G`, disk.#image)
    await run('mkfs.ext4', '-q', '-m', '0', '-E', 'lazy_itable_init=1,nodiscard', disk.#image)
    await disk.#mount()
    return disk
  }

  /** Simulates a power cut, which loses everything that was not synced. No process may be using the disk. */
  async cutPower(): Promise<void> {
    await run('perl', '-e', shutDown, this.folder)
    for (let attempt = 1; ; attempt++) {
      try {
        await run('umount', this.folder)
        break
      } catch (error) {
        if (attempt === 50) throw error
        await sleep(100) // a process that was killed may still be closing its files
      }
    }
    await this.#mount()
  }

  /** Fills the disk until no free space is left. */
  async fill(): Promise<void> {
    const { bavail, bsize } = statfsSync(this.folder)
    await run('fallocate', '-l', String(Math.max(1, bavail * bsize - 2 * 1024 * 1024)), this.#ballast)
    // `fallocate` cannot allocate the last few blocks, so write to a second file until the disk is full.
    await run('dd', 'if=/dev/zero', `of=${this.#ballast}2`, 'bs=64k').catch(() => undefined)
  }

  empty(): void {
    for (const path of [this.#ballast, `${this.#ballast}2`]) rmSync(path, { force: true })
  }

  /** Whether `slow` works on this host. It needs the Linux `blkio` cgroup. */
  static get canBeSlow(): boolean {
    return existsSync(`${throttle}/blkio.throttle.write_iops_device`)
  }

  /** Limits these processes, and their present and future children, to `writesPerSecond` disk writes per second. */
  slow(writesPerSecond: number, processes: readonly number[]): void {
    const group = this.#group
    mkdirSync(group, { recursive: true })
    writeFileSync(`${group}/blkio.throttle.write_iops_device`, `${this.#device} ${writesPerSecond}`)
    for (const pid of processes) move(group, pid)
  }

  restoreSpeed(): void {
    writeFileSync(`${this.#group}/blkio.throttle.write_iops_device`, `${this.#device} 0`)
  }

  /** Unmounts the disk and keeps its image. No process may be using the disk. */
  async unmount(): Promise<void> {
    await run('umount', this.folder)
    if (existsSync(this.#group)) rmdirSync(this.#group)
  }

  async #mount(): Promise<void> {
    await run('mount', '-o', 'loop', this.#image, this.folder)
    this.#device = (await run('findmnt', '-n', '-o', 'MAJ:MIN', this.folder)).trim()
  }

  get #ballast(): string {
    return `${this.folder}/ballast`
  }

  get #group(): string {
    return `${throttle}/synod-chaos-${this.#device.replace(':', '-')}`
  }
}

/** Moves a process and its children into a cgroup. The children matter because Postgres commits in child processes. */
function move(group: string, pid: number): void {
  try {
    writeFileSync(`${group}/cgroup.procs`, String(pid))
    for (const child of readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []) move(group, Number(child))
  } catch {
    // the process has ended
  }
}
