/** Tests what `synod doctor` finds in the answers of nodes, and that docs/troubleshooting.md explains every finding. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { nodeEventLevels } from '../../src/node/node-log.ts'
import type { NodeConfig } from '../../src/config/node-config.ts'
import { diagnose } from '../../src/command-line/doctor/diagnose.ts'
import { findingSeverities, type Finding } from '../../src/command-line/doctor/finding.ts'
import { uncheckedGroupsNote } from '../../src/command-line/doctor/group-findings.ts'
import {
  observeCluster,
  type ObservedCluster,
  type ObservedGroup,
  type ObservedNode,
} from '../../src/command-line/doctor/observe-cluster.ts'
import { everything } from '../../src/node/access/rights.ts'
import { checkUp } from '../../src/node/check-up.ts'
import type { ComposedNode } from '../../src/node/compose-node.ts'
import { nodeStates } from '../../src/node/node-view.ts'

type Checkup = NonNullable<ObservedNode['checkup']>

const ids = ['n1', 'n2', 'n3'] as const
const addressOf = (id: string): string => `10.0.0.${id.slice(1)}:7001`
const formats = { log: 1, commands: 1 }

function checkup(id: string, changed: Partial<Checkup> = {}): Checkup {
  const links = ids.filter((peer) => peer !== id).map((peer) => ({ peer, addresses: [addressOf(peer)], isUp: true }))
  const disks = [{ of: 'journal', folder: '/var/lib/synod/journal', bytes: 1000, freeBytes: 500 }]
  return { id, time: 0, isSupervised: false, formats, address: addressOf(id), links, disks, ...changed }
}

function node(id: string, changed: Partial<ObservedNode> = {}): ObservedNode {
  const numbers = { pid: 1, decidedSlot: 5000, appliedSlot: 5000, position: 9, appended: 0 }
  const url = `http://${addressOf(id).replace('7001', '2113')}`
  return {
    id,
    url,
    version: '1.9.0',
    operating: '',
    state: 'serving',
    ...numbers,
    checkup: checkup(id),
    clock: { ahead: 40, uncertainty: 3 },
    ...changed,
  }
}

function down(id: string): ObservedNode {
  const { checkup: _checkup, clock: _clock, version: _version, ...rest } = node(id)
  return { ...rest, state: 'unreachable', pid: null, decidedSlot: null, appliedSlot: null, position: null, appended: null }
}

function cluster(changed: Partial<Record<(typeof ids)[number], ObservedNode>>, groups: ObservedCluster['groups'] = []): ObservedCluster {
  const common = {
    cluster: 'c1',
    id: 'n1',
    role: 'leader',
    leader: 'n1',
    protocol: 'paxos',
    mode: 'multi',
    transport: 'tcp',
    epoch: 1,
    formats,
  }
  return { ...common, nodes: ids.map((id) => changed[id] ?? node(id)), groups }
}

function group(name: string, changed: Partial<ObservedGroup>): ObservedGroup {
  const consumers = [{ consumer: 'c', node: 'n1', partitions: 64 }]
  const definition = { filter: {}, from: 0, partitionBy: 'stream', partitions: 64, ackDeadlineMs: 1, attemptsMax: 1, parkedMax: 1 } as const
  return { group: name, definition, generation: 1, consumers, settled: 4, lag: 5, parked: 0, ...changed }
}

const found = (observed: ObservedCluster): string[] => diagnose(observed).map(({ name, about = 'all' }) => `${name} ${about}`)
const commands = ({ steps }: Finding): string[] => steps.flatMap((step) => step.commands)
const unavailable = { state: 'unavailable', why: 'this node cannot reach a quorum of the cluster' }
const broken = (id: string): ObservedNode =>
  node(id, { state: 'unavailable', isEpochBroken: true, why: `epoch 1 is broken at ${id}: the stream is gone` })
const external = { mode: 'durability external' }
const linksTo = (peer: string, link: Partial<Checkup['links'][number]>): Checkup['links'] => [
  { peer, addresses: [addressOf(peer)], isUp: false, ...link },
]

test('the doctor says so if its token may not see all consumer groups', () => {
  const noteWith = (rights: object): string | undefined =>
    uncheckedGroupsNote({ ...cluster({}), caller: { name: 'ada', ...everything, ...rights } })
  for (const rights of [{ groups: [], read: [] }, { groups: ['mail'] }, { read: ['order-'] }])
    expect(noteWith(rights)).toMatch(/^consumer groups that ada may not use were not checked/)
  expect([noteWith({}), uncheckedGroupsNote(cluster({}))]).toEqual([undefined, undefined])
})

test('the doctor says so if it cannot fetch the consumer groups', async () => {
  const healthy = cluster({})
  const { groups } = await observeCluster({ ...healthy, nodes: [...healthy.nodes] }, new AbortController().signal, async (url) =>
    url.endsWith('/cluster') ? Response.json(healthy) : new Response('', { status: 503 }),
  )
  expect(found({ ...healthy, groups })).toEqual(['notChecked all'])
  // A node still reports that it is serving for a few seconds after its peers are gone.
  expect(found({ ...cluster({ n2: down('n2'), n3: down('n3') }), groups })).toEqual(['noQuorum all'])
})

/** Observes a cluster in which every request to n3 fails with this code. */
function observeFailing(n3: ObservedNode, code: string): Promise<ObservedCluster> {
  const unlinked = (id: string): ObservedNode => node(id, { checkup: checkup(id, { links: linksTo('n3', {}) }) })
  const view = cluster({ n1: unlinked('n1'), n2: unlinked('n2'), n3 })
  return observeCluster({ ...view, nodes: [...view.nodes] }, new AbortController().signal, async (url) => {
    if (url.startsWith(n3.url)) throw new TypeError('fetch failed', { cause: { code, message: code } })
    return Response.json(view)
  })
}

