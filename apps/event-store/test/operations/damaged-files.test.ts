/** Damages each of the small files that Synod reads. The error must name the file, and say what to do. */
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { CertificateFolder } from '@synod/certificates'
import { UnauthenticatedError } from '@synod/client'
import { lockFolder, startPostgres } from '@synod/local-servers'
import { BackupFolder, pagePath } from '@synod/log/backup'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { lockAccessFile } from '../../src/command-line/access/access-document.ts'
import { Credentials } from '../../src/command-line/credentials.ts'
import { CheckpointFile } from '../../src/command-line/read/checkpoint-file.ts'
import { randomId } from '../../src/config/random-id.ts'
import { openCertificates } from '../../src/config/open-certificates.ts'
import { readNodeConfig } from '../../src/config/read-node-config.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import { openClusterFile, writeClusterFile } from '../../src/supervisor/cluster-file.ts'
import { describeFailure } from '../../src/supervisor/describe-failure.ts'
import { createOwnAccess } from '../../src/supervisor/own-credentials.ts'
import { runSynodHere } from '../command-line/run-synod-here.ts'

const cluster = randomId()
const advice = /[:.] (choose|copy|correct|create|give|move|remove|replace|restore|use) /
let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-damaged-'))
  chmodSync(folder, 0o755)
  return () => rmSync(folder, { recursive: true })
})

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

function openAccess(path: string, warn: (message: string) => void = () => {}): AccessFile {
  return new AccessFile({ path, cluster, passes: { holderOf: async () => undefined }, warn })
}

describe.for(['empty', 'all zeros', 'cut in half', 'a folder'])('a file that is %s is refused with advice', (how) => {
  function damage(path: string): void {
    const bytes = readFileSync(path)
    rmSync(path)
    if (how === 'a folder') mkdirSync(path)
    else writeFileSync(path, how === 'all zeros' ? bytes.fill(0) : bytes.subarray(0, how === 'empty' ? 0 : bytes.length / 2))
  }

  async function expectRefusal(path: string, kind: string, read: () => unknown): Promise<Error> {
    damage(path)
    const error = (await Promise.resolve()
      .then(read)
      .catch((thrown: unknown) => thrown)) as Error
    expect(`${error.constructor.name}: ${error.message}`).toMatch(new RegExp(`^${kind}: .*${basename(path)}.*${advice.source}`, 's'))
    return error
  }

  test('synod-server.json', async () => {
    const dataDir = join(folder, 'postgres')
    mkdirSync(dataDir)
    const path = written('postgres/synod-server.json', '{"port":5432,"password":"secret"}')
    expect(await expectRefusal(path, 'ServerError', () => startPostgres({ dataDir }))).toMatchObject({ code: 'data_folder_damaged' })
  })

  test('PG_VERSION', async () => {
    await expectRefusal(written('PG_VERSION', '18\n'), 'ServerError', () => startPostgres({ dataDir: folder }))
  })

  test('cluster.json', async () => {
    const open = () => openClusterFile(folder, { nodes: 1, consensus: {} })
    await writeClusterFile(folder, open())
    await expectRefusal(join(folder, 'cluster.json'), 'StartError', open)
  })

  test('a config file', async () => {
    const path = written('node.json', '{"id":"n1"}')
    await expectRefusal(path, 'ConfigError', () => readNodeConfig(path))
  })

  test.for(['authority.pem', 'authority-key.pem'])('%s, when a certificate is issued', async (name) => {
    const certificates = new CertificateFolder({ folder, cluster })
    await certificates.createAuthority(1)
    const error = await expectRefusal(join(folder, name), 'CertificateError', () => certificates.issue('n1', 1))
    expect(describeFailure(error)).toBe(error.message)
  })

  test.for(['authority.pem', 'node-n1.pem'])('%s, when a node starts', async (name) => {
    const certificates = new CertificateFolder({ folder: join(folder, 'certificates'), cluster })
    await certificates.createAuthority(1)
    await certificates.issue('n1', 1)
    const open = () => openCertificates({ id: 'n1', cluster, tls: { mode: 'require' } }, join(folder, 'node.json'), () => {})
    await expectRefusal(join(folder, 'certificates', name), 'ConfigError', open)
  })

  test('an access file, which keeps a node from starting but changes no rights on a running node', async () => {
    const { file, tokenFile } = await createOwnAccess(folder)
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const warn = vi.fn<(message: string) => void>()
    const running = openAccess(file, warn)
    const { message } = await expectRefusal(file, 'ConfigError', () => openAccess(file))
    vi.advanceTimersByTime(1000)
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(message))
    const identify = async (token?: string) =>
      running.identify({ headers: token === undefined ? {} : { authorization: `Bearer ${token}` }, socket: new Socket() })
    expect(await identify(readFileSync(tokenFile, 'utf8'))).toMatchObject({ name: 'admin' })
    for (const token of [undefined, 'guessed']) await expect(identify(token)).rejects.toMatchObject({ code: 'unauthenticated' })
    running.close()
  })

  test('the keys of an identity provider', async () => {
    const file = written('access.json', JSON.stringify({ names: {}, jwt: { issuer: 'i', audience: 'a', keys: 'provider.json' } }))
    await expectRefusal(written('provider.json', '{"keys":[{"kty":"OKP"}]}'), 'ConfigError', () => openAccess(file))
  })

  test('a token file', async () => {
    const { tokenFile } = await createOwnAccess(folder)
    damage(tokenFile)
    const credentials = new Credentials({ tokenFile })
    // The client cannot tell that a truncated token is wrong. Only a node can, so simulate a node's refusal.
    const refused = credentials.token!().then(() => Promise.reject(credentials.explain(new UnauthenticatedError('unknown'))))
    await expect(refused).rejects.toThrow(tokenFile)
    await expect(refused).rejects.toThrow(how === 'cut in half' ? advice : /must (contain a|be a file with your) token/)
  })

  test('a checkpoint file', async () => {
    const path = written('position.json', '{"stream":null,"checkpoint":"1234@0c"}')
    await expectRefusal(path, 'InputError', () => CheckpointFile.open(path, undefined, undefined))
  })

  test('the manifest and a page of a backup', async () => {
    const backups = new BackupFolder(folder)
    const backup = await backups.add(Buffer.from('manifest'), 'n1', new Date())
    await expectRefusal(join(folder, backup.file), 'SnapshotError', () => backups.manifest(backup))
    const digest = { size: 8, sha256: Buffer.from(backup.name, 'hex') }
    await backups.addPage(digest, Buffer.from('manifest'))
    await expectRefusal(join(folder, pagePath(digest)), 'SnapshotError', () => backups.page(digest))
  })

  test('the cluster id of an interrupted restore', async () => {
    await new BackupFolder(folder).add(Buffer.from('manifest'), 'n1', new Date())
    damage(written('node.json.restoring', cluster))
    const { err } = await runSynodHere(['restore', folder, '--new', '--config', written('node.json', '{}')], [])
    expect(err).toMatch(/node.json.restoring is damaged.*: remove /)
  })
})

