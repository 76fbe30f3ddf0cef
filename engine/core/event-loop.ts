import { denseAddresses, type Address, type AddressBook } from './address.ts'
import { checkSynchronous } from './check-synchronous.ts'
import { copyData, copyTyped, type Command, type Data, type Message } from './data.ts'
import { eventKinds, EventQueue, kindCode } from './event-queue.ts'
import { Fingerprint } from './fingerprint.ts'
import type { SendOptions } from './host.ts'
import { Inboxes } from './inboxes.ts'
import { defaultLatency } from './latency.ts'
import { Network } from './network.ts'
import { Nodes } from './nodes.ts'
import { Observers } from './observer.ts'
import { minPrefetchSize } from './prefetch.ts'
import { ProtocolError } from './protocol-error.ts'
import type { QueuedEvent } from './queued-event.ts'
import type { StreamPool } from './random.ts'
import type { HostEnvironment } from './simulated-host.ts'
import type { SimulationOptions, StopReason } from './simulation-options.ts'
import { toMicros, toMillis, type Micros, type Millis } from './time.ts'
import type { Transit } from './transit.ts'

/** The subject of a control event. */
interface Control {
  readonly label: string
  readonly action: () => void
}

/** A packet as `Observer.onSend` describes it. */
export interface PacketInFlight {
  readonly from: number
  readonly to: number
  readonly message: Message
  readonly cause: number
  readonly sequence: number
}

/** A packet that was taken out of the event queue. Call one of its methods, at most once. */
export interface InterceptedPacket {
  /** Delivers the packet now, or drops it if its receiver is down. */
  deliver(): void
  drop(reason: string): void
}

const noNode = -1

/** The number of moves in which the clock crosses a pause that lasts from the start of the run. */
const movesPerPause = 32

/**
 * The private state of a `Simulation`: it takes events from the queue and calls their handlers, and the handlers' hosts
 * call back into it to queue more. It trusts the node numbers and times that `Simulation` has validated.
 *
 * To avoid an allocation per event, the queue itself serves as the event that was just popped. Any push can overwrite
 * it, so each method reads the fields that it needs before it calls an observer or a handler.
 */
export class EventLoop implements HostEnvironment {
  readonly addresses: AddressBook
  readonly nodes: Nodes
  readonly network: Network
  readonly fingerprint = new Fingerprint()
  readonly observers = new Observers()
  clock: Micros = 0
  lastEventTime: Micros = 0
  /** The number of events dispatched so far, which also identifies the current event as the cause of later ones. */
  events = 0
  running = noNode
  readonly #queue: EventQueue
  /** The selected stream identifies the node whose code is running, even during its constructor. */
  readonly #streams: StreamPool
  readonly #strict: boolean
  readonly #foldPayloads: boolean
  /** The sequence numbers of the queued packets that must not arrive. */
  #intercepted: Set<number> | undefined = undefined
  #currentKind = 0
  #failure: ProtocolError | undefined = undefined

