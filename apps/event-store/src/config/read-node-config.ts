/**
 * Reads a node's configuration from the file, the environment and the command line. Later sources override earlier
 * ones, and the result is checked as a whole.
 */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { z } from 'zod'
import { ConfigError } from './config-error.ts'
import { nearestName } from './nearest-name.ts'
import { nodeConfigSchema, type NodeConfig } from './node-config.ts'
import { parseJson } from './parse-json.ts'

/**
 * The environment variables that override the file, with the key that each one sets. Variables whose name ends in
 * `_OPTIONS` hold JSON.
 */
export const configVariables: Readonly<Record<string, readonly string[]>> = {
  SYNOD_ID: ['id'],
  SYNOD_CLUSTER: ['cluster'],
  SYNOD_HTTP_HOST: ['http', 'host'],
  SYNOD_HTTP_PORT: ['http', 'port'],
  SYNOD_OPERATING_HOST: ['operating', 'host'],
  SYNOD_OPERATING_PORT: ['operating', 'port'],
  SYNOD_INSECURE: ['insecure'],
  SYNOD_TRANSPORT_OPTIONS: ['transport', 'options'],
  SYNOD_STORE_OPTIONS: ['store', 'options'],
  SYNOD_READ_SIDE_OPTIONS: ['readSide', 'options'],
  SYNOD_TRACING_URL: ['tracing', 'url'],
}

export interface ReadNodeConfigOptions {
  readonly environment?: NodeJS.ProcessEnv
  /** The HTTP host and port that were given on the command line. */
  readonly httpHost?: string | undefined
  readonly httpPort?: number | undefined
}

type Tree = Record<string, unknown>

/** @throws ConfigError `config_unreadable`, `config_invalid` */
export function readNodeConfig(file: string, options: ReadNodeConfigOptions = {}): NodeConfig {
  const path = resolve(file)
  const config = read(path, nodeConfigSchema, options)
  if (!Object.hasOwn(config.peers, config.id)) {
    const names = Object.keys(config.peers).join(', ')
    throw new ConfigError('config_invalid', `${path}: peers: this node, ${config.id}, is not one of them (${names}): add it, or correct id`)
  }
  return config
}

/**
 * Like `readNodeConfig`, for commands that concern the whole cluster. The node's id may be missing, because it is often
 * set only in the environment of the node's process. The variables of this process override the file.
 * @throws ConfigError `config_unreadable`, `config_invalid`
 */
export function readClusterConfig(file: string): Omit<NodeConfig, 'id'> & { readonly id?: string | undefined } {
  return read(resolve(file), nodeConfigSchema.partial({ id: true }), { environment: process.env })
}

function read<T>(path: string, schema: z.ZodType<T>, options: ReadNodeConfigOptions): T {
  const tree = parseFile(path)
  /** Maps each overridden key, such as `http.port`, to the variable or option that has set it. */
  const sources = new Map<string, string>()
  const override = (source: string, key: readonly string[], value: unknown): void => {
    overlay(tree, key, value)
    sources.set(key.join('.'), source)
  }
  for (const [variable, key] of Object.entries(configVariables)) {
    const value = (options.environment ?? {})[variable]
    if (value !== undefined && value !== '') override(variable, key, fromVariable(variable, key, value))
  }
  if (options.httpHost !== undefined) override('--http-host', ['http', 'host'], options.httpHost)
  if (options.httpPort !== undefined) override('--http-port', ['http', 'port'], options.httpPort)
  const parsed = schema.safeParse(tree)
  if (!parsed.success) throw new ConfigError('config_invalid', describe(path, sources, parsed.error))
  return parsed.data
}

function parseFile(path: string): Tree {
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (cause) {
    const why = (cause as NodeJS.ErrnoException).code ?? String(cause)
    throw new ConfigError('config_unreadable', `${path} cannot be read (${why}): give the path of a JSON file with --config`, { cause })
  }
  const value = parseJson(path, text)
  if (!isTree(value)) throw new ConfigError('config_invalid', `${path} must contain one JSON object`)
  return value
}

function fromVariable(variable: string, key: readonly string[], value: string): unknown {
  if (key.at(-1) === 'port') return /^\d{1,5}$/.test(value) ? Number(value) : value
  if (key.at(-1) === 'insecure') return /^(true|false)$/.test(value) ? value === 'true' : value
  return key.at(-1) === 'options' ? parseJson(variable, value) : value
}

/**
 * Sets the value at the path `key`. If the old and the new value are both objects, they are merged. This lets a
 * password come from the environment and everything else from the file.
 */
function overlay(tree: Tree, key: readonly string[], value: unknown): void {
  const [first = '', ...rest] = key
  const present = tree[first]
  if (rest.length > 0) {
    const inner: Tree = isTree(present) ? present : {}
    tree[first] = inner
    overlay(inner, rest, value)
  } else {
    tree[first] = isTree(present) && isTree(value) ? { ...present, ...value } : value
  }
}

function isTree(value: unknown): value is Tree {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function describe(path: string, sources: ReadonlyMap<string, string>, error: z.ZodError): string {
  return error.issues
    .flatMap((issue) => {
      const at = issue.path.map(String)
      if (issue.code !== 'unrecognized_keys')
        return [`${sources.get(at.join('.')) ?? path}: ${at.join('.') || 'the file'}: ${issue.message}`]
      const names = keysAt(nodeConfigSchema, at)
      return issue.keys.map((key) => {
        const near = nearestName(key, names)
        const hint = near === undefined ? `valid keys: ${names.join(', ')}` : `did you mean ${[...at, near].join('.')}?`
        return `${path}: ${[...at, key].join('.')}: no such key; ${hint}`
      })
    })
    .join('\n')
}

function keysAt(schema: unknown, path: readonly string[]): string[] {
  const bare = unwrap(schema)
  const [first, ...rest] = path
  if (bare instanceof z.ZodObject) return first === undefined ? Object.keys(bare.shape) : keysAt(bare.shape[first], rest)
  if (bare instanceof z.ZodRecord && first !== undefined) return keysAt(bare.valueType, rest)
  if (bare instanceof z.ZodUnion) return bare.options.flatMap((option) => keysAt(option, path))
  return []
}

function unwrap(schema: unknown): unknown {
  if (schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault || schema instanceof z.ZodOptional) {
    return unwrap(schema.unwrap())
  }
  return schema
}
