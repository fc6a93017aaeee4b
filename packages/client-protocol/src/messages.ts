/**
 * The messages between a client and a node, version 1 (docs/client-protocol.md). All messages share one WebSocket. The
 * client gives each request a number that is unique among its open requests on the connection, and answers carry that
 * number. Events travel as records (@synod/event-record): they are encoded by the appending client, and decoded by the
 * reading client.
 */
import type {
  Append,
  Consistency,
  Direction,
  EventFilter,
  Fingerprinted,
  GroupNotice,
  GroupRecord,
  ReadParameters,
  Rejection,
  StoredRecord,
  StreamWrite as SharedStreamWrite,
  SubscriptionNotice,
} from '@synod/event-record'
import type { Checkpoint } from './checkpoint.ts'

/** The subprotocol of the WebSocket handshake. A node that does not know it refuses the connection. */
export const subprotocol = 'synod.v1'
/**
 * The prefix for a client's token. The client sends the token as an additional WebSocket subprotocol, because browsers
 * cannot set headers in the handshake, and a token in the URL would end up in logs. The node never selects this
 * subprotocol.
 */
export const tokenSubprotocol = 'synod.token.'
/**
 * The WebSocket close code that a node uses if the client's credential is missing or invalid, or if the client's rights
 * have changed.
 */
export const unauthenticatedCode = 4401
/** The path at which a node accepts WebSocket connections from clients. */
export const connectionPath = '/connection'

/** A request's number, from 1 to 2^32 - 1. 0 stands for the connection itself. */
export type RequestNumber = number

/** The place where a subscription begins. */
export type Start =
  | { readonly kind: 'beginning' }
  /** Starts at `from`, inclusive. This is a revision if a stream is named, and a position otherwise. */
  | { readonly kind: 'from'; readonly from: number }
  /** Resumes after this *position*, which is never a revision, even if a stream is named. */
  | ({ readonly kind: 'afterPosition' } & Checkpoint)

/** Like the shared `StreamWrite`, except that `expected` is required in a message. */
export type StreamWrite = Required<SharedStreamWrite>

/** The events that a read or a subscription applies to. Without a stream or a filter, it applies to all events. */
export interface Selection {
  readonly stream?: string | undefined
  /** Only allowed when no stream is named. */
  readonly filter?: EventFilter | undefined
}

/** A request for one page of events. */
export interface PageParameters extends Selection, ReadParameters {
  readonly direction: Direction
  /** The maximum number of events to return. Only the events that pass the filter count. */
  readonly limit: number
  readonly consistency: Consistency
}

export type ClientMessage =
  | ({ readonly kind: 'append'; readonly request: RequestNumber } & Append<StreamWrite>)
  /** Answered by `page`. */
  | ({ readonly kind: 'read'; readonly request: RequestNumber } & PageParameters)
  | (Selection & {
      readonly kind: 'subscribe'
      readonly request: RequestNumber
      readonly start: Start
      /**
       * How many bytes of records the node may send before it needs more `credit`. The last event sent may take the
       * total over this limit.
       */
      readonly creditBytes: number
    })
  | { readonly kind: 'credit'; readonly request: RequestNumber; readonly bytes: number }
  /** The client no longer wants answers to this request. An append in progress may still be carried out. */
  | { readonly kind: 'cancel'; readonly request: RequestNumber }
  /** Joins a consumer group. `credit` and `cancel` work as for a subscription. */
  | {
      readonly kind: 'consume'
      readonly request: RequestNumber
      readonly group: string
      /** The consumer's name in the group's status. If absent, the node chooses one. */
      readonly consumer?: string | undefined
      /** The filter that the client expects the group to have. If the group has another one, the node refuses. */
      readonly filter?: EventFilter | undefined
      readonly creditBytes: number
    }
  /**
   * The client is starting the handlers for these events, so their deadlines start now. Events that are still waiting
   * in the client have no deadline. `request` is the number of the open `consume` request.
   */
  | { readonly kind: 'begin'; readonly request: RequestNumber; readonly generation: number; readonly positions: readonly number[] }
  /**
   * The client has finished handling these events. The node reports the outcome with `settled` or `stale`. An
   * acknowledgement is valid even after the deadline, provided that the generation has not changed.
   */
  | { readonly kind: 'acknowledge'; readonly request: RequestNumber; readonly generation: number; readonly positions: readonly number[] }
  | {
      readonly kind: 'reject'
      readonly request: RequestNumber
      readonly generation: number
      readonly position: number
      readonly rejection: Rejection
      /** Stored with the event if it is parked. May be empty. */
      readonly reason: string
    }
  /**
   * Calls one of the rarely used methods, which docs/client-protocol.md lists with their arguments. Answered by
   * `result`.
   */
  | {
      readonly kind: 'call'
      readonly request: RequestNumber
      readonly method: string
      /** A JSON object as text. */
      readonly argument: string
    }
  /**
   * Answered by `pong`, whatever else the node is doing. A client that hears nothing for a while tries another node.
   */
  | { readonly kind: 'ping' }

/** The answer to a read. A page may be short or empty although more events follow, so only `isEnd` marks the end. */
export interface Page {
  readonly events: readonly StoredRecord[]
  /**
   * The last position that the node has searched. The next page begins after it, in the direction of the read. If it is
   * absent, the next page begins after the last event. Pages of a filtered read always have it.
   */
  readonly considered?: number | undefined
  readonly isEnd: boolean
}

export interface Member {
  readonly id: string
  /** The address of the member's HTTP API. The member accepts connections at `connectionPath` under this address. */
  readonly url: string
}

export type NodeMessage =
  /** The first message on a connection. It is sent again whenever any part of it changes. */
  | {
      readonly kind: 'topology'
      readonly cluster: string
      /** The identity of the log to which this node's positions belong. Empty while the node has no log identity. */
      readonly log: string
      readonly node: string
      readonly members: readonly Member[]
      /** The node where appends are fastest. Absent if it is unknown, or if the protocol has no leader. */
      readonly leader?: string
      /** Whether this node currently accepts appends and linearizable reads. */
      readonly isServing: boolean
    }
  /**
   * `position` is the position of the append's last event. `revisions` has one entry per write: the revision of that
   * write's last event.
   */
  | { readonly kind: 'appended'; readonly request: RequestNumber; readonly position: number; readonly revisions: readonly number[] }
  /**
   * Ends a request that failed. `code`, `message` and `details` (as JSON) are the same as in the errors of the HTTP
   * API.
   */
  | { readonly kind: 'refused'; readonly request: RequestNumber; readonly code: string; readonly message: string; readonly details: string }
  | ({ readonly kind: 'page'; readonly request: RequestNumber } & Page)
  /** The next events of a subscription. */
  | { readonly kind: 'events'; readonly request: RequestNumber; readonly events: readonly StoredRecord[] }
  | ({ readonly request: RequestNumber } & ((SubscriptionNotice & Fingerprinted) | GroupNotice))
  | { readonly kind: 'pong' }
  | { readonly kind: 'groupEvents'; readonly request: RequestNumber; readonly generation: number; readonly events: readonly GroupRecord[] }
  /** The answer to a call, as JSON text. */
  | { readonly kind: 'result'; readonly request: RequestNumber; readonly result: string }
