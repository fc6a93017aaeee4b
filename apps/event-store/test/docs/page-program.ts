/** Treats the TypeScript blocks of a page in docs/ as one program. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { clone } from './code-blocks.ts'

const run = promisify(execFile)

export class PageProgram implements Disposable {
  readonly #folder: string
  readonly #code: string

  constructor(page: string) {
    const text = readFileSync(join(clone, page), 'utf8')
    this.#code = [...text.matchAll(/^```ts\n(.*?)^```$/gms)].map(([, code]) => code).join('\n')
    // The file must be in a folder from which this package's dependencies can be found.
    const modules = join(import.meta.dirname, '..', '..', 'node_modules', '.cache')
    mkdirSync(modules, { recursive: true })
    this.#folder = mkdtempSync(join(modules, 'page-program-'))
  }

  /** Type-checks the program, and returns the compiler's output. */
  async typeErrors(): Promise<string> {
    writeFileSync(join(this.#folder, 'page.ts'), `${this.#code}\nexport {}\n`)
    writeFileSync(
      join(this.#folder, 'tsconfig.json'),
      JSON.stringify({
        extends: '@synod/tsconfig/test.json',
        compilerOptions: { rootDir: clone, incremental: false, tsBuildInfoFile: null, noUnusedLocals: true },
        files: ['page.ts'],
        include: [],
      }),
    )
    const compiler = join(clone, 'node_modules', 'typescript', 'bin', 'tsc')
    const { stdout } = await run(process.execPath, [compiler, '-p', this.#folder]).catch((error: { stdout: string }) => error)
    return stdout
  }

  /** Runs the program, with the page's addresses replaced by real ones. Returns the lines that the program prints. */
  async run(addresses: Readonly<Record<string, string>>): Promise<readonly string[]> {
    const text = Object.entries(addresses).reduce((code, [documented, real]) => code.replaceAll(documented, real), this.#code)
    writeFileSync(join(this.#folder, 'page.mjs'), stripTypeScriptTypes(text))
    const running = run(process.execPath, [join(this.#folder, 'page.mjs')], { timeout: 50_000 })
    // If the program fails, its output shows how far it got.
    const { stdout } = await running.catch((error: { stdout: string; stderr: string }) => ({ stdout: error.stdout + error.stderr }))
    return stdout.split('\n')
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true, force: true })
  }
}
