/** Checks the links of all pages in the repository, and that the sidebar has all pages of docs/. */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { createMarkdownRenderer } from 'vitepress'
import { expect, test } from 'vitest'
import { anchorOf, clone, isPage, pageOf, repositoryLinks } from '../src/repository-links.ts'
import { sidebar } from '../src/sidebar.ts'

const pages = globSync('**/*.md', { cwd: clone, exclude: ['**/node_modules', '**/dist', '**/CHANGELOG.md'] })
const site = new Set(pages.filter(isPage).map((path) => `/${pageOf(path)}`))

test('no link is broken', async () => {
  const md = await createMarkdownRenderer(clone, {
    anchor: { slugify: anchorOf },
    config: (renderer) => repositoryLinks(renderer, () => {}),
  })
  const anchors = new Set<string>()
  const links: { from: string; to: string }[] = []
  const dead: string[] = []
  for (const path of pages) {
    const own = isPage(path) ? `/${pageOf(path)}` : path
    const tokens = md.parse(readFileSync(join(clone, path), 'utf8'), { path: join(clone, path) })
    for (const { type, attrs, children } of tokens) {
      if (type === 'heading_open') anchors.add(`${own}#${new Map(attrs).get('id')}`)
      for (const child of children ?? []) {
        const to = child.attrGet(child.type === 'image' ? 'src' : 'href')
        if (to === null || /^[a-z]+:/.test(to)) continue
        if (child.type === 'image' && !existsSync(join(clone, dirname(path), to))) dead.push(`${path}: ${to}`)
        if (child.type === 'link_open') links.push({ from: path, to: to.startsWith('#') ? own + to : to })
      }
    }
  }
  const leadsSomewhere = (to: string): boolean => to.startsWith('/source/') || (to.includes('#') ? anchors : site).has(to)
  dead.push(...links.filter(({ to }) => !leadsSomewhere(to)).map(({ from, to }) => `${from}: ${to}`))
  expect(links.length).toBeGreaterThan(300)
  expect(dead).toEqual([])
})

test('every source file that ARCHITECTURE.md names exists', () => {
  const sources = globSync('{apps,examples,packages,tooling}/*/src/**/*.{ts,tsx}', { cwd: clone }).map(
    (path) => `/${path.replaceAll(sep, '/')}`,
  )
  const named = readFileSync(join(clone, 'ARCHITECTURE.md'), 'utf8').match(/(?<=`)[\w/.-]+\.tsx?(?=`)/g) ?? []
  expect(named.length).toBeGreaterThan(50)
  expect(named.filter((name) => !sources.some((path) => path.endsWith(`/${name}`)))).toEqual([])
})

test('the sidebar lists exactly the pages in docs/', () => {
  const text = JSON.stringify(sidebar)
  const linked = [...text.matchAll(/"link":"(.*?)"/g)].map(([, link = '']) => link.replace(/\/$/, '/index') + '.md')
  expect(linked.filter((link) => !site.has(link))).toEqual([])
  expect([...site].filter((page) => page.startsWith('/docs/') && !linked.includes(page))).toEqual([])
})
