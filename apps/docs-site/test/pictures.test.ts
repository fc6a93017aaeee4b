import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { images, pictures } from '../src/pictures.ts'

test.each(Object.entries(pictures()))('docs/images/%s shows the current figures', (name, picture) => {
  expect(readFileSync(join(images, name), 'utf8'), 'run npx -y pnpm@12 --filter @synod/docs-site draw').toBe(picture)
})

test('the chart has the figures of all stores', () => {
  expect(pictures()['speed.svg']).toMatch(/Appends per second: Synod \d+, JetStream R3 \d+, etcd \d+\. .*: Synod \d+, JetStream R3 \d+</)
})
