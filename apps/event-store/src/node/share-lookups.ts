import dns from 'node:dns'

/**
 * Makes all connections in this process share their DNS lookups. Node.js runs only two lookups at a time, and cannot
 * cancel one. If every connection attempt had its own lookup, the lookups for one unresponsive name would pile up. No
 * other name could then be resolved in time.
 *
 * A slow answer may arrive after its connection attempt has given up. A successful answer is therefore cached for twice
 * as long as its lookup took, so that a later attempt can use it.
 *
 * This function replaces `dns.lookup` globally, because `fetch` and pg use the same lookup threads as the transport but
 * have no option for a custom lookup.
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

  // Use a proxy instead of a wrapper function, so that `dns.lookup` keeps the properties that `util.promisify` needs.
  dns.lookup = new Proxy(lookup, {
    apply(_lookup, _self, question: unknown[]) {
      const callback = question.pop() as (...answer: unknown[]) => void
      const key = JSON.stringify(question)
      if (!answers.has(key)) answers.set(key, ask(key, question))
      void answers.get(key)!.then((answer) => process.nextTick(callback, ...answer))
    },
  })
}
