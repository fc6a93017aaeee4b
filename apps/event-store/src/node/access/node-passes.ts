/**
 * Nodes ask each other for their state over HTTP. A pass proves which node is asking. It is a JSON web token that
 * contains the node's certificate (`x5c` of RFC 7515) and is signed with that certificate's key. Unlike a client
 * certificate, a pass also works if the target node has no HTTPS or is behind a proxy. A pass is valid for one target
 * node and for a short time, and grants no rights. So it is only good for requests such as `GET /node`.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { chainMax, isTrusted, parseCertificates, signatureAlgorithm } from '@synod/certificates'
import { isNodeId, type NodeId } from '@synod/codec'
import type { Credentials } from '@synod/transport'
import { nameProblem } from '@synod/transport/tls'
import { unauthenticated } from '../http/http-error.ts'

const validSeconds = 60
/**
 * The maximum clock skew between two nodes. With more skew, passes are rejected, and the nodes cannot report each
 * other's state.
 */
const clockSecondsMax = 600

export class NodePasses {
  readonly #self: NodeId
  readonly #credentials: Pick<Credentials, 'current' | 'nameOf'>

  constructor(self: NodeId, credentials: Pick<Credentials, 'current' | 'nameOf'>) {
    this.#self = self
    this.#credentials = credentials
  }

  /** Returns a pass that lets this node request the state of the node `to`. */
  async issue(to: NodeId): Promise<string> {
    const { SignJWT } = await jose()
    const { cert, key } = this.#credentials.current()
    const secret = createPrivateKey(key)
    const x5c = parseCertificates(cert).map(({ raw }) => raw.toString('base64'))
    // The key always has a signature algorithm, because `CertificateFiles` refuses any key without one.
    return new SignJWT()
      .setProtectedHeader({ alg: signatureAlgorithm(secret)!, x5c })
      .setIssuer(this.#self)
      .setAudience(this.#credentials.nameOf(to))
      .setIssuedAt()
      .setExpirationTime(`${validSeconds} seconds`)
      .sign(secret)
  }

  /**
   * Returns the node that issued the pass. Undefined if the text is not a valid pass for requests to this node.
   * @throws HttpError if the pass is genuine, but the clocks of the two nodes differ too much
   */
  async holderOf(pass: string): Promise<NodeId | undefined> {
    const { decodeProtectedHeader, errors, jwtVerify } = await jose()
    try {
      const chain = chainIn(decodeProtectedHeader(pass).x5c)
      const [own] = chain
      if (own === undefined || !isTrusted(chain, parseCertificates(this.#credentials.current().ca))) return undefined
      const algorithm = signatureAlgorithm(own.publicKey)
      if (algorithm === undefined) return undefined
      const { payload } = await jwtVerify(pass, own.publicKey, {
        algorithms: [algorithm],
        audience: this.#credentials.nameOf(this.#self),
        maxTokenAge: validSeconds,
        clockTolerance: clockSecondsMax,
      })
      const { iss = '' } = payload
      return isNodeId(iss) && /* @fault pass-of-any-node */ nameProblem(own.subjectAltName, this.#credentials.nameOf(iss)) === undefined
        ? iss
        : undefined
    } catch (error) {
      if (error instanceof errors.JWTExpired || (error instanceof errors.JWTClaimValidationFailed && error.claim === 'iat'))
        throw unauthenticated(
          `the clocks of ${this.#self} and the requesting node differ by more than ${clockSecondsMax / 60} minutes: synchronize the clocks`,
        )
      if (error instanceof errors.JOSEError || error instanceof TypeError) return undefined
      throw error
    }
  }
}

/** Loads the library on first use. Most nodes that are started just to try out Synod never need it. */
const jose = () => import('jose')

function chainIn(x5c: unknown): readonly X509Certificate[] {
  if (!Array.isArray(x5c) || x5c.length > chainMax) return []
  try {
    return x5c.map((der: unknown) => new X509Certificate(Buffer.from(String(der), 'base64')))
  } catch {
    return [] // what OpenSSL cannot read is not a certificate
  }
}
