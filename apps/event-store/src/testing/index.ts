/** These functions exist for `@synod/testing`. Use that package instead of this entry point, which may change. */
export { startMemoryNode, type MemoryNode } from './memory-node.ts'
export { startCluster, type RunningCluster, type StartClusterOptions } from './start-cluster.ts'
