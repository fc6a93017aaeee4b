export { ByteReader, u32At } from './byte-reader.ts'
export { ByteWriter, putU32 } from './byte-writer.ts'
export { decodeName, decodeText } from './decode-text.ts'
export { firstWhere } from './first-where.ts'
export { isNodeId, nodeIdBytesMax, type NodeId } from './node-id.ts'
export { MalformedError, unlessMalformed } from './malformed-error.ts'
export { parseJsonExactly } from './parse-json-exactly.ts'
export { bytesEqual, bytesToHex, fnv1a, hasAt, hexToBytes, plainBytes, type Bytes } from './bytes.ts'
export { drawRandom, seededIntegers, seededRandom, type RandomState } from './random.ts'
export {
  bool,
  bytes,
  checked,
  decode,
  encode,
  choice,
  hex,
  list,
  messages,
  optional,
  record,
  shortAscii,
  shortNodeId,
  string,
  text,
  u32,
  u53,
  type Codec,
  type Shape,
} from './shapes.ts'
export { splitIntoBatches } from './split-into-batches.ts'
export { VarintReader, varintBytesMax, writeVarint } from './varint.ts'
export { asError, messageOf, recogniseByName } from './thrown-values.ts'
