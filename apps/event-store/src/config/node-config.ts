/**
 * The schema of a node's configuration after the file, the environment and the command line have been merged.
 * docs/config.md documents it for users.
 */
import { frameBytesMax } from '@synod/client-protocol'
import { timerMsMax } from '@synod/scheduler'
import { z } from 'zod'
import { wellFormed } from '../well-formed.ts'
import { idPattern } from './random-id.ts'

export const packageName = z.string().min(1).max(214).check(wellFormed)
const missingId = 'is missing: run "synod init --new" on one node to create it, and copy it to the others'
const pluggable = z.strictObject({
  /** The name of a package, or a path that begins with `.` or `/`. A relative path is relative to the config file. */
  package: packageName,
  /** The package's own options. The package validates them. */
  options: z.record(z.string(), z.unknown()).default({}),
})
/** The consensus packages that come with Synod. */
export const ownConsensus = ['@synod/consensus-paxos', '@synod/consensus-raft', '@synod/consensus-fast-paxos', '@synod/consensus-jetstream']
const consensus = pluggable.extend({
  /** Packages that the cluster may be switched to, in addition to `package`. The node loads no others. */
  allowed: z.array(packageName).max(100).default(ownConsensus),
})
const hex32 = z
  .string({ error: ({ input }) => (input === undefined ? missingId : undefined) })
  .regex(idPattern, 'must be 32 hexadecimal digits in lower case')
