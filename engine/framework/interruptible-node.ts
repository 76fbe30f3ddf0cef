import type { Address } from '../core/address.ts'
import type { Command, Message } from '../core/data.ts'
import type { Host, Protocol } from '../core/host.ts'

/** A send or a write. */
interface LastingEffect {
  readonly kind: 'send' | 'store' | 'delete'
  /** The message type or the storage key. */
  readonly name: string
}

export interface Interruption {
  /** Whether the crash has happened, so that the rest of the handler has no effect. */
  hasStruck(): boolean
  /** Called for each send or write that takes effect. */
  count(kind: 'send' | 'write'): void
  /** Called after the handler, with the sends and writes that didn't take effect. */
  finish(prevented: readonly LastingEffect[]): void
}

/** A running handler can't be stopped, so this simulates a crash inside one by discarding the rest of its output. */
export class InterruptibleNode implements Protocol {
  readonly #protocol: Protocol
  readonly #beforeHandler: () => Interruption | undefined
  #interruption: Interruption | undefined
  readonly #prevented: LastingEffect[] = []

  constructor(host: Host, create: (host: Host) => Protocol, beforeHandler: () => Interruption | undefined) {
    this.#beforeHandler = beforeHandler
    this.#protocol = create({
      address: host.address,
      neighbors: host.neighbors,
      random: host.random,
      get now() {
        return host.now
      },
      storage: {
        get: (key) => host.storage.get(key),
        keys: () => host.storage.keys(),
        set: (key, value) => this.#attempt({ kind: 'store', name: key }, () => host.storage.set(key, value)),
        delete: (key) => this.#attempt({ kind: 'delete', name: key }, () => host.storage.delete(key)),
      },
      send: (to, message, options) =>
        this.#attempt({ kind: 'send', name: message.type }, () => host.send(to, message, options)),
      setTimer: (name, delay, payload) => host.setTimer(name, delay, payload),
      cancelTimer: (name) => host.cancelTimer(name),
      report: (event, detail) => {
        if (!this.#interruption?.hasStruck()) host.report(event, detail)
      },
    })
  }

  onStart(): void {
    this.#handle(() => this.#protocol.onStart?.())
  }

  onCommand(command: Command): void {
    this.#handle(() => this.#protocol.onCommand?.(command))
  }

  onMessage(from: Address, message: Message): void {
    this.#handle(() => this.#protocol.onMessage(from, message))
  }

  onTimer(name: string, payload?: unknown): void {
    this.#handle(() => this.#protocol.onTimer?.(name, payload))
  }

  #handle(handler: () => void): void {
    if (this.#prevented.length > 0) return
    this.#interruption = this.#beforeHandler()
    handler()
    this.#interruption?.finish([...this.#prevented])
  }

  #attempt(effect: LastingEffect, perform: () => void): void {
    if (this.#interruption?.hasStruck()) {
      this.#prevented.push(effect)
      return
    }
    this.#interruption?.count(effect.kind === 'send' ? 'send' : 'write')
    perform()
  }
}
