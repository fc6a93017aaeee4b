export { memoryReadSide, memoryReadSideStorage, readSide, type MemoryReadSideStorage } from './memory-read-side.ts'
