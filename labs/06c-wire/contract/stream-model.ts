/** Works out from a script's steps alone what each stream should look like. */
import { wire } from '@peerlab/engine/protocols'
import type { Step } from './script.ts'

/** Amounts are totals, in bytes. */
export interface StreamModel {
  readonly id: number
  readonly isInbound: boolean
  /** Whether the peer opened it beyond its limit. */
  readonly isRefused: boolean
  received: number
  read: number
  written: number
  credit: number
  isEnded: boolean
  isClosed: boolean
  wasReset: boolean
}

export const sendable = ({ written, credit }: StreamModel): number => Math.min(written, credit)

export const isFinDue = (stream: StreamModel): boolean => stream.isClosed && stream.written <= stream.credit

export const isLive = (stream: StreamModel): boolean =>
  !stream.isRefused && !stream.wasReset && !(stream.isEnded && isFinDue(stream))

export class SessionModel {
  readonly #streams = new Map<number, StreamModel>()
  readonly #stalled = new Set<number>()
  readonly #served = new Map<number, number>()

  /** Returns a snapshot of every stream after the step, including the finished ones. */
  apply({ frame, command }: Step): StreamModel[] {
    if (frame) this.#onFrame(frame)
    if (command && 'id' in command) this.#onCommand(command)
    return Array.from(this.#streams.values(), (stream) => ({ ...stream }))
  }

  #onFrame({ type, id, flags, length }: wire.FrameMessage): void {
    if (flags.includes('SYN')) {
      const inbound = [...this.#streams.values()].filter((stream) => stream.isInbound && isLive(stream))
      this.#add({ id, isInbound: true, isRefused: inbound.length >= wire.maxInboundStreams })
    }
    const stream = this.#streams.get(id)
    if (stream === undefined || !isLive(stream)) return
    if (flags.includes('RST')) stream.wasReset = true
    else if (type === 'DATA') stream.received += length
    else stream.credit += length
    if (!this.#stalled.has(id)) stream.read = stream.received
    if (flags.includes('FIN')) stream.isEnded = true
    if (stream.isEnded && this.#served.has(id)) stream.isClosed = true
  }

  #onCommand(command: Exclude<wire.SessionCommand, { type: 'count' }>): void {
    const { id } = command
    if (command.type === 'open') this.#add({ id, isInbound: false, isRefused: false })
    if (command.type === 'stall') this.#stalled.add(id)
    if (command.type === 'serve') this.#served.set(id, command.length)
    const stream = this.#streams.get(id)
    if (stream === undefined || stream.wasReset) return
    if (command.type === 'write') stream.written += command.length
    if (command.type === 'read') stream.read += command.length
    if (command.type === 'close') stream.isClosed = true
  }

  #add(origin: Pick<StreamModel, 'id' | 'isInbound' | 'isRefused'>): void {
    const amounts = { received: 0, read: 0, written: this.#served.get(origin.id) ?? 0, credit: wire.initialWindow }
    this.#streams.set(origin.id, { ...origin, ...amounts, isEnded: false, isClosed: false, wasReset: false })
  }
}