// The other nodes see the node as serving for as long as their connections to it stay open.
test.each([node('n3'), down('n3')])('the doctor finds that HTTPS fails because a certificate has expired: $state', async (n3) => {
  const { checkup: _checkup, ...seen } = n3
  const observed = await observeFailing({ ...seen, url: 'https://10.0.0.3:2113' }, 'CERT_HAS_EXPIRED')
  expect(found(observed)).toEqual(['certificateExpires n3'])
  expect(diagnose(observed)[0]?.what).toBe('The certificate of n3 has expired.')
})

test.each([
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'serving', 'is for another host'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'unreachable', 'is for another host'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'serving', 'is not trusted'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'unreachable', 'is not trusted'],
])('the doctor says why HTTPS fails with %s at a node that is %s', async (code, state, why) => {
  const findings = diagnose(await observeFailing({ ...down('n3'), url: 'https://10.0.0.3:2113', state }, code))
  expect(findings).toMatchObject([{ name: 'notChecked', about: 'n3', what: expect.stringContaining(`its certificate ${why}`) as string }])
})

// A proxy in front of a node that is down, such as that of Docker, accepts connections and closes them.
test('the doctor does not blame TLS if a plain connection is closed', async () => {
  expect(found(await observeFailing(down('n3'), 'UND_ERR_SOCKET'))).toEqual(['nodeDown n3'])
})

describe.for(['n1', 'n3'])('asked through %s, the doctor blames only n3', (asked) => {
  /** Observes three healthy nodes. n3 has these URLs for the members, and reports those members in this state. */
  function observeWith(urls: Readonly<Record<string, string>>, state = 'unreachable'): Promise<ObservedCluster> {
    const viewOf = (id: string) => {
      const nodes = ids.map((peer) => (id === 'n3' && peer in urls ? node(peer, { url: urls[peer]!, state }) : node(peer)))
      return { ...cluster({}), id, nodes: nodes.map(({ checkup: _checkup, clock: _clock, ...seen }) => seen) }
    }
    return observeCluster(viewOf(asked), new AbortController().signal, async (url) => {
      const { origin, pathname } = new URL(url)
      const id = ids.find((one) => node(one).url === origin)
      if (id === undefined) throw new TypeError('fetch failed')
      const answers = { '/cluster': viewOf(id), '/node': { ...node(id), cluster: 'c1' }, '/groups': { groups: [] } }
      return Response.json(answers[pathname as keyof typeof answers] ?? checkup(id, { time: Date.now() }))
    })
  }

  test('if its config has a wrong URL for n2', async () => {
    expect(diagnose(await observeWith({ n2: 'http://10.0.0.9:2113' }))).toMatchObject([
      {
        name: 'wrongAddress',
        about: 'n3',
        what: 'n3 cannot reach n2 at http://10.0.0.9:2113, but n2 answers at http://10.0.0.2:2113.',
        steps: [{ what: 'On the machine of n3, correct peers.n2.url, and restart the node:' }],
      },
    ])
  })

  test('if two URLs are swapped in its config', async () => {
    expect(found(await observeWith({ n1: node('n2').url, n2: node('n1').url }))).toEqual(['wrongAddress n3', 'wrongAddress n3'])
  })

  test('if its config has a wrong URL for n3 itself', async () => {
    expect(diagnose(await observeWith({ n3: 'http://10.0.0.9:2113' }, 'serving'))).toMatchObject([
      { name: 'wrongAddress', about: 'n3', steps: [{ what: 'On the machine of n3, correct peers.n3.url, and restart the node:' }] },
    ])
  })

  test('but not if it merely uses a different working URL for a node', async () => {
    expect(found(await observeWith({ n2: 'http://n2.internal:2113' }, 'serving'))).not.toContain('wrongAddress n3')
  })
})

