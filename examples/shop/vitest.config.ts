import { defineConfig } from 'vitest/config'

/**
 * The test files share their loaded modules, because loading them for each file would take longer than the tests
 * themselves.
 */
export default defineConfig({
  test: {
    isolate: false,
    maxWorkers: 1,
    // Let Node load Synod's packages directly, which is faster than loading them through vitest. If you copy this
    // example, the packages are in node_modules, so Node loads them directly even without this setting.
    server: { deps: { external: [/\/(apps|packages)\//] } },
  },
})
