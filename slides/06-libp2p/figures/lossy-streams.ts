/** The same streams over TCP (nodes 0 and 1) and over QUIC (nodes 2 and 3), slow enough to pick off a packet. */
import { constantLatency, topologyFromEdges, type Host, type Millis, type Protocol } from '@peerlab/engine'
import { StreamReceiver, StreamSender, type StreamFrame } from '@peerlab/engine/protocols'
import { LiveNetwork, type MovingPacket } from '@peerlab/ui/figures'

export const streamNames = ['blocks', 'votes', 'DHT', 'chat', 'ping']
const receivers = { TCP: 1, QUIC: 3 } as const
const latencyMs = 1800
const senderOptions = { streams: streamNames.length, frames: 10_000, interval: 120, timeout: 4 * latencyMs }
type FrameId = Pick<StreamFrame, 'stream' | 'index'>
const keyOf = (node: number, { stream, index }: FrameId): string => `${node}/${stream}/${index}`
const frameOf = ({ message }: MovingPacket): StreamFrame => message as StreamFrame

export class LossyStreams extends LiveNetwork {
  /** True once every QUIC stream has been stalled at the same time. */
  hasJammedQuic = false
  /** The lost frames that haven't been replaced yet, with how far each one got and when it was sent. */
  readonly #losses = new Map<string, MovingPacket>()
  /** The frames that have arrived, but that the application can't have yet. */
  readonly #held = new Set<string>()
  #restsAt: Millis = 0

  constructor() {
    super({
      seed: 7,
      topology: topologyFromEdges(4, [
        [0, 1],
        [2, 3],
      ]),
      latency: constantLatency(latencyMs),
      protocol: (host, node) =>
        node % 2 === 1
          ? this.#receiver(host, node)
          : new StreamSender(host, { ...senderOptions, type: node === 0 ? 'segment' : 'packet' }),
    })
    this.simulation.observe({
      onReport: (_time, node, event, frame) => {
        if (event === 'arrived') this.#held.add(keyOf(node, frame as FrameId))
        if (event === 'delivered') this.#held.delete(keyOf(node, frame as FrameId))
      },
    })
    this.advance(latencyMs)
  }

  /** The picture comes to rest soon after the last stall clears. */
  override get isIdle(): boolean {
    return this.#losses.size === 0 && this.simulation.now >= this.#restsAt
  }

  override advance(millis: Millis): void {
    super.advance(millis)
    if (this.#losses.size > 0) this.#restsAt = this.simulation.now + latencyMs
    this.hasJammedQuic ||= this.lanesOf('QUIC').every(({ heldCount }) => heldCount > 0)
  }

  /** Destroys the stream's leading frame on both connections. */
  lose(stream: number): void {
    for (const node of Object.values(receivers)) {
      const [packet] = this.#inFlight(node, stream).filter(({ progress }) => progress < 0.9)
      if (packet) this.#losses.set(keyOf(node, frameOf(packet)), packet)
    }
  }

  lanesOf(transport: keyof typeof receivers) {
    const node = receivers[transport]
    return streamNames.map((name, stream) => ({
      name,
      frames: this.#inFlight(node, stream).map((packet) => ({
        ...packet,
        isResent: this.#losses.has(keyOf(node, frameOf(packet))),
      })),
      losses: [...this.#losses.values()].filter((packet) => packet.to === node && frameOf(packet).stream === stream),
      heldCount: [...this.#held].filter((key) => key.startsWith(`${node}/${stream}/`)).length,
    }))
  }

  #inFlight(node: number, stream: number): MovingPacket[] {
    return this.packets
      .filter((packet) => packet.to === node && frameOf(packet).stream === stream)
      .filter((packet) => this.#losses.get(keyOf(node, frameOf(packet)))?.id !== packet.id)
  }

  /** A fault rule can drop a packet only as it's sent, so one that's lost in flight is discarded here. */
  #receiver(host: Host, node: number): Protocol {
    const receiver = new StreamReceiver(host)
    return {
      onMessage: (from, message) => {
        const key = keyOf(node, message as StreamFrame)
        if (this.#losses.get(key)?.arrival === host.now) return
        this.#losses.delete(key)
        receiver.onMessage(from, message)
      },
    }
  }
}