test('the doctor blames the URLs, not the peers, if the only reachable node is connected to those peers', async () => {
  const view = { ...cluster({}), id: 'n3', nodes: [down('n1'), down('n2'), node('n3')] }
  const foundWith = async (links: Checkup['links']): Promise<string[]> => {
    const answers = { '/cluster': view, '/node': { ...node('n3'), cluster: 'c1' }, '/groups': { groups: [] } }
    const observed = await observeCluster(view, new AbortController().signal, async (url) => {
      if (!url.startsWith(node('n3').url)) throw new TypeError('fetch failed')
      return Response.json(answers[new URL(url).pathname as keyof typeof answers] ?? checkup('n3', { time: Date.now(), links }))
    })
    return found(observed)
  }
  expect(await foundWith(checkup('n3').links)).toEqual(['wrongAddress n1', 'wrongAddress n2'])
  expect(await foundWith([...linksTo('n1', { isUp: true }), ...linksTo('n2', {})])).toEqual(['nodeDown n2', 'wrongAddress n1'])
  expect(await foundWith([...linksTo('n1', {}), ...linksTo('n2', {})])).toEqual(['noQuorum all'])
})

test('the doctor warns that retention does not wait for a group without a consumer', () => {
  expect(diagnose(cluster({}, [group('mail', { consumers: [] })]))[0]?.meaning).toContain('retention')
})

test('the doctor does not advise restarting other nodes because a stopping node is still connected to them', async () => {
  const view = cluster({ n3: down('n3') })
  const observed = await observeCluster({ ...view, nodes: [...view.nodes] }, new AbortController().signal, async (url) => {
    if (url.startsWith(node('n3').url)) throw new TypeError('fetch failed')
    return Response.json(view)
  })
  expect(found(observed)).toEqual(['wrongAddress n3'])
  expect(diagnose(observed).flatMap(commands)).toEqual([])
})

test('for a node that it could not check, the doctor suggests a command that trusts the authority and sends the token', () => {
  const n3 = { ...down('n3'), state: 'serving', url: 'https://10.0.0.3:2113' }
  expect(diagnose(cluster({ n3 }), '/etc/synod/node.json').flatMap(commands)).toEqual([
    'synod status --once --nodes https://10.0.0.3:2113 --config /etc/synod/node.json',
  ])
})

test('the doctor advises installing the consensus package on a node that has no vote because it cannot load it', () => {
  const [finding] = diagnose(cluster({ n3: node('n3', { state: 'learning', why: 'the consensus package of epoch 5 cannot be loaded' }) }))
  expect(finding?.steps[0]?.what).toMatch(/install or allow the package, and restart the node/)
})

