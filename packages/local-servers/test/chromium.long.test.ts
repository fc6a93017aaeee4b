import { findChromium } from '@synod/local-servers'
import { afterEach, expect, it, vi } from 'vitest'

afterEach(() => vi.unstubAllEnvs())

it('a CHROMIUM that does not exist is refused', async () => {
  vi.stubEnv('CHROMIUM', '/does/not/exist')
  await expect(findChromium()).rejects.toMatchObject({ code: 'chromium_not_found' })
})

it('Chromium is found, and the second search needs no download', { timeout: 240_000 }, async () => {
  const first = await findChromium()
  const startedAt = performance.now()
  expect(await findChromium()).toEqual(first)
  expect(performance.now() - startedAt).toBeLessThan(15_000)
})
