/** Recognises people and services by the JSON web tokens of an identity provider, such as Keycloak, Auth0 or Kubernetes. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { ExportedJWKSCache, JWTPayload, JWTVerifyGetKey } from 'jose'
import { z } from 'zod'
import { isLoopback } from '../../config/is-loopback.ts'
import { parseJson } from '../../config/parse-json.ts'
import { unauthenticated, unavailable } from '../http/http-error.ts'

const isUrl = (keys: string): boolean => /^https?:/i.test(keys)

/**
 * The location of the provider's public keys. Plain HTTP is allowed only for loopback addresses, because anyone who can
 * tamper with the keys in transit can forge tokens.
 */
const keysShape = z
  .string()
  .refine((text) => {
    const url = URL.parse(text)
    return url?.protocol !== 'http:' || isLoopback(url.hostname)
  }, 'must be an https:// URL, or the path of a file')
  .refine((text) => {
    const url = URL.parse(text)
    return !isUrl(text) || (url?.username === '' && url.password === '')
  }, 'must be a valid URL with no user name or password')
  .refine(
    (text) => !text.endsWith('/.well-known/openid-configuration'),
    'must be the jwks_uri from the discovery document, not the URL of that document',
  )

export const providerShape = z.strictObject({
  /** The `iss` and the `aud` that every token must have. */
  issuer: z.string().min(1),
  audience: z.string().min(1),
  /** Where the provider's public keys are, as a JSON Web Key Set: a URL, or a file relative to the access file. */
  keys: keysShape,
  /**
   * The token claim that identifies the caller. Its value is either a name from the access file or a list that includes
   * such names. `a.b` means the field `b` of the claim `a`.
   */
  claim: z.string().min(1).default('sub'),
})

export type ProviderSettings = z.infer<typeof providerShape>

/** The content of a valid token. */
export interface TokenClaims {
  /** The names in the token's claim, in the order in which the token lists them. */
  readonly names: readonly string[]
  /**
   * The token's `sub` claim, which identifies the person. Set only if the configured claim is a list, in which case
   * `names` lists the person's groups.
   */
  readonly person: string | undefined
  /** When the token expires, in milliseconds since 1970. This may be later than any time that a `Date` can hold. */
  readonly expiresAt: number
}

const keySetShape = z.looseObject({ keys: z.array(z.looseObject({ kty: z.string() })).min(1) })

/**
 * The accepted algorithms. All are asymmetric, so only the provider has the signing key. If the provider and the nodes
 * shared a secret, a node could issue tokens.
 */
const algorithms = ['RS256', 'RS384', 'RS512', 'PS256', 'PS384', 'PS512', 'ES256', 'ES384', 'ES512', 'EdDSA', 'Ed25519']
/**
 * How long fetched keys are cached when the provider is reachable. A key that the provider no longer lists is still
 * accepted for up to this long. A token that has already been verified may be accepted until it expires
 * (expiring-callers.ts).
 */
const keysMillisecondsMax = 600_000
/** For how much longer the cached keys are used if they cannot be fetched again. */
const outageMillisecondsMax = 600_000
const clockSecondsMax = 30

export class IdentityProvider {
  readonly #settings: ProviderSettings
  /** The keys that were read from a file. Undefined if the keys are fetched from a URL. */
  readonly #given: z.infer<typeof keySetShape> | undefined
  #keys: Promise<JWTVerifyGetKey> | undefined

  /**
   * `folder` is the folder that contains the access file. Throws an error if the keys are in a file that cannot be
   * used.
   */
  constructor(settings: ProviderSettings, folder: string) {
    this.#settings = settings
    const path = resolve(folder, settings.keys)
    this.#given = isUrl(settings.keys) ? undefined : keySetShape.parse(parseJson(path, readFileSync(path, 'utf8')))
  }

