/**
 * Confirms that a greeting came from the member that it names. Anybody can send a greeting with a member's id: a
 * stranger, or a node that runs on a restored copy of the member's database. So the node that receives a greeting
 * connects to the member's known addresses, and asks the member whether it sent the greeting. The member recognises its
 * greeting by the link id in it. Each link has its own random id, which is sent only to the node at the other end.
 */
import type { Bytes } from '@synod/codec'
import type { Address } from './address.ts'
import { dial } from './dial.ts'
import { decodeAnswer, encodeHello, greetingBytesMax, type Hello, type Verdict } from './greeting.ts'
import type { LocalNode } from './tcp-transport.ts'

export interface CallBackOptions extends LocalNode {
  /** The greeting to confirm. */
  readonly greeted: Pick<Hello, 'from' | 'linkId'>
  readonly addresses: readonly Address[]
  readonly signal: AbortSignal
}

/**
 * Returns `welcome` as soon as the member confirms the greeting, and `notYou` if the member denies having sent it.
 * Returns `notFound` if the member does not answer, or refuses the question.
 */
export async function callBack({ addresses, ...question }: CallBackOptions): Promise<Verdict> {
  // If certificates are optional, also try without TLS, because the member may not have a certificate yet.
  const mayBePlain = question.credentials?.isRequired === false
  const answers = addresses.map(
    async (address) => (await ask(question, address)) ?? (mayBePlain ? ask({ ...question, credentials: undefined }, address) : undefined),
  )
  const confirmed = answers.map(async (answer) => {
    if ((await answer) !== 'welcome') throw new Error('not confirmed')
  })
  try {
    await Promise.any(confirmed)
    return 'welcome'
  } catch {
    return (await Promise.all(answers)).includes('notYou') ? 'notYou' : 'notFound'
  }
}

/**
 * Asks the member at this address whether it sent the greeting. Returns undefined if the member does not answer there.
 */
async function ask(
  { self, logIdentity, greeted: { from, linkId }, credentials, signal }: Omit<CallBackOptions, 'addresses'>,
  address: Address,
): Promise<Verdict | undefined> {
  const greeting = encodeHello({ kind: 'question', from: self, to: from, logIdentity, linkId, pingMs: 0 })
  const socket = dial({ address, peer: from, credentials, greeting, signal })
  try {
    let heard: Bytes = new Uint8Array(0)
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      heard = Buffer.concat([heard, chunk.subarray(0, greetingBytesMax)])
      const answer = decodeAnswer(heard)
      if (answer !== undefined) return answer.greeting.self === from ? answer.greeting.verdict : undefined
    }
  } catch {
    // The connection was refused, took too long, or led to a different program, so the member is not at this address.
  } finally {
    socket.destroy()
  }
  return undefined
}