  constructor(options: SimulationOptions) {
    const { size } = options.topology
    this.addresses = options.underlay ?? options.addresses ?? denseAddresses(size)
    this.nodes = new Nodes(size, options, this.addresses)
    this.#streams = this.nodes.streams
    this.#queue = new EventQueue(size < minPrefetchSize ? undefined : this.nodes.prefetch.bind(this.nodes))
    this.#strict = options.strict ?? false
    this.#foldPayloads = options.foldPayloads ?? false
    this.network = new Network({
      ...options,
      latency: options.latency ?? defaultLatency(),
      addresses: this.addresses,
      size,
      inboxes: options.inbox && new Inboxes(size, options.inbox),
      now: () => this.clock,
      queue: this.#queue,
      observers: this.observers,
      isUp: (node) => this.nodes.isUp(node),
    })
    for (let node = 0; node < size; node++) {
      const time = this.nodes.joinsAt(node)
      if (time === 0) this.#queue.push(0, kindCode.start, node, noNode, 0, undefined)
      else this.schedule(toMicros('time', time), { label: 'join', action: () => this.#join(node) })
    }
  }

  get nextTime(): Micros {
    return this.#queue.nextTime
  }

  /** Dispatches the events that are due by `end`, and leaves the clock at the last one. */
  run(end: Micros, maxEvents: number, isOver?: () => boolean): StopReason {
    if (this.#failure !== undefined) throw this.#failure
    const lastEvent = this.events + maxEvents
    try {
      for (;;) {
        if (this.events >= lastEvent && this.#queue.nextTime <= end) return 'events'
        if (isOver !== undefined && this.#queue.nextTime <= end && isOver()) return 'over'
        if (!this.#queue.pop(end)) break
        this.moveClock(this.#queue.time)
        this.#dispatch(this.#queue)
      }
    } catch (error) {
      throw this.#fail(error)
    }
    return this.#queue.size === 0 ? 'idle' : 'time'
  }

  /** Moves the clock to `end`. Stops early and returns false at the first event that would reach a handler. */
  advance(end: Micros): boolean {
    const queue = this.#queue
    while (queue.nextTime <= end) {
      queue.peek()
      if (!this.#isSkippable(queue)) return false
      queue.pop()
      this.moveClock(queue.time)
      this.#dispatch(queue)
    }
    this.moveClock(end)
    return true
  }

  moveClock(end: Micros): void {
    const maxStep = Math.ceil(end / movesPerPause)
    while (this.clock < end) {
      const next = Math.min(this.clock + maxStep, end)
      for (const { observer } of this.observers.list) observer.beforeClockMoves?.(toMillis(next))
      this.clock = next
    }
  }

  schedule(time: Micros, control: Control): void {
    this.#queue.push(time, kindCode.control, noNode, noNode, this.events, control)
  }

  /** Dispatches an external event immediately, bypassing the queue. A control event has no node. */
  dispatchNow({ kind, node = noNode, subject }: { kind: number; node?: number; subject?: Command | Control }): void {
    this.#checkCanDispatch()
    this.#dispatchOrFail({ sequence: this.#queue.takeSequence(), kind, node, peer: noNode, cause: 0, subject })
  }

  intercept({ from, to, message, cause, sequence }: PacketInFlight): InterceptedPacket {
    this.#intercepted ??= new Set()
    this.#intercepted.add(sequence)
    return {
      deliver: () => {
        this.#checkCanDispatch()
        this.#dispatchOrFail({ sequence, kind: kindCode.message, node: to, peer: from, cause, subject: message })
      },
      drop: (reason) => this.network.drop(from, to, message, reason, this.clock, cause, sequence),
    }
  }

  // Hosts call the next five members. See `HostEnvironment`.

  get now(): Millis {
    return toMillis(this.clock)
  }

  send(from: number, number: number, to: Address, message: Message, spoofed?: Address, options?: SendOptions): void {
    const checked = this.#strict ? copyTyped(message, 'message') : message
    this.network.send(from, number, to, checked, this.clock, this.events, spoofed, options)
  }

  cancelSends(from: number, to: Address, matches: (message: Message) => boolean): number {
    return this.network.connections?.cancel(from, this.addresses.nodeOf(to), matches) ?? 0
  }

  startTimer(node: number, name: string, delay: Millis): number {
    const time = this.clock + (toMicros('delay', delay) || Math.sign(delay)) // Round a tiny delay up to 1 µs.
    return this.#queue.push(time, kindCode.timer, node, noNode, this.events, name)
  }

  report(node: number, event: string, detail: Data | undefined): void {
    const checked = this.#strict && detail !== undefined ? copyData(detail, 'detail') : detail
    this.fingerprint.name(event)
    this.fingerprint.data(checked)
    for (const { observer } of this.observers.list) observer.onReport?.(this.now, node, event, checked, this.events)
  }

  #checkCanDispatch(): void {
    if (this.#failure !== undefined) throw this.#failure
    if (this.running !== noNode) throw new Error("can't dispatch commands or faults inside a handler. Use schedule()")
  }

  #dispatchOrFail(event: QueuedEvent): void {
    try {
      this.#dispatch(event)
    } catch (error) {
      throw this.#fail(error)
    }
  }

  #dispatch(event: QueuedEvent): void {
    const eventsBefore = this.events
    switch (event.kind) {
      case kindCode.message:
        if (!this.#isIntercepted(event)) this.#deliver(event, this.addresses.addressOf(event.peer))
        break
      case kindCode.timer:
        this.#fireTimer(event)
        break
      case kindCode.transit:
        this.#continueTransit(event.subject as Transit | (() => void))
        break
      case kindCode.delivery:
        this.#finishTransit(event)
        break
      case kindCode.control:
        this.#runControl(event)
        break
      case kindCode.command:
        this.#runCommand(event)
        break
      case kindCode.crash:
        this.#crash(event)
        break
      case kindCode.start:
      case kindCode.restart:
        this.#start(event)
    }
    this.#leaveNode()
    if (this.observers.list.length === 0 || this.events === eventsBefore) return
    for (const { observer } of this.observers.list) observer.afterEvent?.()
  }

  #deliver(event: QueuedEvent, source: Address): void {
    const { node, peer, cause, sequence } = event
    const message = event.subject as Message
    const protocol = this.nodes.protocolOf(node)
    const isUp = protocol !== undefined
    if (!this.network.recordArrival(peer, node, message, this.clock, cause, sequence, isUp)) return
    this.#record(event, message.type)
    this.#enterNode(node)
    checkSynchronous('onMessage', protocol!.onMessage(source, message))
  }

  #fireTimer(event: QueuedEvent): void {
    const { node, sequence } = event
    const name = event.subject as string
    const protocol = this.nodes.protocolOf(node)
    const host = this.nodes.hostOf(node)!
    if (protocol === undefined || !host.takeTimer(name, sequence)) return
    this.#record(event, name)
    this.#enterNode(node)
    if (protocol.onTimer === undefined) throw new Error(`timer "${name}" fired, but the protocol has no onTimer method`)
    checkSynchronous('onTimer', protocol.onTimer(name, host.takePayload(name)))
  }

  /** Runs one of the network's internal steps, which traces don't show. */
  #continueTransit(step: Transit | (() => void)): void {
    if (typeof step === 'function') step()
    else this.network.proceed(step, this.clock)
  }

  #finishTransit({ node, peer, cause, subject }: QueuedEvent): void {
    const transit = subject as Transit
    if (!this.network.isDeliveryPending(transit)) return
    const { sequence, message, source } = transit
    this.#deliver({ sequence, kind: kindCode.message, node, peer, cause, subject: message }, source)
    this.network.afterDelivery(node, this.clock)
  }

  #runControl({ sequence, kind, node, peer, cause, subject }: QueuedEvent): void {
    const { label, action } = subject as Control
    this.#record({ sequence, kind, node, peer, cause, subject: label }, label)
    action()
  }

  #runCommand(event: QueuedEvent): void {
    const { node } = event
    const command = event.subject as Command
    this.#record(event, command.type)
    this.#enterNode(node)
    const protocol = this.nodes.protocolOf(node)!
    if (protocol.onCommand === undefined)
      throw new Error(`received a "${command.type}" command, but the protocol has no onCommand method`)
    checkSynchronous('onCommand', protocol.onCommand(command))
  }

  #crash(event: QueuedEvent): void {
    const { node } = event
    this.#record(event, '')
    this.nodes.stop(node)
    this.network.afterCrash(node, this.clock)
  }

