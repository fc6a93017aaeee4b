import { defineConfig } from 'vite'

export default defineConfig({
  // Use relative URLs, so that a proxy can serve the page under any path.
  base: './',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  build: {
    // The Content-Security-Policy of the nodes allows no inline files.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    target: ['chrome123', 'firefox121', 'safari17.5'],
  },
  clearScreen: false,
  logLevel: 'warn',
})
