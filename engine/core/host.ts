import type { Address, AddressList } from './address.ts'
import type { Command, Data, Message } from './data.ts'
import type { Random } from './random.ts'
import type { Millis } from './time.ts'

/** A UDP port number, from 1 to 65535. */
export type Port = number
export const maxPort: Port = 65_535

/** Options for {@link Host.send}. */
export interface SendOptions {
  /**
   * The source port, which defaults to the node's own. Each source port gets its own NAT mapping. This option is only
   * available in simulations that model IP addresses and ports.
   */
  readonly fromPort?: Port
  /**
   * Lets the message pass the ordinary ones that are waiting on its connection, but not the one that's being sent. This
   * option only has an effect in simulations that use the connection model. Default: false.
   */
  readonly urgent?: boolean
}

/**
 * A node's persistent key-value store, which survives crashes and restarts. Values are copied when you read or write
 * them, so you have to call `set` again after you modify one.
 */
export interface Storage {
  /** Returns a copy of the stored value, or `undefined` if there isn't one. */
  get(key: string): Data | undefined
  /** Stores a copy of `value`, replacing any previous value. Declare its shape with `type`, not `interface`. */
  set(key: string, value: Data): void
  /** Removes the value, if there is one. */
  delete(key: string): void
  /** Returns the keys of all stored values. */
  keys(): string[]
}

/**
 * A protocol's only interface to the outside world: the network, timers, randomness, and storage. Each protocol
 * instance receives its own host, and may use it only while one of that instance's handlers is running.
 *
 * `M` is the type of the protocol's messages, and `T` is the type of its timer payloads.
 */
export interface Host<M extends Message = Message, T = unknown> {
  /** This node's address. Addresses are opaque, so don't do arithmetic on them or try to guess them. */
  readonly address: Address
  /** The current simulated time in milliseconds. Use this instead of `Date.now()`. */
  readonly now: Millis
  /** This node's seeded random number generator. Use this instead of `Math.random()`. A restart reseeds it. */
  readonly random: Random
  /** The addresses of this node's neighbors in the topology. Empty if the protocol has to discover its own peers. */
  readonly neighbors: AddressList
  /** This node's persistent storage, which is the only state that survives a crash. */
  readonly storage: Storage
  /**
   * Sends a message as a single datagram. As with UDP, it may be lost, delayed, or duplicated, and neither side is
   * notified of a loss.
   */
  send(to: Address, message: M, options?: SendOptions): void
  /**
   * Schedules one call to `onTimer(name)` after `delay` milliseconds, replacing any pending timer with the same name. A
   * positive delay always advances the clock, however small it is.
   *
   * @param payload plain {@link Data} that's copied now and passed to `onTimer` as its second argument
   */
  setTimer(name: string, delay: Millis, payload?: T): void
  /** Cancels the pending timer with this name, if there is one. */
  cancelTimer(name: string): void
  /** Records an event for traces, charts, and checks. Other nodes can't see it, and it doesn't affect the network. */
  report(event: string, detail?: Data): void
}

/**
 * The event handlers that a protocol implements. Handlers must be synchronous. Keep state in the instance, and use
 * `host.storage` for anything that has to survive a crash, because a restart creates a new instance.
 */
export interface Protocol<M extends Message = Message, C extends Command = Command> {
  /** Called when the node starts or restarts. Send messages and set timers here, not in the constructor. */
  onStart?(): void
  /** Called when a user or a scenario sends this node a command, which is the only way to give it local input. */
  onCommand?(command: C): void
  /** Called when a message arrives. The sender may be malicious, so validate every field before you use it. */
  onMessage(from: Address, message: M): void
  /** Called when a timer that you set with {@link Host.setTimer} fires. Declare `payload` with your own type. */
  onTimer?(name: string, payload?: unknown): void
}

/**
 * A host that can spoof its source address. Only the nodes listed in the simulation's `attackers` option can do this.
 */
export interface AttackerHost<M extends Message = Message> extends Host<M> {
  /** Sends a datagram with the spoofed source address `from`. Any reply goes to that address. */
  sendAs(from: Address, to: Address, message: M): void
}

/** A host that can withdraw queued messages. The simulator's own hosts can, but those of labs and layers can't. */
export interface ConnectionHost<M extends Message = Message> extends Host<M> {
  /**
   * Withdraws the matching messages that are waiting behind another one on the connection to a peer. Returns how many
   * there were, which is always 0 without the simulation's `connections` option.
   */
  cancelSends(to: Address, matches: (message: M) => boolean): number
}

/** Creates a protocol instance for a host. */
export type ProtocolFactory = (host: Host) => Protocol
