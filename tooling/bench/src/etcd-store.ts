import { connect, type ClientHttp2Session } from 'node:http2'
import { startEtcdCluster } from '@synod/local-servers'
import { BenchError } from './bench-error.ts'
import { eventBody } from './event-body.ts'
import { streamsCount, type RunningStore } from './target.ts'

const path = '/etcdserverpb.KV/Put'
const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' }
const prefixBytes = 5

/**
 * Starts three etcd servers with their defaults. An append puts a new key.
 *
 * The load generator uses etcd's native protocol, gRPC over one HTTP/2 connection, and encodes the two fields of a
 * PutRequest itself. In a direct comparison, @grpc/grpc-js used three times as much processor time to generate the
 * load, which made etcd look a third slower at 256 appends in flight. Using etcd's JSON gateway doubled etcd's own
 * processor time and halved its rate.
 * @throws ServerError `etcd_not_found` if etcd is neither installed nor available for download
 */
export async function startEtcd(): Promise<RunningStore> {
  const cluster = await startEtcdCluster()
  const session = connect(cluster.leaderUrl)
  session.on('error', () => {}) // safe to ignore, because every request in flight also fails with this error
  const value = Buffer.from(JSON.stringify(eventBody()))
  let keysCount = 0
  return {
    targets: [
      {
        key: 'etcd',
        name: 'etcd',
        durable: 'fsync at 2 of 3',
        client: `three etcd servers ${cluster.version}; gRPC to the leader, not the JSON gateway, one HTTP/2 connection, put of a new key (node:http2)`,
        pids: cluster.pids,
        append: (turn) => put(session, `bench-${turn % streamsCount}/${keysCount++}`, value),
      },
    ],
    async close() {
      session.destroy()
      await cluster.stop()
    },
  }
}

function put(session: ClientHttp2Session, key: string, value: Buffer): Promise<void> {
  return new Promise((resolve, reject) => {
    const stream = session.request(headers)
    let isPut = false
    stream.on('response', (response) => {
      if (response[':status'] !== 200) reject(new BenchError(`etcd answered ${response[':status']}`))
    })
    stream.on('trailers', (trailers) => {
      isPut = String(trailers['grpc-status']) === '0'
      if (!isPut) reject(new BenchError(`etcd refused a put: ${String(trailers['grpc-message'] ?? trailers['grpc-status'])}`))
    })
    stream.on('error', reject)
    stream.on('close', () => (isPut ? resolve() : reject(new BenchError('etcd closed a put without an answer'))))
    stream.resume()
    stream.end(grpcFrame(putRequest(key, value)))
  })
}

/** `PutRequest { bytes key = 1; bytes value = 2; }` */
function putRequest(key: string, value: Buffer): Buffer {
  const keyBytes = Buffer.from(key)
  return Buffer.concat([fieldHead(1, keyBytes.length), keyBytes, fieldHead(2, value.length), value])
}

/**
 * Encodes the head of a bytes field: its number and wire type, followed by the length in groups of seven bits, lowest
 * first.
 */
function fieldHead(field: number, length: number): Buffer {
  const bytes = [(field << 3) | 2]
  let rest = length
  for (; rest > 127; rest >>= 7) bytes.push((rest & 127) | 128)
  return Buffer.from([...bytes, rest])
}

function grpcFrame(message: Buffer): Buffer {
  const frame = Buffer.alloc(prefixBytes + message.length)
  frame.writeUInt32BE(message.length, 1) // byte 0 means not compressed
  message.copy(frame, prefixBytes)
  return frame
}
