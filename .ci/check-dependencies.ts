// Checks the third-party code that ships with Synod: the dependencies of its packages, and what is bundled into the
// pages of the console. The check fails if a dependency has a licence that is not listed here, or a known serious
// vulnerability. If the registry does not answer the query for vulnerabilities, the check says so and does not fail.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Licences under which Synod may redistribute third-party code without changing its own licence, Apache-2.0. */
const allowedLicences = ['0BSD', 'Apache-2.0', 'BlueOak-1.0.0', 'BSD-2-Clause', 'BSD-3-Clause', 'ISC', 'MIT', 'Unlicense']
/** Vulnerabilities of this severity, and more severe ones, make the check fail. */
const severityMin = 'high'

/**
 * A package that is bundled into one of the pages. Vite lists these packages in `licences.json`, with the texts of
 * their licences.
 */
interface Bundled {
  readonly name: string
  readonly version: string
  readonly identifier?: string
}

type Licences = Readonly<Record<string, readonly { readonly name: string; readonly versions: readonly string[] }[]>>

interface Advisory {
  readonly module_name: string
  readonly severity: string
  readonly title: string
  readonly url: string
  readonly patched_versions: string
  readonly findings: readonly { readonly version: string; readonly dev: boolean }[]
}

type Audit = { readonly advisories: Readonly<Record<string, Advisory>> } | { readonly error: PnpmError }

interface PnpmError {
  readonly code: string
  readonly message: string
}

const root = join(import.meta.dirname, '..')
const bundled = ['.', 'consensus'].flatMap(
  (page) => JSON.parse(readFileSync(join(root, 'apps/console/dist', page, 'licences.json'), 'utf8')) as readonly Bundled[],
)

/** Runs a pnpm command for all packages and apps, but not for tools and examples. */
function pnpm(...command: readonly string[]): unknown {
  const given = ['-y', 'pnpm@12', '--config.fetch-retries=1', '--filter', './packages/*', '--filter', './apps/*', ...command, '--json']
  const { stdout, stderr } = spawnSync('npx', given, { cwd: root, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 })
  if (stdout.trim() === '') throw new Error(`pnpm ${command.join(' ')} printed nothing: ${stderr}`)
  return JSON.parse(stdout)
}

/** Returns one line for each package whose licence is not allowed. */
function licenceProblems(): readonly string[] {
  const installed = Object.entries(pnpm('licenses', 'list', '--prod') as Licences).flatMap(([licence, packages]) =>
    packages.map(({ name, versions }) => ({ what: `${name} ${versions.join(', ')}`, licence })),
  )
  const inPages = bundled.map(({ name, version, identifier = 'Unknown' }) => ({ what: `${name} ${version}`, licence: identifier }))
  const all = [...installed, ...inPages]
  console.log(`licences: checked ${all.length} packages`)
  return all
    .filter(({ licence }) => !allowedLicences.includes(licence))
    .map(({ what, licence }) => `${what} has the licence ${licence}: use another package, or add the licence to .ci/check-dependencies.ts`)
}

/** Returns one line for each serious vulnerability in the dependencies that ship to users. */
function vulnerabilities(): readonly string[] {
  const audit = pnpm('audit', '--audit-level', severityMin) as Audit
  if ('error' in audit) {
    if (audit.error.code !== 'ERR_PNPM_AUDIT_BAD_RESPONSE') throw new Error(audit.error.message)
    console.log(`vulnerabilities: NOT CHECKED. ${audit.error.message.replace(/[:\s]+$/, '')}`)
    return []
  }
  console.log(`vulnerabilities: asked the registry for those of severity ${severityMin} or above`)
  const isBundled = (advisory: Advisory): boolean => bundled.some(({ name }) => name === advisory.module_name)
  return Object.values(audit.advisories)
    .filter((advisory) => isBundled(advisory) || advisory.findings.some(({ dev }) => !dev))
    .map(({ module_name: name, findings, severity, title, url, patched_versions: patched }) => {
      const versions = findings.map(({ version }) => version).join(', ')
      return `${name} ${versions} has a vulnerability (${severity}): ${title}, ${url}. Use ${patched}`
    })
}

const problems = [...licenceProblems(), ...vulnerabilities()]
for (const problem of problems) console.error(problem)
process.exitCode = problems.length === 0 ? 0 : 1
