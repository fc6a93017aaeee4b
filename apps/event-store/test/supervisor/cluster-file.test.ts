import { mkdirSync, mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openClusterFile } from '../../src/supervisor/cluster-file.ts'

test.for(['n1/postgres', 'n1/journal-n1', 'n3/journal-n3'])('`start` founds no cluster in a folder that still has %s', (left) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-orphan-'))
  mkdirSync(join(folder.path, left), { recursive: true })
  expect(() => openClusterFile(folder.path, { nodes: undefined, consensus: {} })).toThrow(`${join(folder.path, left)} exists but`)
})
