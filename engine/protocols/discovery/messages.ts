import { isAddress } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { listOf, sizedMessages, type MessageOf } from '../../layers/message-schema.ts'

/** The valid messages, given the most addresses that a list may have. */
export const discoverySchema = sizedMessages((maxPeers) => ({
  /** `hello` requests a connection, `welcome` accepts it, and `bye` closes it or signals an unknown connection. */
  hello: {},
  welcome: {},
  'get-peers': {},
  ping: {},
  pong: {},
  bye: {},
  /** `peers` answers `get-peers`. `full` rejects a `hello` and suggests other addresses to dial. */
  peers: { peers: listOf(isAddress, 0, maxPeers) },
  full: { peers: listOf(isAddress, 0, maxPeers) },
}))

type Kinds = ReturnType<typeof discoverySchema>['kinds']
export type DiscoverySignal = MessageOf<Kinds, 'hello' | 'welcome' | 'get-peers' | 'ping' | 'pong' | 'bye'>
export type DiscoveryPeers = MessageOf<Kinds, 'peers' | 'full'>

export type DiscoveryMessage = DiscoverySignal | DiscoveryPeers

export function isDiscoveryMessage(message: Message, maxPeers: number): message is DiscoveryMessage {
  return discoverySchema(maxPeers).has(message)
}
