import { ed25519 } from '@noble/curves/ed25519.js'
import type { Millis } from '@peerlab/engine'
import { safeLine } from '../../shared/safe-text.ts'
import { networkPath, type Link } from '../wire/link.ts'
import { decodeMessage, encodeMessage, MalformedFrame } from '../wire/codec.ts'
import {
  explainInvalidFrame,
  joinProof,
  maxBacklogBytes,
  maxFrameBytes,
  protocolVersion,
  silenceTimeoutMs,
  switchFrames,
  type Dial,
  type NodeFrame,
  type SwitchFrame,
} from '../wire/frames.ts'

/** Why an uplink gave up. `reason` is "unreachable", "invalid", or the reason in the switch's `drop` frame. */
export class UplinkError extends Error {
  readonly reason: string

  constructor(reason: string, detail: string) {
    super(safeLine(detail))
    this.reason = safeLine(reason)
  }
}

export interface UplinkOptions {
  readonly dial: Dial
  /** The node's Ed25519 key, which identifies it to the switch. */
  readonly secretKey: Uint8Array
  readonly name: string
  /** Keeps the node out of the finale's totals. */
  readonly isBot?: boolean
}

export interface UplinkListener {
  readonly onFrame: (frame: SwitchFrame) => void
  /** Called when the link is lost. The uplink then redials until it gets another `welcome`. */
  readonly onOffline: () => void
  readonly onFailure: (error: Error) => void
}

const redialDelayMs = 2000

/** A node's connection to its switch. It joins, follows the network's clock, and reconnects. */
export class Uplink {
  readonly #options: UplinkOptions
  readonly #listener: UplinkListener
  #link: Link | undefined
  #timer: ReturnType<typeof setTimeout> | undefined
  #clockOffsetMs = 0
  #state: 'dialing' | 'joining' | 'online' = 'dialing'
  #hasReachedSwitch = false

  constructor(options: UplinkOptions, listener: UplinkListener) {
    this.#options = options
    this.#listener = listener
  }

  get isOnline(): boolean {
    return this.#state === 'online'
  }

  /** Milliseconds since the genesis block. It can only go back at a `welcome`. */
  get now(): Millis {
    return Math.floor(performance.now()) + this.#clockOffsetMs
  }

  start(): void {
    const link = this.#options.dial({
      onFrame: (bytes): unknown => link === this.#link && this.#receive(bytes),
      onViolation: (_reason, detail): unknown => link === this.#link && this.#fail(new UplinkError('invalid', detail)),
      onClose: (problem): unknown => link === this.#link && this.#redial(problem ?? 'the connection failed'),
    })
    this.#link = link
    this.#expectFrame()
  }

  stop(): void {
    const link = this.#link
    this.#link = undefined
    this.#state = 'dialing'
    clearTimeout(this.#timer)
    link?.close()
  }

  /** The frame is lost if the link is down or congested. Throws if it's too large or can't be encoded. */
  send(frame: NodeFrame): void {
    const bytes = encodeMessage(frame, maxFrameBytes)
    if (this.isOnline && this.#link!.backlogBytes() <= maxBacklogBytes) this.#link!.send(bytes)
  }

  #receive(bytes: Uint8Array): void {
    this.#expectFrame()
    try {
      if (bytes.length > maxFrameBytes) throw new MalformedFrame(`a frame of ${bytes.length} bytes is too large`)
      const frame = decodeMessage(bytes)
      if (!switchFrames.has(frame)) throw new MalformedFrame(explainInvalidFrame(switchFrames.kinds, frame))
      this.#hasReachedSwitch = true
      this.#handle(frame)
    } catch (error) {
      this.#fail(error instanceof MalformedFrame ? new UplinkError('invalid', error.message) : (error as Error))
    }
  }

  #handle(frame: SwitchFrame): void {
    if (frame.type === 'drop') {
      if (frame.reason === 'busy' || frame.reason === 'timeout') return this.#redial(frame.detail)
      throw new UplinkError(frame.reason, frame.detail)
    }
    const expectedState = frame.type === 'challenge' ? 'dialing' : frame.type === 'welcome' ? 'joining' : 'online'
    if (this.#state !== expectedState) throw new MalformedFrame(`unexpected "${frame.type}" frame`)
    if (frame.type === 'challenge') return this.#join(frame.nonce)
    if (frame.type === 'welcome') {
      this.#state = 'online'
      this.#clockOffsetMs += frame.time - this.now
    }
    if (frame.type === 'tick') {
      // A frame can only be late, so the one that puts the clock furthest ahead is the most accurate.
      this.#clockOffsetMs += Math.max(0, frame.time - this.now)
      this.send({ type: 'tick' })
    }
    this.#listener.onFrame(frame)
  }

  #join(nonce: Uint8Array): void {
    const { name, secretKey, isBot } = this.#options
    const key = ed25519.getPublicKey(secretKey)
    const signature = ed25519.sign(joinProof(nonce), secretKey)
    const join = { type: 'join', version: protocolVersion, name, key, signature, ...(isBot && { isBot }) }
    this.#state = 'joining'
    this.#link!.send(encodeMessage(join))
  }

  #expectFrame(): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#redial('the connection timed out'), silenceTimeoutMs)
  }

  #redial(problem: string): void {
    // If the very first attempt fails, the address is probably wrong.
    if (!this.#hasReachedSwitch) return this.#fail(new UplinkError('unreachable', problem))
    this.stop()
    this.#timer = setTimeout(() => this.start(), redialDelayMs)
    this.#listener.onOffline()
  }

  #fail(error: Error): void {
    this.stop()
    this.#listener.onFailure(error)
  }
}

/** Dials the switch in a presenter's server, given any HTTP URL on that server. WebSockets never follow redirects. */
export function dialRoom(url: string): Dial {
  return (handler) => {
    const socket = new WebSocket(new URL(networkPath, url.replace(/^http/, 'ws')))
    socket.binaryType = 'arraybuffer'
    socket.onclose = () => handler.onClose()
    socket.onerror = () => handler.onClose()
    socket.onmessage = ({ data }: { readonly data: unknown }) =>
      data instanceof ArrayBuffer
        ? handler.onFrame(new Uint8Array(data))
        : handler.onViolation('malformed', 'expected a binary message, but got text')
    return {
      send: (frame) => socket.send(frame as Uint8Array<ArrayBuffer>),
      backlogBytes: () => socket.bufferedAmount,
      close: () => socket.close(),
    }
  }
}
