import { gossipsub } from '@libp2p/gossipsub'
import { identify } from '@libp2p/identify'
import type { Stream } from '@libp2p/interface'
import { lpStream, type LengthPrefixedStream } from '@libp2p/utils'
import type { Multiaddr } from '@multiformats/multiaddr'
import type { Data, Message, SubstituteProtocol } from '@peerlab/engine'
import { createLibp2p, type Libp2p } from 'libp2p'
import { idOf, messagesOf, rpcOf, subscription, topic, ttl } from './gossipsub-messages.ts'
import { LabNode } from './lab-node.ts'
import { layers } from './layers.ts'

const meshProtocol = '/meshsub/1.1.0'

/** A node of js-libp2p with its own GossipSub, subscribed to the topic. */
export async function startGossipsubNode() {
  const pubsub = gossipsub({
    globalSignaturePolicy: 'StrictNoSign',
    msgIdFn: ({ data }) => Buffer.from(idOf(data), 'hex'),
  })
  const node = await createLibp2p({ ...layers(), services: { identify: identify(), pubsub } })
  node.services.pubsub.subscribe(topic)
  return node
}

export interface GossipNodeOptions {
  readonly substitute: SubstituteProtocol
  /** Whom it gossips with. */
  readonly neighbors: readonly (readonly Multiaddr[])[]
  /** Gets a line for each thing that is said. */
  readonly onLine: (line: string) => void
  /** Gets the text of each message that the lab's code has reported. */
  readonly onDelivered: (text: string) => void
  readonly onFailure: (error: unknown) => void
}

/** A node of libp2p whose GossipSub is the file of the gossip lab. */
export class GossipNode {
  readonly libp2p: Libp2p
  readonly #options: GossipNodeOptions
  readonly #node: LabNode
  /** By neighbor, from 1 on: the stream to it, and the end of its name. */
  readonly #streams: LengthPrefixedStream<Stream>[] = []
  readonly #names: string[] = []

  static async start(options: GossipNodeOptions): Promise<GossipNode> {
    const libp2p = await createLibp2p({ ...layers(), services: { identify: identify() } })
    const node = new GossipNode(libp2p, options)
    await libp2p.handle(meshProtocol, (stream, { remotePeer }) => void node.#listen(stream, remotePeer.toString()))
    for (const [i, addresses] of options.neighbors.entries()) {
      const { remotePeer } = await libp2p.dial([...addresses])
      node.#names[i + 1] = remotePeer.toString()
      const stream = lpStream(await libp2p.dialProtocol(remotePeer, meshProtocol))
      node.#streams[i + 1] = stream
      await stream.write(subscription)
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

  /** Has the lab's code spread a text. */
  publish(text: string): void {
    this.#node.command({ type: 'publish', id: idOf(new TextEncoder().encode(text)), payload: text } as never)
  }

  async stop(): Promise<void> {
    this.#node.stop()
    await this.libp2p.stop()
  }

  async #listen(stream: Stream, name: string): Promise<void> {
    const frames = lpStream(stream)
    try {
      for (;;) {
        const messages = messagesOf((await frames.read()).subarray())
        const from = this.#names.indexOf(name)
        for (const message of messages) {
          this.#options.onLine(`…${name.slice(-6)} → your node: ${inWords(message)}`)
          if (from > 0) this.#node.receive(from, message)
        }
      }
    } catch {
      // The other one has closed the stream.
    }
  }

  #send(to: number, message: Message): void {
    const bytes = rpcOf(message)
    const stream = this.#streams[to]
    if (bytes === undefined || stream === undefined) return
    this.#options.onLine(`your node → …${this.#names[to]!.slice(-6)}: ${inWords(message)}`)
    stream.write(bytes).catch(() => {}) // it is closed: messages may be lost
  }
}

function inWords(message: Message): string {
  const { type, payload, ids = [] } = message as Message & { readonly payload?: Data; readonly ids?: readonly string[] }
  const names = ids.map((id) => id.slice(0, 6)).join(', ')
  if (type === 'have') return `IHAVE ${names}`
  if (type === 'want') return `IWANT ${names}`
  return `message ${JSON.stringify(payload)}`
}
