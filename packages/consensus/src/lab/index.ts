/**
 * Tools for testing protocol cores. They work with any protocol and any test runner. In a `Lab`, the test decides what
 * happens next, step by step. In a `World`, a seed decides. A `Timeline` can rewind a world to any point in time.
 */
export { among, Lab, name, value } from './lab.ts'
export { LabNode, noop, type Packet } from './lab-node.ts'
export { Oracle } from './oracle.ts'
export { randomRuns } from './random-runs.ts'
export { Timeline } from './timeline.ts'
export { calm, World, type Conditions, type Flight, type Payload, type Proposal, type WorldOptions } from './world.ts'
