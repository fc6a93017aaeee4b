// Checks that the table in spec/README.md, the TLA+ modules and the comments in the code refer to the same rules.
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const root = new URL('../../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8')
const rows = [...read('packages/consensus-paxos/spec/README.md').matchAll(/^\| .* \| `(\w+\.tla)`: `(\w+)` \| `(\S+)`: `(\S+)` \|$/gm)]

test.each(rows.map(([, module = '', action = '', file = '', name = '']) => ({ module, action, file, name })))(
  '$module defines $action, and the comment on $name in $file refers to it',
  ({ module, action, file, name }) => {
    expect(read(`packages/consensus-paxos/spec/${module}`)).toMatch(new RegExp(`^${action}(\\(.*\\))? ==`, 'm'))
    const [, after = ''] = read(file).split(`Implements \`${action}\` in ${module}.`)
    // Look at the first declaration after the comment.
    expect(after.replace(/^[^/]*\*\/\s*/, '').slice(0, 100)).toContain(`${name}(`)
  },
)

test('each comment that names an action is in the table', () => {
  const files = globSync('packages/*/src/**/*.ts', { cwd: root })
  const named = files.flatMap((file) =>
    [...read(file).matchAll(/Implements `(\w+)` in (\w+\.tla)\./g)].map(([, action, module]) => `${module} ${action}`),
  )
  expect(named.toSorted()).toEqual(rows.map(([, module, action]) => `${module} ${action}`).toSorted())
})
