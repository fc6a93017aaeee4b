import { EventStoreError, UnfinishedReadError, type EventStore, type QueryOptions, type QueryPage } from '@synod/events'
import { HttpError } from './http-error.ts'

/**
 * Reads a page of filtered events. Clients treat an empty page as the end, so this function returns an empty page only
 * when there is nothing left to search. The store searches in steps of limited length, and a step may find nothing if
 * matching events are rare. This function then continues with the next step. If it has found nothing by the deadline,
 * it throws an error that says how far the search got and where to continue.
 * @throws UnfinishedReadError, HttpError 503 `busy` with `considered`, and whatever the store throws
 */
export async function filteredPage(store: Pick<EventStore, 'query'>, options: QueryOptions): Promise<QueryPage> {
  const isBackward = options.direction === 'backward'
  const isLate = (): boolean => options.signal?.aborted === true
  let asked = options
  for (let considered: number | undefined; ;) {
    let page: QueryPage
    try {
      page = await store.query(asked)
    } catch (error) {
      if (considered === undefined) throw error
      if (isLate()) throw new UnfinishedReadError(considered, isBackward)
      // Tell the client how far the search got, so that it can continue from there. Each step counts against the
      // caller's rate limit, so a search that started over would hit the limit at the same position again.
      if ((error instanceof HttpError || error instanceof EventStoreError) && error.code === 'busy')
        throw new HttpError(503, 'busy', error.message, { considered })
      throw error
    }
    if (page.events.length > 0 || page.isEnd) return page
    ;({ considered } = page)
    if (isLate()) throw new UnfinishedReadError(considered, isBackward)
    // The first step made sure that this node has applied every event that a linearizable read must see. So the
    // remaining steps can read locally.
    asked = { ...asked, from: isBackward ? considered - 1 : considered + 1, consistency: 'local' }
  }
}
