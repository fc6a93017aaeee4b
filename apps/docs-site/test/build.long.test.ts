/**
 * Builds the site, and checks that the links to other pages and to source files work, whichever folder the site is
 * served from.
 */
import { execFile } from 'node:child_process'
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

test('the built site has no dead link, and an index for its search', { timeout: 300_000 }, async () => {
  const outDir = mkdtempSync(join(tmpdir(), 'synod-docs-site-'))
  try {
    const command = join('node_modules', 'vitepress', 'bin', 'vitepress.js')
    await promisify(execFile)(process.execPath, [command, 'build', '--outDir', outDir], { cwd: join(import.meta.dirname, '..') })
    const pages = globSync('**/*.html', { cwd: outDir })
    expect(pages).toEqual(expect.arrayContaining(['index.html', 'docs/client.html', 'examples/course-enrolment/index.html']))
    const dead: string[] = []
    let sources = 0
    for (const page of pages.filter((name) => name !== '404.html')) {
      for (const [, to = ''] of readFileSync(join(outDir, page), 'utf8').matchAll(/<a [^>]*?href="(?!https?:)([^"#]+)[^"]*"/g)) {
        if (to.includes('source/')) sources += 1
        if (!existsSync(join(outDir, dirname(page), decodeURI(to)))) dead.push(`${page}: ${to}`)
      }
    }
    expect(dead).toEqual([])
    expect(sources).toBeGreaterThan(20)
    expect(globSync('assets/chunks/*localSearchIndex*.js', { cwd: outDir })).toHaveLength(1)
  } finally {
    rmSync(outDir, { recursive: true, force: true })
  }
})
