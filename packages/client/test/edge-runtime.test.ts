import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

it('the client loads, and adds metadata, with the globals of the Edge runtime of Next.js', async () => {
  const program = `
    globalThis.AsyncLocalStorage = process.getBuiltinModule('node:async_hooks').AsyncLocalStorage
    process.getBuiltinModule = () => { throw new Error('not supported in the Edge Runtime') }
    const { withMetadata } = await import('@synod/client')
    const { addedMetadata } = await import('../src/with-metadata.ts')
    console.log(JSON.stringify(await withMetadata({ by: 'edge' }, () => Promise.resolve().then(addedMetadata))))`
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program], { cwd: import.meta.dirname })
  expect(JSON.parse(stdout)).toEqual({ by: 'edge' })
})
