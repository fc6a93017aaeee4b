/** The order of the pages in the sidebar. A test fails if a page of docs/ is missing from this list. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { clone } from './repository-links.ts'

interface Item {
  readonly text: string
  readonly link: string
}

interface Part {
  readonly text: string
  readonly collapsed?: boolean
  readonly items: (Item | Part)[]
}

const decisions = join(clone, 'docs', 'decisions')

export const sidebar: Part[] = [
  part('Tutorial', {
    'What Synod is': '/',
    'A service in an hour': '/docs/tutorial',
    'Example: course enrolment': '/examples/course-enrolment/',
    'Example: a shop': '/examples/shop/',
  }),
  part('How to', {
    Install: '/docs/installing',
    'Test a service': '/docs/testing',
    'Change events': '/docs/changing-events',
    'Forget personal data': '/docs/personal-data',
    'Trace a service': '/docs/tracing',
    'Look into a cluster': '/docs/console',
    'Run three machines': '/docs/operating',
    'Keep strangers out': '/docs/security',
    'Find out what is wrong': '/docs/troubleshooting',
    'Known problems': '/docs/known-problems',
    'Run it in containers': '/docs/containers',
    'Choose a protocol': '/docs/choosing',
    'Change protocol and members': '/docs/reconfiguration',
    'Back up and restore': '/docs/backups',
    'Move from a table in Postgres': '/docs/migrating-from-postgres',
    'Move from Emmett': '/docs/migrating-from-emmett',
    'Move from KurrentDB': '/docs/migrating-from-kurrentdb',
    'Write a protocol': '/docs/write-a-protocol',
    'Write a transport': '/docs/write-a-transport',
    'Replicate a system of your own': '/docs/write-a-state-machine',
    Contribute: '/CONTRIBUTING',
    'Report a vulnerability': '/SECURITY',
  }),
  part('Reference', {
    Client: '/docs/client',
    'Projections and reactors': '/docs/projections',
    'HTTP API': '/docs/http',
    'Command line': '/docs/command-line',
    Configuration: '/docs/config',
    Limits: '/docs/limits',
    Metrics: '/docs/metrics',
    'Client protocol': '/docs/client-protocol',
    Glossary: '/docs/glossary',
  }),
  part('Explanation', {
    'Appends, conditions, retries': '/docs/appending',
    Filters: '/docs/filters',
    Subscriptions: '/docs/subscriptions',
    'Consumer groups': '/docs/consumer-groups',
    Retention: '/docs/retention',
    'Reclaiming space': '/docs/reclaiming',
    Snapshots: '/docs/snapshots',
    'See consensus work': '/docs/see-consensus-work',
    'The protocols': '/docs/protocol',
    Architecture: '/ARCHITECTURE',
    'How fast it is': '/docs/bench',
    'Compared with others': '/docs/comparison',
    'Faults on real nodes': '/docs/reliability',
    Simulation: '/docs/simulation',
    Specification: '/docs/specification',
    'Planted faults': '/docs/planted-faults',
  }),
]
sidebar.at(-1)!.items.push({
  text: 'Decisions',
  link: '/docs/decisions/',
  collapsed: true,
  items: readdirSync(decisions)
    .filter((file) => /^\d/.test(file))
    .toSorted()
    .map(decision),
})

function part(text: string, pages: Readonly<Record<string, string>>): Part {
  return { text, items: Object.entries(pages).map(([title, link]) => ({ text: title, link })) }
}

function decision(file: string): Item {
  const [title = file] = readFileSync(join(decisions, file), 'utf8').split('\n', 1)
  return { text: title.replace(/^# /, ''), link: `/docs/decisions/${file.replace(/\.md$/, '')}` }
}
