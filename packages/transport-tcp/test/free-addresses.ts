import { freePort } from '@synod/local-servers'

export function freeAddresses(count: number): Promise<string[]> {
  return Promise.all(Array.from({ length: count }, async () => `127.0.0.1:${await freePort()}`))
}
