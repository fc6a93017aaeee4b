/**
 * The client and the console cannot import this package, so they declare their own types for the node's answers. If one
 * of those types no longer agrees with the node's, this file fails to type-check.
 */
import { expectTypeOf, test } from 'vitest'
import type { EventJson as ClientEventJson } from '@synod/client/internal'
import type * as inConsole from '@synod/console/cluster-answer'
import type { ClusterAnswer, ClusterNode } from '../../src/node/http/json/cluster-json.ts'
import type { EventJson } from '../../src/node/http/json/event-shapes.ts'

test('the client declares the same event fields as the node sends', () => {
  expectTypeOf<EventJson>().toExtend<ClientEventJson>()
  expectTypeOf<keyof ClientEventJson>().toEqualTypeOf<keyof EventJson>()
})

test('the console reads only fields of the cluster that the node sends', () => {
  expectTypeOf<ClusterAnswer>().toExtend<inConsole.ClusterAnswer>()
  // An optional field that the node has renamed would pass the check above.
  expectTypeOf<keyof inConsole.ClusterAnswer>().toExtend<keyof ClusterAnswer>()
  expectTypeOf<keyof inConsole.ClusterNode>().toExtend<keyof ClusterNode>()
})
