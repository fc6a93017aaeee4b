import { setImmediate } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { watchdog } from '../src/watchdog.ts'

it('a watchdog does not crash its process if the shell cannot be started', async () => {
  vi.stubEnv('PATH', '/does/not/exist')
  onTestFinished(() => void vi.unstubAllEnvs())
  const guard = watchdog({ pid: 0, pidFile: '/does/not/exist', folder: '/does/not/exist', signal: 'KILL' })
  // Vitest fails the run if the child's error is not handled.
  await setImmediate()
  expect(() => guard.dismiss()).not.toThrow()
})
