import type { Address } from '../core/address.ts'
import type { Command, Message } from '../core/data.ts'
import { encodedSize } from '../core/encoded-size.ts'
import type { Host, Protocol } from '../core/host.ts'
import type { Millis } from '../core/time.ts'
import { checkNumber } from '../core/validation.ts'
import { hostWithSend } from './host-with-send.ts'
import type { MachineDrop, MachineOptions, SentNotice } from './machine-options.ts'

/** A received message or a job that's waiting for the CPU. */
interface Work {
  readonly message: Message
  /** The sender, or undefined for a job. */
  readonly from: Address | undefined
  readonly bytes: number
  readonly queuedAt: Millis
}

interface RunningWork {
  readonly work: Work
  readonly startedAt: Millis
  readonly finish: (() => Message | undefined) | undefined
}

interface Outgoing {
  readonly message: Message
  readonly bytes: number
  readonly queuedAt: Millis
}

/** Timers with this prefix belong to the machine. A protocol's timer that happens to have it is escaped. */
const prefix = 'machine:'
const cpuTimer = `${prefix}cpu`
const linkTimer = `${prefix}link`
const escapedTimer = `${prefix}own:`
const maxDelay = { min: 0, max: 1e9 }

/**
 * Runs a protocol on a computer with limited resources: one CPU core, a send queue for each peer, and memory.
 *
 * The machine wraps the protocol from the outside and derives every cost from the messages that it sees. The protocol
 * can therefore be untrusted code in a sandbox, and it still can't understate what it uses.
 *
 * - Received messages and jobs wait for the CPU in one FIFO queue. Timers, commands, and notices don't wait.
 * - A protocol starts a job by sending a message to its own address, and receives the result from that address.
 * - `send` never blocks. Messages wait in the peer's send queue, where they take up memory.
 */
export class Machine implements Protocol {
  readonly #host: Host
  readonly #options: MachineOptions
  readonly #protocol: Protocol
  readonly #waiting: Work[] = []
  #running: RunningWork | undefined
  readonly #busyMs = new Map<string, Millis>()
  readonly #sendQueues = new Map<Address, Outgoing[]>()
  #queuedBytes = 0
  #isOutOfMemory = false