describe('the doctor finds', () => {
  test('nothing in a healthy cluster, even while a group is handling events', () => {
    expect(found(cluster({}, [group('mail', { why: 'waiting for the answer to position 5' })]))).toEqual([])
  })

  test.each<readonly [string, ObservedCluster, readonly string[], string]>([
    ['one node that is down', cluster({ n2: down('n2') }), ['nodeDown n2'], 'systemctl restart synod'],
    [
      'that two nodes are down, even before the third has noticed it',
      cluster({ n2: down('n2'), n3: down('n3') }),
      ['noQuorum all'],
      'systemctl restart synod',
    ],
    [
      'that two nodes are down, but not a lost quorum, if one node can accept appends on its own',
      { ...cluster({ n2: down('n2'), n3: down('n3') }), mode: 'sequenced, durability external' },
      ['nodeDown n2', 'nodeDown n3'],
      'systemctl restart synod',
    ],
    [
      'that two stores are lost for good',
      cluster({ n1: node('n1', unavailable), n2: node('n2', { state: 'wiped' }), n3: node('n3', { state: 'wiped' }) }),
      ['noQuorum all'],
      'synod members force n1 --without n2 n3 --nodes http://10.0.0.1:2113',
    ],
    [
      'that a majority was set back at the same time',
      cluster({ n1: node('n1', unavailable), n2: node('n2', { state: 'recovering' }), n3: node('n3', { state: 'recovering' }) }),
      ['noQuorum all', 'setBack n2', 'setBack n3'],
      'set -a; . /etc/synod/synod.env; set +a; setpriv --reuid synod --regid synod --init-groups synod node --config /etc/synod/node.json --keep-history',
    ],
    [
      'a lost store',
      cluster({ n3: node('n3', { state: 'wiped' }) }),
      ['storeLost n3'],
      'synod members replace n3 --nodes http://10.0.0.1:2113',
    ],
    ['the store of another node', cluster({ n3: node('n3', { state: 'foreign' }) }), ['foreignStore n3'], 'sudoedit /etc/synod/node.json'],
    [
      'a store that was set back',
      cluster({ n3: node('n3', { state: 'recovering' }) }),
      ['setBack n3'],
      'journalctl --dmesg --priority err --lines 20',
    ],
    [
      'a node that has diverged',
      cluster({ n3: node('n3', { state: 'diverged' }) }),
      ['diverged n3'],
      'synod compare http://10.0.0.3:2113 http://10.0.0.1:2113',
    ],
    [
      'a node without a vote',
      cluster({ n3: node('n3', { state: 'learning' }) }),
      ['noVote n3'],
      'synod members replace n3 --nodes http://10.0.0.1:2113',
    ],
    ['a node that does not serve', cluster({ n3: node('n3', unavailable) }), ['notServing n3'], 'systemctl restart synod'],
    [
      'a serving node that it could not check',
      cluster({ n3: { ...down('n3'), state: 'serving' } }),
      ['notChecked n3'],
      'synod status --once --nodes http://10.0.0.3:2113',
    ],
    ['a node that lags', cluster({ n3: node('n3', { appliedSlot: 3999 }) }), ['behind n3'], 'synod status --nodes http://10.0.0.1:2113'],
    [
      'two branches of the log, and a damaged disk',
      cluster({ n3: node('n3', { checkup: checkup('n3', { split: 'an epoch continues', damage: '2 slots' }) }) }),
      ['split n3', 'damagedSlots n3'],
      'synod status --once --nodes http://10.0.0.1:2113',
    ],
    [
      'a disk that is nearly full',
      cluster({ n2: node('n2', { checkup: checkup('n2', { disks: [{ of: 'store', bytes: 1000, freeBytes: 99 }] }) }) }),
      ['diskNearlyFull n2'],
      'du -xah "$(df --output=target /var/lib/postgresql | tail -1)" 2>/dev/null | sort -h | tail -20',
    ],
    [
      'a clock that is off',
      cluster({ n2: node('n2', { clock: { ahead: -90_000, uncertainty: 9 } }) }),
      ['clockOff n2'],
      'timedatectl set-ntp true',
    ],
    [
      'an old version',
      cluster({ n2: node('n2', { version: '1.10.0' }) }),
      ['oldVersion n1', 'oldVersion n3'],
      'npm install --prefix /opt/synod --save-exact synod@1.10.0',
    ],
    [
      'a version that does not support the newest formats',
      cluster({ n2: node('n2', { checkup: checkup('n2', { formats: { log: 1, commands: 2 } }) }) }),
      ['oldVersion n1', 'oldVersion n3'],
      'npm install --prefix /opt/synod --save-exact synod@1.9.0',
    ],
    [
      'a backup that failed',
      cluster({ n2: node('n2', { checkup: checkup('n2', { backup: { folder: '/my backups', everyMinutes: 60, failure: 'EROFS' } }) }) }),
      ['backupFailed n2'],
      "setpriv --reuid synod --regid synod --init-groups synod backup '/my backups' --nodes http://10.0.0.2:2113",
    ],
    [
      'a backup that is too old',
      cluster({ n2: node('n2', { checkup: checkup('n2', { backup: { folder: '/b', everyMinutes: 60, ageSeconds: 7200 } }) }) }),
      ['backupOld n2'],
      'setpriv --reuid synod --regid synod --init-groups synod backup /b --nodes http://10.0.0.2:2113',
    ],
    [
      'a certificate that expires soon',
      cluster({ n2: node('n2', { checkup: checkup('n2', { certificateExpiresAt: 29 * 86_400_000 }) }) }),
      ['certificateExpires n2'],
      'synod certificates node n2 --config /etc/synod/node.json',
    ],
    [
      'a group without a consumer',
      cluster({}, [group('mail', { consumers: [] })]),
      ['groupWithoutConsumer mail'],
      'synod groups show mail --nodes http://10.0.0.1:2113',
    ],
    [
      'parked events',
      cluster({}, [group('mail', { parked: 2 })]),
      ['eventsParked mail'],
      'synod groups parked mail --nodes http://10.0.0.1:2113',
    ],
  ])('%s', (_what, observed, names, command) => {
    expect(found(observed)).toEqual(names)
    expect(commands(diagnose(observed)[0]!)).toContain(command)
  })

  test('a node without the keys for personal data, and says whether another node has them', () => {
    const lacking = (id: string): ObservedNode => node(id, { checkup: checkup(id, { isMissingKeys: true }) })
    const one = cluster({ n2: lacking('n2') })
    expect(found(one)).toEqual(['missingKeys n2'])
    expect(diagnose(one)[0]!.meaning).toContain('It keeps asking n1 and n3')
    expect(commands(diagnose(one)[0]!)).toEqual(['df -h /var/lib/synod/journal/keys', 'ls -ld /var/lib/synod/journal/keys'])
    for (const n3 of [lacking('n3'), down('n3'), node('n3', { state: 'wiped' })]) {
      const findings = diagnose(cluster({ n1: lacking('n1'), n2: lacking('n2'), n3 })).filter(({ name }) => name === 'missingKeys')
      expect(findings).toMatchObject([{ what: expect.stringContaining('No serving node has the keys') as string }])
    }
  })

  test('no reason to restore a backup while a node that is unchecked or has no quorum may have the keys', () => {
    const { checkup: _, ...unchecked } = node('n3')
    const [n1, n2] = ['n1', 'n2'].map((id) => node(id, { checkup: checkup(id, { isMissingKeys: true }) }))
    for (const n3 of [unchecked, node('n3', unavailable)])
      expect(found(cluster({ n1: n1!, n2: n2!, n3 }))).toEqual(expect.arrayContaining(['missingKeys n1', 'missingKeys n2']))
  })

  test('that the keys must be copied before a store is deleted, if another node lacks them', () => {
    const n1 = node('n1', { checkup: checkup('n1', { isMissingKeys: true }) })
    const [diverged] = diagnose(cluster({ n1, n3: node('n3', { state: 'diverged' }) }))
    expect(commands(diverged!).join('\n')).toMatch(/cp -a \/var\/lib\/synod\/journal\/keys .*rm -rf/s)
  })

  test.for(['foreign', 'wiped', 'recovering'])('no reason to discard any data while one store is foreign and another is %s', (state) => {
    const observed = cluster({ n1: node('n1', unavailable), n2: node('n2', { state: 'foreign' }), n3: node('n3', { state }) })
    expect(found(observed)).toEqual(expect.arrayContaining(['noQuorum all', 'foreignStore n2']))
    expect(diagnose(observed).flatMap(commands).join('\n')).not.toMatch(/force|dropdb|rm -rf|keep-history/)
  })

  test('that the files of Postgres and the journal must not be deleted to free space', () => {
    const disks = [{ of: 'store' as const, bytes: 1000, freeBytes: 99 }]
    const [finding] = diagnose(cluster({ n2: node('n2', { checkup: checkup('n2', { disks }) }) }))
    expect(finding!.steps[0]?.what).toMatch(/Never delete .*pg_wal.*journal/)
  })

  test('that a missing journal should be brought back, or else that the longest log should be kept', () => {
    const n2 = node('n2', { state: 'recovering' })
    const n3 = node('n3', { state: 'recovering', decidedSlot: 5001, appliedSlot: 0, position: 0 })
    const [first, second] = diagnose(cluster({ n1: node('n1', unavailable), n2, n3 }))[0]!.steps
    expect(first?.what).toMatch(/still have that journal, restart the node with it/)
    expect(second?.what).toContain('accept the history of n3')
  })

  test('that an empty store may just be the wrong one, so no database or journal should be deleted', () => {
    const [n2, n3] = [node('n2', { state: 'wiped' }), node('n3', { state: 'wiped' })]
    for (const n1 of [node('n1', unavailable), node('n1', { state: 'wiped' }), node('n1', { state: 'recovering' })]) {
      const [finding] = diagnose(cluster({ n1, n2, n3 }))
      expect(finding!.steps[0]?.what).toMatch(/still exists, connect/)
      expect(commands(finding!).join('\n')).not.toMatch(/dropdb|rm -rf/)
    }
  })

  test.for(['wiped', 'recovering', 'learning'])(
    'that a node that is down may have the only copy of an event, if another is %s',
    (state) => {
      const meaningWith = (n3: ObservedNode): string => diagnose(cluster({ n1: node('n1', unavailable), n2: down('n2'), n3 }))[0]!.meaning
      expect(meaningWith(node('n3', { state }))).toMatch(/may now exist only on n2/)
      expect(meaningWith(down('n3'))).toMatch(/Nothing that was acknowledged is lost/)
    },
  )

  test.for([
    ['wiped', /members force n1 --without n2 n3/],
    ['recovering', /--keep-history/],
  ] as const)('that a node without a vote does not count towards a quorum, if another is %s', ([state, command]) => {
    const n2 = node('n2', { state: 'learning', why: 'it cannot load the package' })
    const [finding] = diagnose(cluster({ n1: node('n1', unavailable), n2, n3: node('n3', { state }) }))
    expect(finding!.meaning).not.toMatch(/Nothing that was acknowledged is lost/)
    expect(finding!.steps[0]?.what).toMatch(/n2 has no vote.*it cannot load the package/)
    expect(commands(finding!).join('\n')).toMatch(command)
    expect(commands(finding!).join('\n')).not.toMatch(/dropdb|rm -rf/)
  })

  test('that nodes which cannot load their package need that package, and a backup only as a last resort', () => {
    const learning = (id: string): ObservedNode => node(id, { state: 'learning' })
    for (const n1 of [learning('n1'), down('n1')]) {
      const { steps } = diagnose(cluster({ n1, n2: learning('n2'), n3: learning('n3') }))[0]!
      const advice = steps.map(({ what }) => what).join('\n')
      expect(advice).toMatch(/n3 has no vote.*install the package/)
      expect(advice).toMatch(n1.state === 'learning' ? /only if none of this helps\.\nRestore a backup/ : /doctor again\.$/)
    }
  })

  test('a problem, and suggests commands that name the cluster (SYNOD_NODES may name another) and trust its authority', () => {
    const observed = cluster({ n1: node('n1', { url: 'https://127.0.0.1:2113' }), n3: node('n3', { state: 'wiped' }) })
    const command = 'synod members replace n3 --nodes https://127.0.0.1:2113'
    expect(diagnose(observed).flatMap(commands)).toEqual([command])
    expect(diagnose(observed, '/etc/synod/node.json').flatMap(commands)).toEqual([`${command} --config /etc/synod/node.json`])
  })

  test('the nodes with the most events, if some have to keep their history', () => {
    const older = { state: 'recovering', appliedSlot: 4000, position: 7 }
    const [finding] = diagnose(
      cluster({ n1: node('n1', unavailable), n2: node('n2', older), n3: node('n3', { ...older, appliedSlot: 4002, position: 9 }) }),
    )
    expect(finding!.steps[1]?.what).toContain('accept the history of n3')
  })

  test.for([
    ['recovering', 'wiped', '--keep-history'],
    ['diverged', 'wiped', '--keep-history'],
    ['diverged', 'diverged', 'synod compare http://10.0.0.1:2113 http://10.0.0.3:2113'],
  ] as const)('a way to keep the events of a node that is %s while the others are %s', ([own, state, command]) => {
    const [finding] = diagnose(cluster({ n1: node('n1', { state: own }), n2: node('n2', { state }), n3: node('n3', { state }) }))
    expect(commands(finding!).join('\n')).toContain(command)
    expect(commands(finding!).join('\n')).not.toMatch(/force|dropdb|verify/)
  })

  test.for([
    ['1.9.0-rc.1', '1.9.0'],
    ['1.9.0-rc.9', '1.9.0-rc.10'],
    ['1.9.0', '1.9.1-rc.1'],
  ] as const)('that version %s is older than %s', ([older, version]) => {
    const observed = cluster({ n1: node('n1', { version }), n2: node('n2', { version: older }), n3: node('n3', { version }) })
    expect(found(observed)).toEqual(['oldVersion n2'])
  })

  test('a blocked connection to an IPv6 address, and passes the address to nc without brackets', () => {
    const n1 = node('n1', { checkup: checkup('n1', { links: linksTo('n3', { addresses: ['[fd00::3]:7001'] }) }) })
    const n3 = node('n3', { checkup: checkup('n3', { address: '[fd00::3]:7001' }) })
    expect(diagnose(cluster({ n1, n3 })).flatMap(commands)).toEqual(['nc -vz fd00::3 7001'])
  })

  test("a missing link over NATS, and suggests checking both nodes' connections to their servers", () => {
    const [first, third] = ['nats://one:4222,two:4222/synod.n1', 'nats://three:4222/synod.n3']
    const n1 = node('n1', { checkup: checkup('n1', { address: first, links: linksTo('n3', { addresses: [third] }) }) })
    const n3 = node('n3', { checkup: checkup('n3', { address: third }) })
    expect(diagnose(cluster({ n1, n3 })).flatMap(commands)).toEqual(['nc -vz one 4222', 'nc -vz two 4222', 'nc -vz three 4222'])
  })

  test.for([
    ['n1', 'n3'],
    ['n3', 'n1'],
  ] as const)('why NATS refuses %s, and not only that %s gets no answer', ([refused, other]) => {
    const onNats = (id: string, peer: string, link: object): ObservedNode =>
      node(id, {
        checkup: checkup(id, { address: `nats://one/${id}`, links: linksTo(peer, { addresses: [`nats://one/${peer}`], ...link }) }),
      })
    const observed = cluster({ [refused]: onNats(refused, other, { why: 'wrong password' }), [other]: onNats(other, refused, {}) })
    expect(diagnose(observed)).toMatchObject([{ name: 'notConnected', meaning: expect.stringContaining('wrong password') }])
  })

  test('a broken epoch, which neither a restart nor waiting repairs', () => {
    expect(diagnose(cluster({ n3: broken('n3') })).flatMap(commands)).toContainEqual(expect.stringContaining('members replace n3'))
    const [finding] = diagnose(cluster({ n1: node('n1', unavailable), n2: broken('n2'), n3: broken('n3') }))
    expect(finding!.meaning).toMatch(/do not continue on their own.*the stream is gone/)
    expect(commands(finding!)).toEqual(['synod members force n2 --nodes http://10.0.0.1:2113,http://10.0.0.2:2113,http://10.0.0.3:2113'])
  })

  test('no reason to wipe a node with a broken epoch if the serving nodes are about to stop too', () => {
    expect(diagnose(cluster({ n2: broken('n2'), n3: broken('n3') })).flatMap(commands)).toEqual([])
    expect(diagnose({ ...cluster({ n3: broken('n3') }), ...external }).flatMap(commands)).toEqual([])
  })

  test.each([node('n1', unavailable), broken('n1')])('that a broken epoch has to be ended without a wiped node: $why', (n1) => {
    const [finding] = diagnose(cluster({ n1, n2: broken('n2'), n3: node('n3', { state: 'wiped' }) }))
    expect(finding!.steps[0]!.what).toMatch(/If the store of n3 still exists/)
    expect(commands(finding!)[0]).toContain('members force n1 --without n3 --nodes http://10.0.0.1:2113,http://10.0.0.2:2113')
  })

  test('that one broken node stops a cluster with external durability', () => {
    const [finding] = diagnose({ ...cluster({ n1: broken('n1'), n2: down('n2'), n3: down('n3') }), ...external })
    expect(finding!.meaning).toMatch(/do not continue on their own/)
  })

  test('why running nodes do not serve, without promising that they will', () => {
    const stuck = { state: 'unavailable', why: 'the stream contains a message of version 2' }
    const [finding] = diagnose(cluster({ n1: node('n1', stuck), n2: node('n2', stuck), n3: node('n3', stuck) }))
    expect(finding!.meaning).toMatch(/is lost\. n1, n2, and n3 say: the stream contains a message of version 2\.$/)
  })

  test('that a node that is down is not the only cause if the others would be a quorum', () => {
    const stuck = { state: 'unavailable', why: 'the histories differ' }
    const [finding] = diagnose(cluster({ n1: node('n1', stuck), n2: node('n2', stuck), n3: down('n3') }))
    expect(finding!.meaning).toMatch(/not the only cause\. n1 and n2 say: the histories differ\.$/)
    expect(finding!.meaning).not.toMatch(/Nothing/)
    expect(finding!.steps[0]!.what).toMatch(/^First /)
  })

  test.each([down('n2'), node('n2', { state: 'starting' })])("a running node's own reason before it advises a start: $state", (n2) => {
    const [finding] = diagnose(cluster({ n1: node('n1', { state: 'unavailable', why: 'the histories differ' }), n2, n3: down('n3') }))
    expect(finding!.meaning).toMatch(/n1 says: the histories differ\.$/)
    expect(finding!.meaning).not.toMatch(/Nothing|only cause/)
    expect(finding!.steps[0]!.what).toMatch(/^First /)
  })

  test('why the last node with a store does not serve, because with external durability it may not need the others', () => {
    const wiped = (id: string): ObservedNode => node(id, { state: 'wiped' })
    const n1 = node('n1', { state: 'unavailable', why: 'NATS is down' })
    expect(diagnose({ ...cluster({ n1, n2: wiped('n2'), n3: wiped('n3') }), ...external })[0]!.meaning).toMatch(/n1 says: NATS is down/)
  })

  describe.each([
    { stranger: { id: 'n3', cluster: 'c2' } },
    { tlsFailure: { code: 'CERT_HAS_EXPIRED', why: 'its certificate has expired' } },
  ])('that nothing may be discarded while the store of a node is unknown: %j', (obstacle) => {
    test.each(['unavailable', 'recovering', 'diverged'])('and the last other store is %s', (state) => {
      const [finding] = diagnose(
        cluster({ n1: node('n1', { state }), n2: node('n2', { state: 'wiped' }), n3: { ...down('n3'), ...obstacle } }),
      )
      expect(finding!.meaning).toMatch(/may now exist only on n3/)
      expect(finding!.steps[0]!.what).toMatch(/^Fix the other problem that the doctor reports about n3/)
      expect(commands(finding!)).toEqual([])
    })
  })

  test('a node that is down while another one is starting', () => {
    const observed = cluster({ n1: node('n1', unavailable), n2: node('n2', { state: 'starting' }), n3: down('n3') })
    expect(found(observed)).toEqual(['nodeDown n3', 'notServing n2'])
    expect(diagnose(observed)[0]!.meaning).not.toMatch(/continue/)
  })

  test('that a wrong address has to be corrected in the config file if no node serves', () => {
    const n1 = node('n1', { ...unavailable, checkup: checkup('n1', { links: linksTo('n2', {}) }) })
    const n2 = node('n2', { ...unavailable, checkup: checkup('n2', { address: '10.0.0.9:7001', links: [] }) })
    const { steps } = diagnose(cluster({ n1, n2, n3: down('n3') })).find(({ name }) => name === 'wrongAddress')!
    expect(steps.map(({ what }) => what)).toEqual(['On the machine of n1, set peers.n2.address to 10.0.0.9:7001, and restart the node:'])
  })

  test.each([
    'its certificate has expired. Make a new one',
    'the TLS handshake was cut off (ECONNRESET): start n3 if it is down, or else turn on tls in its config',
    'n3 runs a different version: upgrade the older of the two nodes',
  ])('why a peer refuses a connection, without blaming its correct address: %s', (why) => {
    const [finding] = diagnose(cluster({ n1: node('n1', { checkup: checkup('n1', { links: linksTo('n3', { why }) }) }) }))
    expect(finding).toMatchObject({ name: 'notConnected', meaning: `n1 says about n3: ${why}.` })
    expect(JSON.stringify(finding!.steps)).not.toContain('address')
  })

  test('only the clock that is off, although the node with the median clock has answered late', () => {
    const n1 = node('n1', { clock: { ahead: -1250, uncertainty: 1250 } })
    expect(found(cluster({ n1, n2: node('n2', { clock: { ahead: -90_000, uncertainty: 9 } }) }))).toEqual(['clockOff n2'])
  })

  test('a node that has moved, and reports it once although neither side can reach the other', () => {
    const moved = checkup('n3', { address: '10.0.0.9:7001', links: linksTo('n1', { why: 'n1 cannot reach n3' }) })
    const observed = cluster({
      n1: node('n1', { checkup: checkup('n1', { links: linksTo('n3', {}) }) }),
      n3: node('n3', { ...unavailable, checkup: moved }),
    })
    expect(found(observed)).toEqual(['wrongAddress n3'])
    expect(commands(diagnose(observed)[0]!)).toEqual([
      'synod members add n3 --address 10.0.0.9:7001 --url http://10.0.0.3:2113 --nodes http://10.0.0.1:2113',
    ])
  })

  test("a network partition between two nodes, and a process of another cluster at a member's address", () => {
    const cut = cluster({
      n1: node('n1', { checkup: checkup('n1', { links: linksTo('n3', {}) }) }),
      n3: node('n3', { checkup: checkup('n3', { links: linksTo('n1', {}) }) }),
    })
    expect(found(cut)).toEqual(['notConnected n1'])
    expect(commands(diagnose(cut)[0]!)).toEqual(['nc -vz 10.0.0.3 7001'])
    expect(found(cluster({ n3: { ...down('n3'), stranger: { id: 'n3', cluster: 'c2' } } }))).toEqual(['wrongAddress n3'])
  })
})

