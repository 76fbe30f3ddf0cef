import type { ByteCounts } from './access-links.ts'
import type { AddressBook } from './address.ts'
import { copyTyped, type Command, type Message } from './data.ts'
import { EventLoop, type InterceptedPacket, type PacketInFlight } from './event-loop.ts'
import { kindCode } from './event-queue.ts'
import type { Nodes } from './nodes.ts'
import type { Observer } from './observer.ts'
import { checkSeed } from './random.ts'
import { checkRuleNodes, type Rule } from './rules.ts'
import type { PacketCounts, RunBounds, SimulationOptions, StopReason } from './simulation-options.ts'
import { maxMillis, toMicros, toMillis, type Millis } from './time.ts'
import type { Topology } from './topology.ts'
import { checkInteger } from './validation.ts'

/**
 * A deterministic discrete-event network simulator. The same options and calls always give bit-identical results.
 *
 * ```ts
 * const simulation = new Simulation({ seed: 1, topology: ring(10), protocol: (host) => new MyProtocol(host) })
 * simulation.addRule(loss(0.1))
 * simulation.schedule(500, 'outage', () => simulation.crash(3))
 * simulation.runUntil(2000)
 * ```
 *
 * Nodes are numbered from 0 to `size - 1`, and times are simulated milliseconds since the start.
 */
export class Simulation {
  readonly seed: number
  readonly size: number
  readonly topology: Topology
  readonly addresses: AddressBook
  /** Each node's protocol instance and storage, for tests and checks that look inside a node. */
  readonly nodes: Nodes
  readonly #loop: EventLoop

  constructor(options: SimulationOptions) {
    this.seed = checkSeed(options.seed)
    this.topology = options.topology
    this.size = options.topology.size
    this.#loop = new EventLoop(options)
    this.addresses = this.#loop.addresses
    this.nodes = this.#loop.nodes
  }

  // Running

