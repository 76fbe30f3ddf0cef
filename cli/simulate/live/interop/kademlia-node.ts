import { kadDHT, passthroughMapper } from '@libp2p/kad-dht'
import { identify } from '@libp2p/identify'
import type { Connection, Stream } from '@libp2p/interface'
import { ping, type Ping } from '@libp2p/ping'
import { lpStream } from '@libp2p/utils'
import type { Data, Message, SubstituteProtocol } from '@peerlab/engine'
import { createLibp2p, type Libp2p } from 'libp2p'
import { transportOptions } from '../transport-options.ts'
import { decodeResponse, encodeResponse, findNodeRequest, decodeRequest, shortPeerId } from './kad-messages.ts'
import { LabNode } from './lab-node.ts'
import { PeerBook, toKademliaId, type Peer } from './peer-book.ts'

export const kadProtocolId = '/ipfs/kad/1.0.0'

/** Timeout for each attempt, in ms. The lab's code makes two attempts per request. */
const timeout = 5000

type PingingNode = Libp2p<{ ping: Ping }>

/** Starts a js-libp2p node that runs the standard DHT implementation in server mode. */
export function startDhtNode() {
  const dht = kadDHT({ protocol: kadProtocolId, clientMode: false, peerInfoMapper: passthroughMapper })
  return createLibp2p({ ...transportOptions(), services: { identify: identify(), ping: ping(), dht } })
}

export interface KademliaNodeOptions {
  readonly substitute: SubstituteProtocol
  /** The bootstrap peers. */
  readonly contacts: readonly Peer[]
  /** Called with a log line for each request. */
  readonly onLine: (line: string) => void
  readonly onFailure: (error: unknown) => void
}

/** A libp2p node that uses the Kademlia lab's code as its DHT. */
export class KademliaNode {
  readonly libp2p: PingingNode
  /**
   * The hex-encoded IDs of the peers that answered the lab's queries, and of the peers listed in the lab's responses.
   */
  readonly queried = new Set<string>()
  readonly recommended = new Set<string>()
  readonly #options: KademliaNodeOptions
  readonly #peers = new PeerBook()
  readonly #node: LabNode
  /** The keys that we've looked up, indexed by their hex-encoded hash. */
  readonly #keysByHash = new Map<string, Uint8Array>()
  /** Callbacks for inbound requests that the lab's code hasn't answered yet, by request ID. */
  readonly #pendingResponses = new Map<number, (response: Message) => void>()
  readonly #lookups = new Map<string, (closest: readonly Peer[]) => void>()
  #nextRequestId = 0

  static async start(options: KademliaNodeOptions): Promise<KademliaNode> {
    const libp2p = await createLibp2p({ ...transportOptions(), services: { identify: identify(), ping: ping() } })
    const node = new KademliaNode(libp2p, options)
    await libp2p.handle(kadProtocolId, (stream, connection) => void node.#serveStream(stream, connection))
    return node
  }

  private constructor(libp2p: PingingNode, options: KademliaNodeOptions) {
    const { substitute, contacts, onFailure } = options
    this.libp2p = libp2p
    this.#options = options
    const id = libp2p.peerId.toMultihash().bytes
    this.#peers.addressOf({ id, addresses: [] })
    this.#node = new LabNode({
      substitute,
      neighbors: 0,
      options: {
        id: toKademliaId(id),
        k: 20,
        alpha: 3,
        contacts: contacts.map((peer) => ({ id: toKademliaId(peer.id), address: this.#peers.addressOf(peer)! })),
        timeout,
        attempts: 2,
      },
      onSend: (to, message) => void this.#send(to, message),
      onReport: (event, detail) => this.#onReport(event, detail),
      onFailure,
    })
  }

  /** Looks up a key using the lab's code. Resolves with the peers found, closest first. */
  lookUp(key: Uint8Array): Promise<readonly Peer[]> {
    const target = this.#registerKey(key)
    return new Promise((resolve) => {
      this.#lookups.set(target.toHex(), resolve)
      this.#node.command({ type: 'lookup', target } as never)
    })
  }

  async stop(): Promise<void> {
    this.#node.stop()
    await this.libp2p.stop()
  }

  #registerKey(key: Uint8Array): Uint8Array {
    const hash = toKademliaId(key)
    this.#keysByHash.set(hash.toHex(), key)
    return hash
  }

  #keyOf(message: Message): Uint8Array | undefined {
    const { target } = message as Message & { readonly target?: Uint8Array }
    return target && this.#keysByHash.get(target.toHex())
  }