describe('for a cluster of `synod start`, the doctor', () => {
  const disks = [{ of: 'journal', folder: '/data/n1/journal-n1', bytes: 1000, freeBytes: 500 }]
  const n1 = node('n1', { checkup: checkup('n1', { isSupervised: true, disks }) })

  test('does not guess the options of `synod start`', () => {
    const [finding] = diagnose(cluster({ n1, n2: down('n2') }))
    expect(commands(finding!)).toEqual(['tail -n 5 /data/n2/node.log'])
    expect(finding!.steps.at(-1)?.what).toContain('with the same command as before')
  })

  test('restarts a single node through the supervisor', () => {
    const [finding] = diagnose(cluster({ n1, n2: node('n2', { appliedSlot: 1 }) }))
    expect(commands(finding!).at(-1)).toBe(`kill "$(cut -d' ' -f1 /data/n2/node.lock)"`)
  })

  test("advises `synod start --keep-history`, because `synod start` also runs the nodes' databases", () => {
    const recovering = { state: 'recovering' }
    const [finding] = diagnose(cluster({ n1: { ...n1, ...recovering }, n2: node('n2', recovering), n3: node('n3', recovering) }))
    expect(finding!.steps[1]?.what).toContain('--keep-history n1 n2')
    expect(commands(finding!)).toEqual([])
  })

  test('does not advise editing a config file that every start overwrites', () => {
    expect(diagnose(cluster({ n1, n2: node('n2', { state: 'foreign' }) })).flatMap(commands)).toEqual([])
  })
})

