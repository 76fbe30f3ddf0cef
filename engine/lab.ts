/**
 * Everything that lab code is allowed to import: the core types, a few helper layers, hashing, signatures, encryption,
 * and erasure coding. None of these exports contains the solution to a lab.
 */
export type { Address, AddressList } from './core/address.ts'
export type { Command, Data, Message } from './core/data.ts'
export type { Host, Protocol, Storage } from './core/host.ts'
export type { Random } from './core/random.ts'
export type { Millis } from './core/time.ts'
export {
  answerQuestion,
  keyedHash,
  type AskedTable,
  type Countermeasure,
  type TableOptions,
  type TableQuestion,
} from './layers/address-manager-api.ts'
export { instrument, type InstrumentedHost } from './layers/instrument.ts'
export * from './layers/message-schema.ts'
export { Multiplexer, type MountOptions, type MultiplexerOptions } from './layers/multiplexer.ts'
export { RepeatingTimer, type RepeatingTimerOptions, type Timing } from './layers/repeating-timer.ts'
// Students' stored files for 04-partitions import these names, because its first starter did. A class regrades them.
export {
  RepeatingTimer as Pacemaker,
  type RepeatingTimerOptions as PacemakerOptions,
} from './layers/repeating-timer.ts'
export { isRequest, Requests, type ReplyMessage, type RequestMessage, type RequestsOptions } from './layers/requests.ts'
export { RelayClient, type Circuit, type RelayClientOptions } from './layers/relay/relay-client.ts'
export {
  isRequestPart,
  isServiceRequest,
  ServiceLine,
  type RequestPart,
  type ServiceLineOptions,
  type ServiceRequest,
  type ServiceResponse,
} from './layers/request-queue.ts'
export { ErasureCode } from './crypto/erasure-code.ts'
export {
  ViewChanges,
  type LogEntry,
  type QuorumSize,
  type ReplicaGroup,
  type ViewChangesOptions,
} from './layers/view-changes.ts'
export { sha256 } from './crypto/hash.ts'
export { drawKeyPair, sign, verify, type KeyPair } from './crypto/signatures.ts'
export { agreeOnKey, drawExchangeKeys, seal, unseal } from './crypto/encryption.ts'
export { drawBytes } from './core/random.ts'
export { ByteQueue, equalBytes, prefixed } from './layers/wire/byte-queue.ts'
export { decodeIdentify, encodeIdentify, type IdentifyMessage } from './layers/wire/identify.ts'
export type { LocalPeer, PeerEntry, PeerStore, RemotePeer, WireLayers, YamuxLink } from './layers/wire/layers.ts'
export { encodeLine, takeLine } from './layers/wire/multistream.ts'
export { Pipe, ProtocolViolation, type PipeOwner } from './layers/wire/pipe.ts'
export { WireNode, type WireLayer, type WireNodeOptions } from './layers/wire/wire-node.ts'
export type { OutgoingFrame, YamuxFrame } from './layers/wire/yamux.ts'