  /** Serves an inbound stream, which may carry several requests. */
  async #serveStream(stream: Stream, { remotePeer, remoteAddr }: Connection): Promise<void> {
    const frames = lpStream(stream)
    const storedPeer = await this.libp2p.peerStore.get(remotePeer).catch(() => undefined)
    const addresses = storedPeer?.addresses.map(({ multiaddr }) => multiaddr.bytes) ?? [remoteAddr.bytes]
    const peer = { id: remotePeer.toMultihash().bytes, addresses }
    const from = this.#peers.addressOf(peer)
    try {
      for (;;) {
        const bytes = (await frames.read()).subarray()
        const request = decodeRequest(bytes, peer, this.#nextRequestId++)
        if (request === undefined || from === undefined)
          return stream.abort(new Error("this node doesn't store records"))
        const response = await new Promise<Message>((resolve) => {
          this.#pendingResponses.set((request as Message & { requestId: number }).requestId, resolve)
          this.#node.receive(from, request)
        })
        const { contacts = [] } = response as Message & { readonly contacts?: readonly { readonly address: number }[] }
        for (const { address } of contacts) {
          const contact = this.#peers.at(address)
          if (contact !== undefined) this.recommended.add(contact.id.toHex())
        }
        this.#options.onLine(`${shortPeerId(peer)} queried your node, which returned ${contacts.length} peers`)
        await frames.write(encodeResponse(bytes, response, this.#peers))
      }
    } catch {
      // The requester has finished or sent an invalid request. Either way, we close our side of the stream.
      await stream.close().catch((error: Error) => stream.abort(error))
    }
  }

  async #send(to: number, message: Message): Promise<void> {
    const { replyTo, requestId } = message as Message & { readonly replyTo?: number; readonly requestId: number }
    if (replyTo !== undefined) {
      this.#pendingResponses.get(replyTo)?.(message)
      this.#pendingResponses.delete(replyTo)
      return
    }
    const peer = this.#peers.at(to)
    const key = this.#keyOf(message)
    if (peer === undefined) return
    try {
      const response =
        message.type === 'ping'
          ? await this.#ping(to, peer, requestId)
          : key && (await this.#findNode(to, peer, requestId, key))
      if (response !== undefined) this.#node.receive(to, response)
    } catch {
      this.#options.onLine(`your node queried ${shortPeerId(peer)}, which didn't respond`)
    }
  }

  /** Uses `/ipfs/ping/1.0.0`, because the kad-dht spec says that implementations must not send its PING message. */
  async #ping(to: number, peer: Peer, replyTo: number): Promise<Message> {
    await this.libp2p.services.ping.ping(this.#peers.multiaddrsOf(to), { signal: AbortSignal.timeout(timeout) })
    this.#options.onLine(`your node pinged ${shortPeerId(peer)}, which responded`)
    return { type: 'pong', replyTo, sender: toKademliaId(peer.id) } as Message
  }

  async #findNode(to: number, peer: Peer, replyTo: number, key: Uint8Array): Promise<Message> {
    const signal = AbortSignal.timeout(timeout)
    const stream = await this.libp2p.dialProtocol(this.#peers.multiaddrsOf(to), kadProtocolId, { signal })
    try {
      const frames = lpStream(stream)
      await frames.write(findNodeRequest(key), { signal })
      const response = decodeResponse((await frames.read({ signal })).subarray(), peer, replyTo, this.#peers)
      await stream.close({ signal })
      this.queried.add(peer.id.toHex())
      const { contacts } = response as Message & { readonly contacts: readonly Data[] }
      this.#options.onLine(
        `your node queried ${shortPeerId(peer)} for peers close to ${shortPeerId({ id: key })} and got ${contacts.length} peers`,
      )
      return response
    } catch (error) {
      // The spec requires resetting the stream on any error.
      stream.abort(error as Error)
      throw error
    }
  }

  #onReport(event: string, detail: Data | undefined): void {
    if (event !== 'lookup') return
    const { target, closest } = detail as { readonly target: string; readonly closest: readonly number[] }
    this.#lookups.get(target)?.(closest.map((address) => this.#peers.at(address)!))
  }
}