  /** @param createProtocol Creates the protocol on a host whose `send` goes through this machine. */
  constructor(host: Host, options: MachineOptions, createProtocol: (host: Host) => Protocol) {
    this.#host = host
    this.#options = options
    const escape = (name: string): string =>
      typeof name === 'string' && name.startsWith(prefix) ? escapedTimer + name : name
    const inner = hostWithSend(
      host,
      (to, message) => this.#send(to, message),
      (name, delay, payload) => host.setTimer(escape(name), delay, payload),
    )
    this.#protocol = createProtocol(
      Object.assign(inner, { cancelTimer: (name: string) => host.cancelTimer(escape(name)) }),
    )
  }

  /** The memory in use, in bytes: the base, all queued messages, and whatever `heldMemory` reports. */
  get memory(): number {
    return (this.#options.baseMemory ?? 0) + this.#queuedBytes + (this.#options.heldMemory?.() ?? 0)
  }

  /** The number of messages and jobs that are waiting for the CPU, not counting the one that's running. */
  get backlog(): number {
    return this.#waiting.length
  }

  /** The number of messages that haven't been completely written to a peer yet. */
  queuedFor(peer: Address): number {
    return this.#sendQueues.get(peer)?.length ?? 0
  }

  /** The CPU time used so far for each type of message or job, including the part of the running one that's done. */
  cpuTime(): ReadonlyMap<string, Millis> {
    const totals = new Map(this.#busyMs)
    if (this.#running !== undefined) addCpuTime(totals, this.#running, this.#host.now)
    return totals
  }

  onStart(): void {
    this.#protocol.onStart?.()
  }

  onCommand(command: Command): void {
    if (!this.#isOutOfMemory) this.#protocol.onCommand?.(command)
  }

  onMessage(from: Address, message: Message): void {
    if (this.#isOutOfMemory) return
    // A packet with our own source address is spoofed, and must not pass for a job's result.
    if (from === this.#host.address || this.#options.accepts?.(message) === false)
      return this.#drop('malformed', from, message)
    const bytes = this.#sizeOf(message)
    this.#options.onReceive?.(from, message, bytes)
    this.#enqueue({ message, from, bytes, queuedAt: this.#host.now })
  }

  onTimer(name: string, payload?: unknown): void {
    if (this.#isOutOfMemory) return
    if (name === cpuTimer) return this.#finishWork()
    if (name.startsWith(linkTimer)) return this.#finishWrite(payload as Address)
    if (this.#protocol.onTimer === undefined)
      throw new Error(`timer "${name}" fired, but the protocol has no onTimer method`)
    this.#protocol.onTimer(name.startsWith(escapedTimer) ? name.slice(escapedTimer.length) : name, payload)
  }

  #sizeOf(message: Message): number {
    return encodedSize(message) + (this.#options.payloadBytes?.(message) ?? 0)
  }

  #drop(reason: MachineDrop, peer: Address, message: Message): void {
    this.#host.report(reason, { type: String(message.type) })
    this.#options.onDrop?.(reason, peer, message)
  }

  #allocate(bytes: number): void {
    this.#queuedBytes += bytes
    if (this.#isOutOfMemory || this.memory <= (this.#options.memoryLimit ?? Infinity)) return
    this.#isOutOfMemory = true
    this.#host.report('out-of-memory')
    this.#options.onOutOfMemory?.()
  }

  #enqueue(work: Work): void {
    if (this.#waiting.length >= (this.#options.inboxLimit ?? Infinity) && this.#running !== undefined)
      return this.#drop('inbox-full', work.from ?? this.#host.address, work.message)
    this.#waiting.push(work)
    this.#allocate(work.bytes)
    // A job is submitted from inside a handler, so starting it must not call another handler.
    this.#startWork(work.from !== undefined)
  }

  #startWork(canHandleNow: boolean): void {
    while (this.#running === undefined && this.#waiting.length > 0 && !this.#isOutOfMemory) {
      const work = this.#waiting.shift()!
      const { message, from } = work
      const job = from === undefined ? this.#options.job?.(message) : undefined
      const cost = from === undefined ? (job?.cost ?? 0) : (this.#options.cost?.(message, from) ?? 0)
      checkNumber(`the cost of a "${message.type}" message`, cost, maxDelay)
      if (from === undefined && job === undefined) this.#drop('malformed', this.#host.address, message)
      this.#running = { work, startedAt: this.#host.now, finish: job?.finish }
      if (cost === 0 && canHandleNow) this.#completeWork()
      else this.#host.setTimer(cpuTimer, cost)
    }
  }

  #finishWork(): void {
    this.#completeWork()
    this.#startWork(true)
  }

  /** The work counts as running until its handler returns, so jobs that the handler submits wait their turn. */
  #completeWork(): void {
    const { work, finish } = this.#running!
    const { message, from, bytes, queuedAt } = work
    addCpuTime(this.#busyMs, this.#running!, this.#host.now)
    const delivered = from === undefined ? finish?.() : message
    this.#allocate(-bytes)
    if (from !== undefined) this.#options.onHandle?.(from, message, this.#host.now - queuedAt)
    if (delivered !== undefined && !this.#isOutOfMemory) this.#protocol.onMessage(from ?? this.#host.address, delivered)
    this.#running = undefined
  }

  #send(to: Address, message: Message): void {
    if (this.#isOutOfMemory) return
    const queuedAt = this.#host.now
    if (to === this.#host.address) {
      if (this.#options.instantJob?.(message) === true) return this.#allocate(0)
      return this.#enqueue({ message, from: undefined, bytes: encodedSize(message), queuedAt })
    }
    if (this.#options.accepts?.(message) === false) return this.#drop('malformed', to, message)
    const outgoing = { message, bytes: this.#sizeOf(message), queuedAt }
    this.#options.onSend?.(to, message, outgoing.bytes)
    if (this.#options.linkRate === undefined) return this.#transmit(to, outgoing)
    const queue = this.#sendQueues.get(to) ?? []
    this.#sendQueues.set(to, queue)
    queue.push(outgoing)
    this.#allocate(outgoing.bytes)
    if (queue.length === 1) this.#startWrite(to, outgoing)
  }

  #startWrite(peer: Address, { bytes }: Outgoing): void {
    const rate = checkNumber('linkRate (bytes/s)', this.#options.linkRate!(peer), { min: 1e-3, max: Infinity })
    // The name has the peer's position rather than its address, so that traces don't depend on the address book.
    const position = [...this.#sendQueues.keys()].indexOf(peer)
    this.#host.setTimer(`${linkTimer} ${position}`, (1000 * bytes) / rate, peer)
  }

  #finishWrite(peer: Address): void {
    const queue = this.#sendQueues.get(peer)!
    const outgoing = queue.shift()!
    this.#queuedBytes -= outgoing.bytes
    this.#transmit(peer, outgoing)
    if (queue.length > 0) this.#startWrite(peer, queue[0]!)
    if (this.#options.notifiesSent !== true) return
    const notice: SentNotice = { type: 'sent', peer, queued: queue.length }
    this.#protocol.onMessage(this.#host.address, notice)
  }

  #transmit(peer: Address, { message, bytes, queuedAt }: Outgoing): void {
    this.#host.send(peer, message)
    this.#options.onWrite?.(peer, message, bytes, this.#host.now - queuedAt)
  }
}

function addCpuTime(totals: Map<string, Millis>, { work, startedAt }: RunningWork, now: Millis): void {
  const { type } = work.message
  if (now > startedAt) totals.set(type, (totals.get(type) ?? 0) + now - startedAt)
}
