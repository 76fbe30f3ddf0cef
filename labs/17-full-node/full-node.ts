import {
  Multiplexer,
  type Address,
  type Host,
  type Message,
  type Millis,
  type Protocol,
} from '@peerlab/engine/lab'
import {
  Blockchain,
  ChainRules,
  findTextProblem,
  partOptions,
  peeringTtlMs,
  plugIn,
  postTtlSlots,
  slotMs,
  syncMessages,
  TokenBucket,
  wireSize,
  type AddressTablePart,
  type Block,
  type ChainMessage,
  type ChainStatus,
  type FullNodeOptions,
  type GossipPart,
  type Post,
  type PostCommand,
} from '@peerlab/engine/capstone'
import { Discovery } from './from-lab02.ts'
import { Gossip } from './from-lab03.ts'
import { PeerTable } from './from-lab05.ts'

/**
 * Keep this export. It lets a failed check tell you whether it also fails with
 * the built-in parts.
 */
export const { partsFor, ownParts } = plugIn({ Discovery, Gossip, PeerTable })

export class FullNode implements Protocol<ChainMessage, PostCommand> {
  readonly #host: Host<ChainMessage>
  readonly #options: FullNodeOptions
  readonly #rules: ChainRules
  readonly #chain: Blockchain
  readonly #mux: Multiplexer
  readonly #discovery: Protocol
  /** Discovery's open connections, whichever chain they're on. */
  readonly #connections = new Set<Address>()

  constructor(host: Host<ChainMessage>, options: FullNodeOptions) {
    this.#host = host
    this.#options = options
    this.#rules = new ChainRules(host, options)
    this.#chain = new Blockchain(this.#rules)
    this.#mux = new Multiplexer(host)
    const parts = partsFor(options)
    this.#discovery = this.#mux.mount(
      'peers',
      (scoped) => new parts.Discovery(scoped, partOptions.discovery),
      {
        onReport: (event, detail) => {
          if (event === 'connected') {
            this.#connections.add((detail as { peer: Address }).peer)
          }
          if (event === 'disconnected') {
            this.#connections.delete((detail as { peer: Address }).peer)
          }
        },
      },
    )
    // TODO (relay): Mount parts.Gossip as 'gossip'.
    // TODO (heal): Mount parts.PeerTable as 'table'.
  }

  onStart(): void {
    this.#mux.onStart()
    this.#host.setTimer('tick', slotMs)
  }

  onCommand({ text }: PostCommand): void {
    // TODO (relay): Sign the post and publish it.
  }

  onMessage(from: Address, message: ChainMessage): void {
    if (syncMessages.has(message)) {
      // TODO (join): Handle sync/hello, sync/get-status, and sync/status.
      return
    }
    this.#mux.onMessage(from, message)
  }

  onTimer(name: string, payload?: unknown): void {
    if (name !== 'tick') return this.#mux.onTimer(name, payload)
    // TODO (join): Start and renew your peerings.
    this.#host.setTimer('tick', slotMs)
  }
}
