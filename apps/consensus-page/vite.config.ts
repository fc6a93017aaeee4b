import { defineConfig } from 'vite'

export default defineConfig({
  // Use relative URLs, so that the built page can be served under any path.
  base: './',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  // The page goes into a subfolder, because the TypeScript compiler writes its own output to `dist`.
  build: { target: 'es2022', outDir: 'dist/page' },
})
