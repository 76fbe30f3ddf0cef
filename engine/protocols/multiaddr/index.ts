/** Multiaddr parsing and encoding, with the dialer and listener that use it. */
export { decodeVarint, encodeVarint } from '../../core/varint.ts'
export { describeDialFailure } from './dial-failure.ts'
export {
  dialHosts,
  dialTransports,
  planDial,
  rankDials,
  type DialerCapabilities,
  type DialHost,
  type DialPlan,
  type DialTransport,
} from './dial-plan.ts'
export { MultiaddrDialer, type DialLayer, type DialMultiaddr, type MultiaddrDialerOptions } from './dialer.ts'
export { MultiaddrListener, NameServer, type MultiaddrListenerOptions } from './listener.ts'
export {
  decodeMultiaddr,
  encodeMultiaddr,
  formatMultiaddr,
  isMultiaddrFault,
  multiaddrOf,
  parseMultiaddr,
  type MultiaddrComponent,
  type MultiaddrFault,
  type MultiaddrProtocol,
} from './multiaddr.ts'
export { DialPlanner } from './planned-dialer.ts'
export { protocolTable, type ProtocolEntry } from './values.ts'
