import dns from 'node:dns'

/**
 * Makes all connections of this process share their lookups of a host name. Node.js runs only two lookups at a time,
 * and cannot cancel one. If every attempt to connect had its own lookup, the attempts to reach one name that gets no
 * answer would pile up, and no other name could be looked up in time any more.
 *
 * A slow answer arrives after the attempt that asked for it has given up. So an answer is kept for twice as long as it
 * took, which lets a later attempt use it.
 *
 * This replaces `dns.lookup`, because `fetch` and pg use the same threads as the transport, and have no option for it.
 */
export function shareLookups(): void {
  const { lookup } = dns
  const answers = new Map<string, Promise<unknown[]>>()

  async function ask(key: string, question: readonly unknown[]): Promise<unknown[]> {
    const begun = performance.now()
    const answer = await new Promise<unknown[]>((resolve) => {
      Reflect.apply(lookup, dns, [...question, (...given: unknown[]) => resolve(given)])
    }).catch((error: unknown) => [error])
    if (answer[0] === null) setTimeout(() => answers.delete(key), 2 * (performance.now() - begun)).unref()
    else answers.delete(key)
    return answer
  }

  // A proxy keeps the properties that `util.promisify` needs.
  dns.lookup = new Proxy(lookup, {
    apply(_lookup, _self, question: unknown[]) {
      const callback = question.pop() as (...answer: unknown[]) => void
      const key = JSON.stringify(question)
      if (!answers.has(key)) answers.set(key, ask(key, question))
      void answers.get(key)!.then((answer) => process.nextTick(callback, ...answer))
    },
  })
}