test('a folder in place of a lock is not mistaken for a lock that is in use', async () => {
  mkdirSync(join(folder, 'access.json.lock'))
  await expect(lockAccessFile(join(folder, 'access.json'))).rejects.toThrow(/access.json.lock is a folder.*: remove it/)
})

test.for(['', '\0'.repeat(12), '123456'])('a lock with the content %j counts as left behind by a crash', (content) => {
  expect(() => lockFolder(written('lock', content)).release()).not.toThrow()
})

test('a checkpoint is saved in the target of a symbolic link, even if that target is missing', async () => {
  symlinkSync('volume', join(folder, 'link'))
  for (const checkpoint of ['17@5ca1', '18@5ca1']) {
    await (await CheckpointFile.open(join(folder, 'link'), undefined, undefined)).save(checkpoint)
    expect(readFileSync(join(folder, 'volume'), 'utf8')).toContain(checkpoint)
  }
})

test('granting access does not replace a link to an access file whose disk is not mounted', async () => {
  const deployed = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), 'utf8')) as object
  const config = written('node.json', JSON.stringify({ ...deployed, id: 'n1', cluster, access: 'access.json' }))
  symlinkSync('volume/access.json', join(folder, 'access.json'))
  const granted = await runSynodHere(['access', 'grant', 'orders', '--all', '--config', config], [])
  expect(granted).toMatchObject({ out: '', err: expect.stringContaining('access.json is a link to a missing file') as string })
  expect(readlinkSync(join(folder, 'access.json'))).toBe('volume/access.json')
})
