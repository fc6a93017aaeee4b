/**
 * Checks that an event's data and metadata are valid JSON, unless they have a content type. Nothing checks them later,
 * and HTTP answers include them unchanged. The rules are the same as for the body of an HTTP request, including the
 * maximum depth.
 */
import { unlessMalformed, type Bytes } from '@synod/codec'
import { decodeRecordBody, type StreamWrite } from '@synod/event-record'
import { clusterLimitsMax } from '@synod/events'
import { invalidArgument } from '../http/http-error.ts'
import { JsonParts, jsonProblem } from '../http/json/json-members.ts'

/**
 * Checks the JSON in the events of an append. Stops early if a record is malformed, or if the append has too many
 * events or tags. The store will refuse such an append anyway.
 * @throws HttpError 400 that names the field and the event's index, counted across all writes
 */
export function checkJson(writes: readonly StreamWrite[], depthMax: number): void {
  const parts = new JsonParts()
  let event = 0
  let tags = 0
  for (const { records } of writes) {
    for (const record of records) {
      const body = unlessMalformed(() => decodeRecordBody(record))
      if (body === undefined) return
      tags += body.tags.length
      if (event >= clusterLimitsMax.requestEventsMax || tags > clusterLimitsMax.requestTagsMax) return
      if (body.contentType === undefined) check(body.data, event, 'data', depthMax, parts)
      if (body.metadata !== undefined && body.metadataContentType === undefined) check(body.metadata, event, 'metadata', depthMax, parts)
      event++
    }
  }
}

function check(json: Bytes, event: number, field: 'data' | 'metadata', depthMax: number, parts: JsonParts): void {
  const problem = jsonProblem(json, depthMax, parts)
  if (problem !== undefined) throw invalidArgument(`event ${event}: ${field} ${problem}`, { event, field })
}
