import {
  sha256,
  type Command,
  type Data,
  type EventKind,
  type Message,
  type Millis,
  type Observer,
} from '@peerlab/engine'

/** Event type numbers from go-libp2p-pubsub's `pb/trace.proto`. */
const types = {
  publishMessage: 0,
  rejectMessage: 1,
  duplicateMessage: 2,
  deliverMessage: 3,
  onClosedOutboundStream: 5,
  recvRPC: 6,
  sendRPC: 7,
  join: 9,
  leave: 10,
  graft: 11,
  prune: 12,
} as const

/** `RejectValidationFailed` and `RejectValidationIgnored` in go-libp2p-pubsub's `tracer.go`. */
const rejectReasons = { reject: 'validation failed', ignore: 'validation ignored' } as const

/** Simulated time 0 maps to the start of 2026, given here as a Unix timestamp in seconds. */
const epochSeconds = 1_767_225_600

/** The fields that GossipSub messages and commands can have. */
interface Fields {
  readonly type: string
  readonly id?: string
  readonly ids?: readonly string[]
  readonly topic?: string
  readonly topics?: readonly string[]
  readonly peers?: readonly number[]
}

/** Writes a GossipSub run in the format of go-libp2p-pubsub's `JSONTracer`, with the events of all nodes in one file. */
export class PubsubTraceWriter implements Observer {
  readonly #write: (line: string) => void
  readonly #topic: string
  readonly #peerIds: string[] = []
  /** The sender of the message being processed. */
  #from = -1

  /**
   * @param write receives each event as a line, without the newline
   * @param topic the default topic, for commands that don't specify one
   */
  constructor(write: (line: string) => void, topic: string) {
    this.#write = write
    this.#topic = topic
  }

  onEvent(_number: number, time: Millis, kind: EventKind, node: number, peer: number, subject: unknown): void {
    this.#from = kind === 'message' ? peer : node
    if (kind === 'start' || kind === 'restart') this.#writeEvent(time, node, 'join', { topic: this.#topic })
    if (kind === 'message')
      this.#writeEvent(time, node, 'recvRPC', {
        receivedFrom: this.#peerIdOf(peer),
        meta: this.#metaOf(subject as Message),
      })
    if (kind !== 'command') return
    const { type, id = '', topic = this.#topic } = subject as Command as Fields
    if (type === 'publish') this.#writeEvent(time, node, 'publishMessage', { messageID: messageID(id), topic })
    else if (type === 'subscribe') this.#writeEvent(time, node, 'join', { topic })
    else if (type === 'unsubscribe') this.#writeEvent(time, node, 'leave', { topic })
  }

  onSend(time: Millis, from: number, to: number, message: Message): void {
    this.#writeEvent(time, from, 'sendRPC', { sendTo: this.#peerIdOf(to), meta: this.#metaOf(message) })
  }

  onReport(time: Millis, node: number, event: string, detail: Data | undefined): void {
    const {
      id = '',
      topic = this.#topic,
      peer = -1,
      validity = 'reject',
    } = (detail ?? {}) as {
      readonly id?: string
      readonly topic?: string
      readonly peer?: number
      readonly validity?: keyof typeof rejectReasons
    }
    const message = { messageID: messageID(id), topic, receivedFrom: this.#peerIdOf(this.#from) }
    if (event === 'delivered') this.#writeEvent(time, node, 'deliverMessage', message)
    else if (event === 'duplicate') this.#writeEvent(time, node, 'duplicateMessage', message)
    else if (event === 'refused')
      this.#writeEvent(time, node, 'rejectMessage', { ...message, reason: rejectReasons[validity] })
    else if (event === 'grafted') this.#writeEvent(time, node, 'graft', { peerID: this.#peerIdOf(peer), topic })
    else if (event === 'pruned') this.#writeEvent(time, node, 'prune', { peerID: this.#peerIdOf(peer), topic })
    else if (event === 'disconnected')
      this.#writeEvent(time, node, 'onClosedOutboundStream', { peerID: this.#peerIdOf(peer) })
  }

  #writeEvent(time: Millis, node: number, field: keyof typeof types, detail: unknown): void {
    // The simulator has microsecond resolution. We build a string because nanoseconds since 1970 don't fit in a double.
    const micros = Math.round(time * 1000)
    const timestamp = `${epochSeconds + Math.floor(micros / 1e6)}${String(micros % 1e6).padStart(6, '0')}000`
    const type = types[field]
    const id = this.#peerIdOf(node)
    this.#write(`{"type":${type},"peerID":"${id}","timestamp":${timestamp},"${field}":${JSON.stringify(detail)}}`)
  }

  /** Returns an Ed25519-style peer ID that's derived from the node's index. */
  #peerIdOf(node: number): string {
    return (this.#peerIds[node] ??= base64([0x00, 0x24, 0x08, 0x01, 0x12, 0x20, ...sha256(utf8Bytes(`node ${node}`))]))
  }

  #metaOf(message: Message): unknown {
    const { type, id = '', ids = [], topic, topics = [], peers = [] } = message as Fields
    const messageIDs = ids.map(messageID)
    if (type === 'publish') return { messages: [{ messageID: messageID(id), topic }] }
    if (type === 'subscribe') return { subscription: topics.map((each) => ({ subscribe: true, topic: each })) }
    if (type === 'ihave') return { control: { ihave: [{ topic, messageIDs }] } }
    if (type === 'iwant') return { control: { iwant: [{ messageIDs }] } }
    if (type === 'prune' && peers.length > 0)
      return { control: { prune: [{ topic, peers: peers.map((peer) => this.#peerIdOf(peer)) }] } }
    if (type === 'graft' || type === 'prune') return { control: { [type]: [{ topic }] } }
    return {}
  }
}

function utf8Bytes(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}

function base64(bytes: Iterable<number>): string {
  return btoa(String.fromCharCode(...bytes))
}

function messageID(id: string): string {
  return base64(utf8Bytes(id))
}