  /** The settings that determine which tokens are valid, as text. The text changes whenever one of them does. */
  get text(): string {
    return JSON.stringify([this.#settings, this.#given])
  }

  /** @throws HttpError 401 `unauthenticated`, or 503 `unavailable` if the keys cannot be fetched */
  async verify(token: string): Promise<TokenClaims> {
    const { errors, jwtVerify } = await import('jose')
    const { issuer, audience, claim } = this.#settings
    this.#keys ??= this.#openKeys()
    try {
      const { payload } = await jwtVerify(token, await this.#keys, {
        issuer,
        audience,
        algorithms,
        requiredClaims: ['exp'],
        clockTolerance: clockSecondsMax,
      })
      const found = claimOf(payload, claim)
      const names = [found].flat().filter((name): name is string => typeof name === 'string' && name !== '')
      if (names.length === 0) throw unauthenticated(`the token is valid, but has no name in the claim "${claim}"`)
      return {
        names,
        person: Array.isArray(found) ? payload.sub : undefined,
        expiresAt: (payload.exp! + clockSecondsMax) * 1000,
      }
    } catch (error) {
      if (error instanceof errors.JWTExpired) throw unauthenticated('the token has expired: get a new one')
      if (error instanceof errors.JWTClaimValidationFailed && error.reason === 'check_failed') {
        if (error.claim === 'nbf')
          throw unauthenticated('the token is not valid yet: compare the clocks of this node and the identity provider')
        if (error.claim === 'iss' || error.claim === 'aud') {
          const given = JSON.stringify(error.payload[error.claim]).slice(0, 256)
          const key = error.claim === 'iss' ? 'issuer' : 'audience'
          throw unauthenticated(`the token's "${error.claim}" is ${given}, which is not the ${key} in the access file`)
        }
      }
      // A TypeError means that the token names a key that jose refuses to use, such as a short RSA key.
      if (error instanceof errors.JOSEError || error instanceof TypeError) throw unauthenticated(`the token was refused: ${error.message}`)
      throw error
    }
  }

  async #openKeys(): Promise<JWTVerifyGetKey> {
    const { createLocalJWKSet, createRemoteJWKSet, errors, jwksCache } = await import('jose')
    if (this.#given !== undefined) return createLocalJWKSet(this.#given)
    const url = new URL(this.#settings.keys)
    // After each successful fetch, jose stores the keys in this object, and the time in `uat`.
    const cache: ExportedJWKSCache = { jwks: { keys: [] }, uat: 0 }
    const fetched = createRemoteJWKSet(url, { cacheMaxAge: keysMillisecondsMax + outageMillisecondsMax, [jwksCache]: cache })
    // The value of `cache.uat` when a reload last failed. As long as the two are equal, the provider counts as down.
    let staleUat: number | undefined
    return async (header, token) => {
      if (fetched.fresh && Date.now() - cache.uat >= keysMillisecondsMax) {
        const reloading = fetched.reload().catch(() => (staleUat = cache.uat))
        // During an outage, do not wait for the provider. If it hangs, every new token would be delayed by seconds.
        if (staleUat !== cache.uat) await reloading
      }
      try {
        return await fetched(header, token)
      } catch (error) {
        if (error instanceof errors.JWKSNoMatchingKey || error instanceof errors.JWKSMultipleMatchingKeys) throw error
        // The message of `fetch` is always "fetch failed". Only the code of its cause says what went wrong.
        const { message, cause } = error as Error
        const code = (cause as NodeJS.ErrnoException | undefined)?.code
        // After a timeout, the code is a number that tells the reader nothing.
        const why = typeof code === 'string' ? code : message
        // Show only the URL's origin. The rest of the URL may contain a secret, and the caller is not authenticated.
        throw unavailable(`this node cannot fetch the keys of the identity provider from ${url.origin} (${why}): try again`)
      }
    }
  }
}

/**
 * Returns the value of a claim. Tries `claim` as a literal name before treating it as a dotted path, because some claim
 * names contain dots, such as `https://shop.example/roles`.
 */
function claimOf(payload: JWTPayload, claim: string): unknown {
  if (Object.hasOwn(payload, claim)) return payload[claim]
  return claim.split('.').reduce<unknown>((value, key) => (value as Record<string, unknown> | undefined)?.[key], payload)
}
