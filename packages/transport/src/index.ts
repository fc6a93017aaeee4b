export { invalidOption, parseLinkOptions, type LinkOptions } from './link-options.ts'
export { checkNodeId, LinkedTransport, type Link } from './linked-transport.ts'
export { WarningThrottle } from './warning-throttle.ts'
export {
  TransportError,
  type Certificates,
  type Credentials,
  type LinkState,
  type Transport,
  type TransportFactory,
  type TransportOptions,
} from './transport.ts'