  /**
   * Dispatches events until the queue is empty or a stop condition is met. If you pass `until` and the result is `time`
   * or `idle`, the clock advances to `until`.
   *
   * @throws `ProtocolError` if a handler throws. The simulation can't continue after that.
   */
  run({ until = maxMillis, maxEvents = Infinity, isOver }: RunBounds = {}): StopReason {
    const end = toMicros('until', until)
    if (end < this.#loop.clock)
      throw new RangeError(`can't run until ${until} ms: the clock is at ${this.now} ms. Use Session.seek to go back`)
    if (!(maxEvents >= 0)) throw new RangeError(`maxEvents is ${maxEvents}; it must be a non-negative number`)
    const reason = this.#loop.run(end, maxEvents, isOver)
    const reachedEnd = reason === 'time' || reason === 'idle'
    if (reachedEnd && until !== maxMillis) this.#loop.moveClock(end)
    return reason
  }

  /** Dispatches one event. Returns false if there are none left. */
  step(): boolean {
    const before = this.#loop.events
    this.run({ maxEvents: 1 })
    return this.#loop.events > before
  }

  /** Dispatches all events at or before `time`, and then advances the clock to `time`. */
  runUntil(time: Millis): void {
    this.run({ until: time })
  }

  /**
   * Advances the clock without running any handlers, discarding canceled timers and packets for crashed nodes. Returns
   * false if an event is due at or before `time`, in which case the clock doesn't move past that event.
   */
  advance(time: Millis): boolean {
    const end = toMicros('time', time)
    if (end < this.#loop.clock) throw new RangeError(`can't advance to ${time} ms: the clock is at ${this.now} ms`)
    return this.#loop.advance(end)
  }

  // Commands and faults

  /** Delivers a command of up to 1 MiB now, first starting the initial nodes. Returns false if the node is down. */
  command<C extends Command>(node: number, command: C): boolean {
    const copy = copyTyped(command, 'command')
    if (!this.#isUpAfterStart(node)) return false
    this.#loop.dispatchNow({ kind: kindCode.command, node, subject: copy })
    return true
  }

  /**
   * Crashes a node, discarding its protocol instance and timers but keeping its storage. Returns false if it's already
   * down. If the initial nodes haven't started yet, they start first, so packets sent in `onStart` stay in flight.
   */
  crash(node: number): boolean {
    if (!this.#isUpAfterStart(node)) return false
    this.#loop.dispatchNow({ kind: kindCode.crash, node })
    return true
  }

  /**
   * Restarts a crashed node with its storage intact, or makes a late node join now. Returns false if the node is
   * already up.
   */
  restart(node: number): boolean {
    if (this.#isUpAfterStart(node)) return false
    this.#loop.dispatchNow({ kind: kindCode.restart, node })
    return true
  }

  /**
   * Adds a rule after the existing ones. Returns a function that removes it, which is safe to call more than once.
   *
   * @throws RangeError if one of the rule's `nodes` isn't in the network
   */
  addRule(rule: Rule): () => void {
    checkRuleNodes(rule, this.size)
    return this.#loop.network.addRule(rule)
  }

  /** Injects a packet that appears to come from node `from`, without running or notifying that node. */
  inject<M extends Message>(from: number, to: number, message: M): void {
    this.#checkNode(from)
    this.#checkNode(to)
    const copy = copyTyped(message, 'message')
    this.control('inject', () => this.#loop.network.inject(from, to, copy, this.#loop.clock, this.#loop.events))
  }

  /** @internal Keeps a packet from arriving by itself. The network must model nothing but rules and latency. */
  intercept(packet: PacketInFlight): InterceptedPacket {
    return this.#loop.intercept(packet)
  }

  /** Runs `action` now as a control event, so that a change such as adding or removing a rule appears in traces. */
  control(label: string, action: () => void): void {
    this.#loop.dispatchNow({ kind: kindCode.control, subject: { label, action } })
  }

  /** Schedules `action` to run as a control event at a simulated time. `label` identifies it in traces. */
  schedule(time: Millis, label: string, action: () => void): void {
    const micros = toMicros('time', time)
    if (micros < this.#loop.clock) throw new RangeError(`can't schedule at ${time} ms: the clock is at ${this.now} ms`)
    this.#loop.schedule(micros, { label, action })
  }

  // Observing

  /** Adds an observer and returns a function that removes it. Both are safe to call from an observer. */
  observe(observer: Observer): () => void {
    return this.#loop.observers.add(observer)
  }

  /** The current simulated time. */
  get now(): Millis {
    return toMillis(this.#loop.clock)
  }

  /** The time of the next queued event, or `Infinity` if there isn't one. That event may be a canceled timer. */
  get nextTime(): Millis {
    return toMillis(this.#loop.nextTime)
  }

  /** The time of the last dispatched event. This is earlier than `now` if the clock has advanced while idle. */
  get lastEventTime(): Millis {
    return toMillis(this.#loop.lastEventTime)
  }

  /** The number of events dispatched so far. */
  get events(): number {
    return this.#loop.events
  }

  /** A hash of all events and reports so far. Compare fingerprints to check that two runs behaved identically. */
  get fingerprint(): string {
    return this.#loop.fingerprint.toString()
  }

  get packets(): PacketCounts {
    return this.#loop.network.counts
  }

  /** Returns the bytes that a node has sent and received, including headers. Requires the `bandwidth` option. */
  bytes(node: number): ByteCounts {
    return this.#loop.network.bytes(this.#checkNode(node))
  }

  /** Returns true if the node has started and isn't currently crashed. */
  isUp(node: number): boolean {
    return this.nodes.isUp(this.#checkNode(node))
  }

  /** Returns the number of times that the node has restarted. */
  incarnation(node: number): number {
    return this.nodes.incarnation(this.#checkNode(node))
  }

  /** Like `isUp`, but first dispatches any pending start events for the nodes that start at time 0. */
  #isUpAfterStart(node: number): boolean {
    this.#checkNode(node)
    const isInsideHandler = this.#loop.running >= 0
    if (!isInsideHandler) {
      while (!this.nodes.haveFoundersStarted) this.step()
    }
    return this.nodes.isUp(node)
  }

  #checkNode(node: number): number {
    return checkInteger('node', node, { min: 0, max: this.size - 1 })
  }
}
