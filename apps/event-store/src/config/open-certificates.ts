import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { CertificateError, CertificateFiles, CertificateFolder } from '@synod/certificates'
import { ConfigError } from './config-error.ts'
import type { NodeConfig } from './node-config.ts'

/** The folder in which `synod certificates` creates the certificates. */
export function certificateFolder({ cluster }: Pick<NodeConfig, 'cluster'>, configFile: string): CertificateFolder {
  return new CertificateFolder({ folder: resolve(dirname(configFile), 'certificates'), cluster })
}

/** Returns the text of the PEM file that holds the cluster authority's certificate. @throws ConfigError */
export function readAuthority(config: Pick<NodeConfig, 'cluster' | 'tls'>, configFile: string): string {
  const path = authorityFile(config, configFile)
  try {
    const text = readFileSync(path, 'utf8')
    new X509Certificate(text)
    return text
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    throw new ConfigError(
      'config_unreadable',
      `${path}, the certificate of the cluster's authority, cannot be used (${code ?? message}): copy it from another node`,
      { cause },
    )
  }
}

function authorityFile({ cluster, tls }: Pick<NodeConfig, 'cluster' | 'tls'>, configFile: string): string {
  return tls.authority === undefined ? certificateFolder({ cluster }, configFile).authority : resolve(dirname(configFile), tls.authority)
}

/**
 * Opens the files that a node uses to authenticate to other nodes. Returns undefined if the config turns this
 * authentication off.
 * @throws ConfigError
 */
export function openCertificates(
  { id, cluster, tls, http, peers }: Pick<NodeConfig, 'id' | 'cluster' | 'tls'> & Partial<Pick<NodeConfig, 'http' | 'peers'>>,
  configFile: string,
  warn: (message: string) => void,
): CertificateFiles | undefined {
  if (tls.mode === 'off') return undefined
  const usual = certificateFolder({ cluster }, configFile)
  const path = (given: string | undefined, otherwise: string): string =>
    given === undefined ? otherwise : resolve(dirname(configFile), given)
  const certificate = path(tls.certificate, usual.pathOf(id))
  try {
    return new CertificateFiles({
      cluster,
      node: id,
      authority: authorityFile({ cluster, tls }, configFile),
      certificate,
      key: path(tls.key, certificate),
      url: http?.tls === true ? peers?.[id]?.url : undefined,
      isRequired: tls.mode === 'require',
      warn,
    })
  } catch (cause) {
    if (!(cause instanceof CertificateError)) throw cause
    throw new ConfigError('config_invalid', `${configFile}: tls: ${cause.message}`, { cause })
  }
}
