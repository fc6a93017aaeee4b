/** Runs the shell commands of the guides, each page in a new cluster, and compares what they print. */
import { test } from 'vitest'
import { startCluster } from '../fixtures/local-cluster.ts'
import { blocksOf } from './code-blocks.ts'
import { expectSessionToPass } from './shell-session.ts'

/**
 * The pages to run, each with the number of nodes that its commands need. On some pages, only the blocks from `first`
 * up to but not including `end` are run, because the other blocks need a different setup.
 */
const pages: [page: string, nodes: number, first?: number, end?: number][] = [
  ['README.md', 3, 2],
  ['docs/appending.md', 1],
  ['docs/filters.md', 1],
  ['docs/subscriptions.md', 1],
  ['docs/consumer-groups.md', 1],
  ['docs/retention.md', 1],
  ['docs/http.md', 3],
  ['docs/limits.md', 3],
  ['docs/reconfiguration.md', 3, 0, 1],
  ['docs/command-line.md', 3, 1, 2],
]

test.each(pages)('the commands in %s print what the page says', { timeout: 180_000 }, async (page, nodes, first = 0, end) => {
  const blocks = blocksOf(page).filter(({ language }) => language === 'sh')
  await using cluster = await startCluster({ nodes })
  const codes = blocks.slice(first, end).map(({ code }) => code)
  await expectSessionToPass(codes, cluster)
})
