import { spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'

it.each([
  ['is killed', "process.kill(process.pid, 'SIGKILL')"],
  ['sends it a signal', "group.signal('SIGTERM')"],
])('a whole process group ends if its owner %s', async (_, action) => {
  const code = `
    import { spawn } from 'node:child_process'
    import { processGroup } from '@synod/local-servers'
    const script = '(echo started; echo >&2; sleep 30; echo survived) & wait'
    const child = spawn('sh', ['-c', script], { detached: true, stdio: ['ignore', 'inherit', 'pipe'] })
    const group = processGroup(child)
    child.stderr.once('data', () => ${action})`
  const owner = spawn(process.execPath, ['--input-type=module', '--eval', code], { cwd: import.meta.dirname })
  // The group inherits this stream, so the stream ends only when all processes in the group have ended.
  expect(await text(owner.stdout)).toBe('started\n')
})
