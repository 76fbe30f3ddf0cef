import {
  sha256,
  type Command,
  type Data,
  type EventKind,
  type Message,
  type Millis,
  type Observer,
} from '@peerlab/engine'

/** Numbers of types in go-libp2p-pubsub, `pb/trace.proto`. */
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

/** Virtual time begins in 2026, in seconds since 1970. */
const epoch = 1_767_225_600

/** What messages and commands of GossipSub have. */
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
  readonly #ids: string[] = []
  /** Whose message is handled. */
  #from = -1

  /**
   * @param write gets each event as a line, without its end
   * @param topic of commands that name none
   */
  constructor(write: (line: string) => void, topic: string) {
    this.#write = write
    this.#topic = topic
  }

  onEvent(_number: number, time: Millis, kind: EventKind, node: number, peer: number, subject: unknown): void {
    this.#from = kind === 'message' ? peer : node
    if (kind === 'start' || kind === 'restart') this.#note(time, node, 'join', { topic: this.#topic })
    if (kind === 'message')
      this.#note(time, node, 'recvRPC', { receivedFrom: this.#idOf(peer), meta: this.#metaOf(subject as Message) })
    if (kind !== 'command') return
    const { type, id = '', topic = this.#topic } = subject as Command as Fields
    if (type === 'publish') this.#note(time, node, 'publishMessage', { messageID: messageID(id), topic })
    else if (type === 'subscribe') this.#note(time, node, 'join', { topic })
    else if (type === 'unsubscribe') this.#note(time, node, 'leave', { topic })
  }

  onSend(time: Millis, from: number, to: number, message: Message): void {
    this.#note(time, from, 'sendRPC', { sendTo: this.#idOf(to), meta: this.#metaOf(message) })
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
    const message = { messageID: messageID(id), topic, receivedFrom: this.#idOf(this.#from) }
    if (event === 'delivered') this.#note(time, node, 'deliverMessage', message)
    else if (event === 'duplicate') this.#note(time, node, 'duplicateMessage', message)
    else if (event === 'refused')
      this.#note(time, node, 'rejectMessage', { ...message, reason: rejectReasons[validity] })
    else if (event === 'grafted') this.#note(time, node, 'graft', { peerID: this.#idOf(peer), topic })
    else if (event === 'pruned') this.#note(time, node, 'prune', { peerID: this.#idOf(peer), topic })
    else if (event === 'disconnected') this.#note(time, node, 'onClosedOutboundStream', { peerID: this.#idOf(peer) })
  }

  #note(time: Millis, node: number, field: keyof typeof types, detail: unknown): void {
    // In whole microseconds, as the simulator has them. As a number, nanoseconds since 1970 would lose their last digits.
    const micros = Math.round(time * 1000)
    const timestamp = `${epoch + Math.floor(micros / 1e6)}${String(micros % 1e6).padStart(6, '0')}000`
    const [type, id] = [types[field], this.#idOf(node)]
    this.#write(`{"type":${type},"peerID":"${id}","timestamp":${timestamp},"${field}":${JSON.stringify(detail)}}`)
  }

  /** The id of a peer with an Ed25519 key, which is drawn from the node's number. */
  #idOf(node: number): string {
    return (this.#ids[node] ??= base64([0x00, 0x24, 0x08, 0x01, 0x12, 0x20, ...sha256(bytesOf(`node ${node}`))]))
  }

  #metaOf(message: Message): unknown {
    const { type, id = '', ids = [], topic, topics = [], peers = [] } = message as Fields
    const messageIDs = ids.map(messageID)
    if (type === 'publish') return { messages: [{ messageID: messageID(id), topic }] }
    if (type === 'subscribe') return { subscription: topics.map((each) => ({ subscribe: true, topic: each })) }
    if (type === 'ihave') return { control: { ihave: [{ topic, messageIDs }] } }
    if (type === 'iwant') return { control: { iwant: [{ messageIDs }] } }
    if (type === 'prune' && peers.length > 0)
      return { control: { prune: [{ topic, peers: peers.map((peer) => this.#idOf(peer)) }] } }
    if (type === 'graft' || type === 'prune') return { control: { [type]: [{ topic }] } }
    return {}
  }
}

function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}

function base64(bytes: Iterable<number>): string {
  return btoa(String.fromCharCode(...bytes))
}

function messageID(id: string): string {
  return base64(bytesOf(id))
}