const nodeIdRule = 'must be 1 to 64 characters of a-z, 0-9 and -'
export const nodeId = z.string().regex(/^[a-z0-9-]{1,64}$/, nodeIdRule)
/** Paths are appended to this URL. So a query or a fragment is refused, and trailing slashes are removed. */
const baseUrl = z
  .url({ protocol: /^https?$/ })
  .refine((url) => !/[?#]/.test(url), 'must have no query or fragment')
  .overwrite((url) => url.replace(/(?<!\/)\/+$/, ''))
/** A member's URL and address must contain no secrets, because the log stores them and `GET /cluster` shows them. */
export const memberUrl = baseUrl.check(wellFormed).refine((url) => !url.includes('@'), 'must have no user name or password')
export const memberAddress = z
  .string()
  .min(1)
  .max(256)
  .check(wellFormed)
  .refine((address) => !address.includes('@'), 'must have no user name or password: put them into transport.options')
const filePath = z
  .string()
  .min(1)
  .refine((path) => !path.includes('\0'), 'must not contain a NUL character')
const pemFile = filePath.refine((path) => !path.includes('-----BEGIN'), 'must be the path of a file, not its content')
const port = z.int().min(1).max(65_535)
const timerMilliseconds = z.int().min(10).max(timerMsMax)
export const hostName = z.string().regex(/^[a-z0-9_.-]{1,253}$/, 'must be a host name in lower case, without a port')
export const origin = z.string().refine((text) => URL.parse(text)?.origin === text, 'must be an origin, such as https://app.example')

const peer = z.strictObject({
  /** The address at which the node's transport listens, in the transport's own form (`host:port` for TCP). */
  address: memberAddress,
  /** The URL of the node's HTTP API. */
  url: memberUrl,
  /** The incarnation of the node's store. `init` writes it into the store. */
  incarnation: hex32.optional(),
})

const limits = z.strictObject({
  /** The largest body of a request, in bytes. Larger bodies get 413 `too_large`. */
  bodyBytesMax: z.int().min(1024).max(67_108_864).default(8_388_608),
  /** The maximum number of bytes received for all request bodies in progress. Beyond that, requests get 503 `busy`. */
  bodyBytesInFlightMax: z.int().min(1024).default(268_435_456),
  /**
   * If no data arrives for this long while a request body is being read, the request gets 408 and its connection is
   * closed.
   */
  bodyStallMillisecondsMax: timerMilliseconds.default(10_000),
  /** A request that has not been fully received after this time gets 408, and its connection is closed. */
  requestMillisecondsMax: timerMilliseconds.min(1_000).default(30_000),
  /** The deepest nesting of JSON in a body. A request with deeper JSON gets 400. */
  jsonDepthMax: z.int().min(4).max(10_000).default(256),
  /** The maximum number of open subscriptions. Further subscriptions get 503 `busy`. */
  subscriptionsMax: z.int().min(1).default(10_000),
  /** A subscriber, or any other client, that reads none of its data for this long is disconnected. */
  subscriberStallMillisecondsMax: timerMilliseconds.default(30_000),
  /**
   * An append or a read that is not answered after this time gets 503 `unavailable`. An append gets more time if it is
   * large or waits behind other requests (append-deadline-extender.ts).
   */
  answerMillisecondsMax: z.int().min(100).max(3_900).default(3_500),
  /**
   * The maximum number of open appends, reads and subscriptions on one client connection. Further requests get `busy`.
   */
  connectionRequestsMax: z.int().min(1).default(4_096),
  /** The maximum number of open subscriptions on one client connection. Further subscriptions get `busy`. */
  connectionSubscriptionsMax: z.int().min(1).default(1_024),
  /**
   * The maximum number of bytes waiting to be sent on one client connection. Beyond that, its reads and subscriptions
   * wait. At twice this number, the node stops reading from the connection.
   */
  connectionSendBytesMax: z.int().min(1024).default(1_048_576),
  /**
   * The maximum number of bytes waiting to be sent on all client connections. Beyond that, the node closes the
   * connection whose client has gone longest without reading. Unread HTTP answers have a separate limit of the same
   * size.
   */
  sendBytesMax: z.int().min(1024).default(268_435_456),
  /** A client connection is closed if nothing, not even an answer to a ping, arrives for this long. */
  connectionSilenceMillisecondsMax: z.int().min(100).default(15_000),
  /**
   * The maximum number of open connections on each HTTP port. Further connections are closed immediately. A node lowers
   * this limit if the operating system does not let it open enough files.
   */
  connectionsMax: z.int().min(1).default(12_000),
})

const tls = z.strictObject({
  /**
   * `off`: nodes are trusted to be who they say they are. `require`: each node has to prove its identity with a
   * certificate. `permit` is for the transition between the two: nodes without a certificate are accepted too.
   */
  mode: z.enum(['off', 'permit', 'require']).default('off'),
  /**
   * `authority`, `certificate` and `key` are paths of PEM files, relative to the config file. They default to the files
   * that `synod certificates` creates.
   */
  authority: pemFile.optional(),
  certificate: pemFile.optional(),
  key: pemFile.optional(),
})

export const nodeConfigSchema = z.strictObject({
  id: nodeId,
  /** The cluster's id. The node refuses to run on a store of another cluster. */
  cluster: hex32,
  /** The cluster's members by id, including this node. */
  peers: z.record(nodeId, peer, { error: ({ code }) => (code === 'invalid_key' ? nodeIdRule : undefined) }),
  http: z.strictObject({
    host: z.string().min(1).default('127.0.0.1'),
    port,
    /**
     * Whether clients use HTTPS. The node presents the same certificate to clients as it does to other nodes, so `tls`
     * has to be on.
     */
    tls: z.boolean().optional(),
    /**
     * Whether clients may present a certificate instead of a token. If enabled, the node spends CPU time checking the
     * certificates of unknown clients.
     */
    clientCertificates: z.boolean().optional(),
    /**
     * Origins of web pages that may send any request to this node. Without this setting, only pages from the cluster's
     * own origins may do so.
     */
    origins: z.array(origin).max(100).optional(),
    /** Host names that clients may use for this node, in addition to `localhost` and those in the members' URLs. */
    hosts: z.array(hostName).max(100).optional(),
  }),
  /** The listener for changing the cluster, taking backups and reading metrics. */
  operating: z.strictObject({ host: z.string().min(1).default('127.0.0.1'), port: port.optional() }).prefault({}),
  consensus: consensus.prefault({ package: '@synod/consensus-paxos', options: { mode: 'multi' } }),
  transport: pluggable,
  /** How the nodes prove to each other who they are. */
  tls: tls.prefault({}),
  /**
   * The path of the file that says who may do what, relative to the config file. Without it, everybody who reaches the
   * node may do everything.
   */
  access: filePath.optional(),
  /**
   * Whether the node may start even if it accepts unauthenticated connections from other machines. If this is enabled,
   * the node has to be protected in some other way.
   */
  insecure: z.boolean().default(false),
  store: pluggable,
  readSide: pluggable,
  /**
   * The folder of the journal, in which writes become durable first. It should be on a local disk. Its path is relative
   * to the config file. With "none", the node writes directly to the store.
   */
  journal: z.union([z.literal('none'), z.strictObject({ folder: filePath })], 'must be "none" or {"folder": "<path>"}').optional(),
  /** How fast the log is reread in the background to find damage on the disk. 0 turns this off. */
  scrub: z.strictObject({ bytesPerSecond: z.int().min(0).default(1_048_576) }).prefault({}),
  /** Backups that the node takes on its own. Without this setting, it takes none. */
  backup: z
    .strictObject({
      /** Relative to the config file. Each node needs a folder of its own. */
      folder: filePath,
      everyMinutes: z.int().min(1).default(1440),
      /** How many backups to keep. */
      keep: z.int().min(1).default(14),
      mebibytesPerSecondMax: z.int().min(1).default(32),
    })
    .optional(),
  /** Turns on tracing. The node traces an append if the client also traces that append. */
  tracing: z
    .strictObject({
      /** A collector that takes OTLP over HTTP. */
      url: baseUrl,
    })
    .optional(),
  limits: limits
    .refine(({ bodyBytesInFlightMax, bodyBytesMax }) => bodyBytesInFlightMax >= Math.max(bodyBytesMax, frameBytesMax), {
      path: ['bodyBytesInFlightMax'],
      error: `must be at least ${frameBytesMax}, and at least bodyBytesMax, or a large request would always get "busy"`,
    })
    .prefault({}),
})

export type NodeConfig = z.infer<typeof nodeConfigSchema>
export type HttpLimits = NodeConfig['limits']

/** Returns the journal folder of a node whose config names none. It is relative to the config file. */
export function defaultJournalFolder(id: string): string {
  return `journal-${id}`
}
