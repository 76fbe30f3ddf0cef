import { gossipsub } from '@libp2p/gossipsub'
import { identify } from '@libp2p/identify'
import type { Stream } from '@libp2p/interface'
import { lpStream, type LengthPrefixedStream } from '@libp2p/utils'
import type { Multiaddr } from '@multiformats/multiaddr'
import type { Data, Message, SubstituteProtocol } from '@peerlab/engine'
import { createLibp2p, type Libp2p } from 'libp2p'
import { transportOptions } from '../transport-options.ts'
import { messageIdOf, decodeRpc, encodeRpc, subscribeRpc, topic, ttl } from './gossipsub-messages.ts'
import { LabNode } from './lab-node.ts'

const meshsubProtocolId = '/meshsub/1.1.0'

/** Starts a js-libp2p node that runs the standard GossipSub implementation and subscribes to our topic. */
export async function startGossipsubNode() {
  const pubsub = gossipsub({
    globalSignaturePolicy: 'StrictNoSign',
    msgIdFn: ({ data }) => Buffer.from(messageIdOf(data), 'hex'),
  })
  const node = await createLibp2p({ ...transportOptions(), services: { identify: identify(), pubsub } })
  node.services.pubsub.subscribe(topic)
  return node
}

export interface GossipNodeOptions {
  readonly substitute: SubstituteProtocol
  /** The addresses of each neighbor to dial. */
  readonly neighbors: readonly (readonly Multiaddr[])[]
  /** Called with a log line for each message sent or received. */
  readonly onLine: (line: string) => void
  /** Called with the payload of each message that the lab's code reports as delivered. */
  readonly onDelivered: (text: string) => void
  readonly onFailure: (error: unknown) => void
}

/** A libp2p node that uses the gossip lab's code in place of GossipSub. */
export class GossipNode {
  readonly libp2p: Libp2p
  readonly #options: GossipNodeOptions
  readonly #node: LabNode
  /** Each neighbor's outbound stream and peer ID, indexed by its lab address (starting at 1). */
  readonly #streams: LengthPrefixedStream<Stream>[] = []
  readonly #peerIds: string[] = []

  static async start(options: GossipNodeOptions): Promise<GossipNode> {
    const libp2p = await createLibp2p({ ...transportOptions(), services: { identify: identify() } })
    const node = new GossipNode(libp2p, options)
    await libp2p.handle(
      meshsubProtocolId,
      (stream, { remotePeer }) => void node.#readStream(stream, remotePeer.toString()),
    )
    for (const [i, addresses] of options.neighbors.entries()) {
      const { remotePeer } = await libp2p.dial([...addresses])
      node.#peerIds[i + 1] = remotePeer.toString()
      const stream = lpStream(await libp2p.dialProtocol(remotePeer, meshsubProtocolId))
      node.#streams[i + 1] = stream
      await stream.write(subscribeRpc)
    }
    return node
  }

  private constructor(libp2p: Libp2p, options: GossipNodeOptions) {
    const { substitute, neighbors, onDelivered, onFailure } = options
    this.libp2p = libp2p
    this.#options = options
    this.#node = new LabNode({
      substitute,
      neighbors: neighbors.length,
      options: { fanout: 3, ttl, repairInterval: 500, repairRounds: 4 },
      onSend: (to, message) => this.#send(to, message),
      onReport(event, detail) {
        const { payload } = (detail ?? {}) as { readonly payload?: Data }
        if (event === 'delivered' && typeof payload === 'string') onDelivered(payload)
      },
      onFailure,
    })
  }

  /** Tells the lab's code to publish a message. */
  publish(text: string): void {
    this.#node.command({ type: 'publish', id: messageIdOf(new TextEncoder().encode(text)), payload: text } as never)
  }

  async stop(): Promise<void> {
    this.#node.stop()
    await this.libp2p.stop()
  }

  async #readStream(stream: Stream, peerId: string): Promise<void> {
    const frames = lpStream(stream)
    try {
      for (;;) {
        const messages = decodeRpc((await frames.read()).subarray())
        const from = this.#peerIds.indexOf(peerId)
        for (const message of messages) {
          this.#options.onLine(`…${peerId.slice(-6)} → your node: ${formatMessage(message)}`)
          if (from > 0) this.#node.receive(from, message)
        }
      }
    } catch {
      // The remote peer closed the stream.
    }
  }

  #send(to: number, message: Message): void {
    const bytes = encodeRpc(message)
    const stream = this.#streams[to]
    if (bytes === undefined || stream === undefined) return
    this.#options.onLine(`your node → …${this.#peerIds[to]!.slice(-6)}: ${formatMessage(message)}`)
    stream.write(bytes).catch(() => {}) // The stream is closed, and the protocol has to tolerate message loss anyway.
  }
}

function formatMessage(message: Message): string {
  const { type, payload, ids = [] } = message as Message & { readonly payload?: Data; readonly ids?: readonly string[] }
  const shortIds = ids.map((id) => id.slice(0, 6)).join(', ')
  if (type === 'have') return `IHAVE ${shortIds}`
  if (type === 'want') return `IWANT ${shortIds}`
  return `message ${JSON.stringify(payload)}`
}
