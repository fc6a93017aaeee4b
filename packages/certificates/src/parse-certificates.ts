import { X509Certificate } from 'node:crypto'

/** Returns all certificates in a PEM text. Throws an OpenSSL error if one of them is damaged. */
export function parseCertificates(pem: string): readonly X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return blocks.map((block) => new X509Certificate(block))
}
