import type { Address } from '../../core/address.ts'
import type { Command, Data, Message } from '../../core/data.ts'
import { describe } from '../../core/validation.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { nodeWords } from '../../core/nodes.ts'
import type { SubstituteProtocol, SubstituteSetup } from '../../core/substitute.ts'
import type { Effect, NodeEvent, Reply, Subject, SubjectFailure } from './subject.ts'

/** Wraps an exception thrown by the code under test. */
export class SubjectError extends Error {
  override readonly name = 'SubjectError'
  readonly failure: SubjectFailure

  constructor(failure: SubjectFailure) {
    super(`${failure.name}: ${failure.message}`)
    this.failure = failure
  }
}

/** Thrown when the sandbox process has exited or must be killed, so the run has no usable result. */
export class SubjectGone extends Error {
  override readonly name = 'SubjectGone'
  /** The limit or rule that the code violated, or undefined if the process exited for an unknown reason. */
  readonly offence: string | undefined
  /** Where the code was executing, such as `in onTimer` or `at the top of the file`. */
  readonly place: string | undefined

  constructor(offence?: string, place?: string) {
    super(offence ?? 'the sandbox exited')
    this.offence = offence
    this.place = place
  }
}

export interface SubjectProtocolOptions {
  /** The name of the class that the code under test exports. */
  readonly class: string
  /** Called when a handler mutates the message it received. */
  readonly onChanged?: (node: number, difference: string) => void
}

/** Returns a factory that runs the class under test on simulated nodes, in place of the scenario's protocol. */
export function substituteWith(subject: Subject, options: SubjectProtocolOptions): SubstituteProtocol {
  return (host, setup) => new SubjectProtocol(subject, options, host, setup)
}

/** Forwards one node's events to the code under test, and applies the returned effects to the real host. */
class SubjectProtocol implements Protocol<Message, Command> {
  readonly #subject: Subject
  readonly #options: SubjectProtocolOptions
  readonly #host: Host
  readonly #setup: SubstituteSetup

  constructor(subject: Subject, options: SubjectProtocolOptions, host: Host, setup: SubstituteSetup) {
    this.#subject = subject
    this.#options = options
    this.#host = host
    this.#setup = setup
  }

  onStart(): void {
    const { address, neighbors, storage } = this.#host
    const { seed, node, incarnation, options, nodeOf } = this.#setup
    this.#subject.onNodeStart?.(this.#host.now, nodeOf)
    this.#subject.remove(node)
    this.#applyReply(
      this.#subject.create({
        class: this.#options.class,
        node,
        address,
        neighbors: Array.from(neighbors),
        stream: Array.from(nodeWords(seed, node, incarnation)),
        storage: storage.keys().map((key) => [key, storage.get(key)!]),
        options,
      }),
    )
    this.#deliver({ kind: 'start', now: this.#host.now })
  }

  onCommand(command: Command): void {
    this.#deliver({ kind: 'command', now: this.#host.now, command })
  }

  onMessage(from: Address, message: Message): void {
    this.#deliver({ kind: 'message', now: this.#host.now, from, message })
  }

  onTimer(name: string, payload?: Data): void {
    this.#deliver({ kind: 'timer', now: this.#host.now, name, ...(payload === undefined ? {} : { payload }) })
  }

  #deliver(event: NodeEvent): void {
    this.#applyReply(this.#subject.deliver(this.#setup.node, event))
  }

  #applyReply(reply: Reply): void {
    for (const effect of reply.effects ?? []) this.#applyEffect(effect)
    if (!reply.ok) throw new SubjectError(reply.error)
    if (reply.changed !== undefined) this.#options.onChanged?.(this.#setup.node, reply.changed)
  }

  #applyEffect(effect: Effect): void {
    const host = this.#host
    switch (effect.do) {
      case 'send':
        return host.send(effect.to as Address, effect.message)
      case 'set-timer':
        return host.setTimer(effect.name, effect.delay, effect.payload)
      case 'cancel-timer':
        return host.cancelTimer(effect.name)
      case 'report':
        return host.report(effect.event, effect.detail)
      case 'store':
        return host.storage.set(effect.key, effect.value)
      case 'forget':
        return host.storage.delete(effect.key)
      default:
        throw new SubjectError({
          name: 'TypeError',
          message: `unknown effect ${describe((effect as { do: unknown }).do)}`,
        })
    }
  }
}
