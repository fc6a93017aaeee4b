import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitepress'
import { anchorOf, clone, copyOf, pageOf, repositoryLinks } from '../src/repository-links.ts'
import { sidebar } from '../src/sidebar.ts'

/** Lets the Markdown pages use this package's dependencies, even though the pages are outside this package's folder. */
const packagesOfPages: Plugin = {
  name: 'packages-of-pages',
  enforce: 'post',
  config({ optimizeDeps }, { isSsrBuild }) {
    // Do not pre-bundle the dependencies of VitePress. Vite would look for them next to the pages, and print a warning
    // for each. It still finds them when they are imported.
    if (optimizeDeps?.include) optimizeDeps.include = optimizeDeps.include.filter((name) => !name.startsWith('vitepress > '))
    const external = isSsrBuild === true ? ['vue', 'vue/server-renderer'] : []
    return { build: { rolldownOptions: { external } } }
  },
}

/** The source files that pages link to. The build copies them, and the development server serves them on request. */
const sources = new Set<string>()
const sourceFiles: Plugin = {
  name: 'source-files',
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      const path = [...sources].find((source) => request.url === `/${copyOf(source)}`)
      if (path === undefined) next()
      else response.setHeader('content-type', 'text/plain; charset=utf-8').end(readFileSync(join(clone, path)))
    })
  },
}

export default defineConfig({
  title: 'Synod',
  description: 'An event store for TypeScript services that loses nothing when a machine dies',
  // Use relative URLs, so that the built site can be served under any path.
  base: './',
  srcDir: clone,
  srcExclude: ['{apps,deploy,packages,test-results,tooling}/**'],
  rewrites: pageOf,
  outDir: join(import.meta.dirname, '..', 'dist', 'site'),
  cacheDir: join(import.meta.dirname, '..', 'node_modules', '.vitepress'),
  markdown: {
    // Without this, a line that begins with <count> would be parsed as a Vue component, even inside `code`.
    component: false,
    anchor: { slugify: anchorOf },
    config: (md) => repositoryLinks(md, (path) => sources.add(path)),
  },
  themeConfig: {
    sidebar,
    outline: [2, 3],
    search: { provider: 'local' },
    docFooter: { prev: false, next: false },
  },
  vite: { plugins: [packagesOfPages, sourceFiles] },
  buildEnd({ outDir }) {
    for (const path of sources) cpSync(join(clone, path), join(outDir, copyOf(path)))
  },
})