  #start(event: QueuedEvent): void {
    const { node } = event
    this.#record(event, '')
    // A constructor may draw random numbers, but it can't send or set timers, so the node isn't running yet.
    this.#streams.select(node)
    this.nodes.start(this, node)
    this.running = node
    checkSynchronous('onStart', this.nodes.protocolOf(node)!.onStart?.())
  }

  /** Starts a late node, unless a restart has already made it join. */
  #join(node: number): void {
    if (this.nodes.hostOf(node) === undefined) this.dispatchNow({ kind: kindCode.start, node })
  }

  /** Only the queue's copy of an intercepted packet is ignored, and not the one that its interceptor delivers. */
  #isIntercepted(event: QueuedEvent): boolean {
    return this.#intercepted !== undefined && event === this.#queue && this.#intercepted.has(event.sequence)
  }

  /** Returns true if the event won't reach a handler, such as a canceled timer or a packet for a down node. */
  #isSkippable(event: QueuedEvent): boolean {
    const { kind, node, subject, sequence } = event
    const isDown = !this.nodes.isUp(node)
    if (kind === kindCode.message) return isDown || this.#isIntercepted(event)
    if (kind === kindCode.transit) return true
    if (kind === kindCode.delivery) return isDown || !this.network.isDeliveryPending(subject as Transit)
    if (kind === kindCode.timer) return isDown || !this.nodes.hostOf(node)!.hasTimer(subject as string, sequence)
    return false
  }

  /** Counts an event, adds it to the fingerprint, and notifies observers. This runs before the event's handler. */
  #record({ sequence, kind, node, peer, cause, subject }: QueuedEvent, name: string): void {
    this.events++
    this.lastEventTime = this.clock
    this.#currentKind = kind
    this.fingerprint.event(this.clock, sequence, kind, node, peer, name)
    if (this.#foldPayloads) this.fingerprint.data(subject as Data | undefined)
    if (this.observers.list.length === 0) return
    for (const { observer } of this.observers.list) {
      observer.onEvent?.(this.events, this.now, eventKinds[kind]!, node, peer, subject, cause, sequence)
    }
  }

  #enterNode(node: number): void {
    this.#streams.select(node)
    this.running = node
  }

  #leaveNode(): void {
    this.running = noNode
    this.#streams.release()
  }

  /** Returns the error to throw. A protocol's error ends the simulation, because its node may be half updated. */
  #fail(error: unknown): unknown {
    const node = this.#streams.selected
    this.#leaveNode()
    if (node < 0) return error // The error came from an observer or a scheduled action, not from a protocol.
    this.#failure = new ProtocolError(node, this.now, this.events, eventKinds[this.#currentKind]!, error)
    return this.#failure
  }
}
