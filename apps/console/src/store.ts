/**
 * The client that all views share. It first connects to the node that served the page, and switches to other nodes if
 * that node fails.
 */
import { connect, type RecordedEvent } from '@synod/client'
import { token } from './session.ts'

/** The address of the node that served the page. */
export const nodeUrl = new URL('.', location.href).href

/**
 * This client leaves data and metadata as unparsed text, so that they are shown exactly as they were appended. A
 * twenty-digit number would lose digits if it were parsed as a JavaScript number.
 */
export const client = connect({ nodes: [nodeUrl], token, parseJson: (text) => text, subscriptionBytesMax: 512 * 1024 })

/** An event whose data and metadata are each either unparsed JSON text or, if they are not JSON, bytes. */
export type StoredEvent = RecordedEvent