test('a node does not mistake another parent with an IPC channel, such as pm2, for `synod start`', async ({ onTestFinished }) => {
  const { send } = process as { readonly send?: unknown }
  onTestFinished(() => void Object.assign(process, { send }))
  Object.assign(process, { send: send ?? (() => true) })
  const config = { id: 'n1', peers: {} } as NodeConfig
  expect((await checkUp(config, undefined, undefined)).isSupervised).toBe(false)
})

test('an idle node tells the doctor that its journal folder is gone', async () => {
  const log = { configuration: () => undefined, status: () => ({}) }
  const problemWith = async (journalFolder: string): Promise<string | undefined> => {
    const idle = { events: {}, log, journalFolder, probeStore: async () => ({}), counters: () => ({}), refusals: () => new Map() }
    const config = { id: 'n1', peers: {} } as NodeConfig
    return (await checkUp(config, idle as unknown as ComposedNode, undefined)).storeProblem
  }
  expect(await problemWith(import.meta.dirname)).toBeUndefined()
  expect(await problemWith(join(import.meta.dirname, 'deleted'))).toMatch(/^its journal folder .*deleted is gone$/)
})

describe('docs/troubleshooting.md explains', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../../docs/troubleshooting.md'), 'utf8')
  const [, findings = '', states = '', log = ''] = page.split(/^## /m)
  const firstCells = (table: string): string[] =>
    [...table.matchAll(/^\| (`.*?) \|/gm)].flatMap(([, cell = '']) => cell.replaceAll('`', '').split(', '))

  test('every finding of the doctor', () => {
    expect([...findings.matchAll(/^\*\*`(\w+)`\*\*: /gm)].map(([, name = '']) => name).toSorted()).toEqual(
      Object.keys(findingSeverities).toSorted(),
    )
  })

  test('every state of a node', () => {
    expect(firstCells(states).toSorted()).toEqual([...nodeStates, 'unreachable'].toSorted())
  })

  test('every log event at warning level or above', () => {
    const bad = Object.entries(nodeEventLevels).flatMap(([name, level]) => (level === 'info' ? [] : [name]))
    expect(firstCells(log).toSorted()).toEqual([...bad, 'requestFailed', 'subscriptionFailed', 'clientConnection'].toSorted())
  })
})
