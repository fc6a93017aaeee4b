export { MemoryDisk, type MemoryDiskCopy } from './memory/memory-disk.ts'
export { memoryLogStore } from './memory/memory-log-store.ts'
