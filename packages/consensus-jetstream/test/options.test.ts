import { loglet } from '@synod/consensus-jetstream'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

beforeEach(() => vi.stubEnv('NATS_URL', 'nats://user:secret@10.0.0.1:4222'))
afterEach(() => vi.unstubAllEnvs())

describe('options', () => {
  test('determine the durability of an append', () => {
    expect(loglet({})).toMatchObject({ mode: 'R3', capabilities: { durability: 'quorumDisk' } })
    const external = loglet({ durability: 'external', replicas: 1 })
    expect(external.capabilities.durability).toBe('external')
    expect(external.mode).toMatch(/^R1 .no copy., durability external$/)
  })

  test.each([
    [undefined, /must be an object/],
    [{ servers: ['elsewhere:4222'] }, /there is no option servers/],
    [{ replicas: 2 }, /replicas must be one of 1, 3, 5/],
    [{ durability: 'memory' }, /durability must be one of quorumDisk, external/],
    [{ offerMsMax: 0 }, /offerMsMax must be a whole number/],
    [{ password: 'secret' }, /there is no option password/],
  ])('%j is refused', (options, message) => {
    expect(() => loglet(options)).toThrow(RangeError)
    expect(() => loglet(options)).toThrow(message)
  })

  test.each([
    ['', /NATS_URL is not set/],
    ['secret@10.0.0.1', /NATS_URL: it must be/],
    ['nats://user:secret/1@10.0.0.1', /NATS_URL: it must be .*Percent-encode/],
    ['nats://user:secret100%@10.0.0.1', /NATS_URL: .* write % as %25/],
    ['nats://a:secret@one,nats://b:secret@two', /NATS_URL: its servers have different users/],
  ])('an invalid NATS_URL is refused without being quoted: %s', (url, message) => {
    vi.stubEnv('NATS_URL', url)
    expect(() => loglet({})).toThrow(message)
    expect(() => loglet({})).not.toThrow(/secret/)
  })
})
