import type { KeyObject } from 'node:crypto'

/** The key types and curves that work both in TLS 1.3 and for the JSON web tokens that nodes send to each other. */
const algorithms: Readonly<Record<string, string>> = {
  rsa: 'PS256',
  ed25519: 'EdDSA',
  prime256v1: 'ES256',
  secp384r1: 'ES384',
  secp521r1: 'ES512',
}

/** Returns the algorithm of RFC 7518 with which a node signs its tokens. Undefined if a node cannot use this key. */
export function signatureAlgorithm(key: KeyObject): string | undefined {
  return algorithms[keyType(key)]
}

/** Returns the name that OpenSSL has for the key's curve, or else for its type. */
export function keyType({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject): string {
  return String(asymmetricKeyDetails?.namedCurve ?? asymmetricKeyType)
}
