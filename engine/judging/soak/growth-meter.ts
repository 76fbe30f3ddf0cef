import type { Data } from '../../core/data.ts'
import { sum } from '../../core/statistics.ts'
import type { Finding } from '../contract.ts'
import type { Evidence } from '../evidence.ts'
import { describeLeak, type Sample } from './describe-leak.ts'
import type { CallReply, NodeEvent, NodeSetup, Reply, Subject } from '../subject/subject.ts'
import type { Soak } from './workloads.ts'

/** Growth below these amounts per operation is noise, such as a counter that gains a digit. */
const minGrowth = [
  ['timers', 0.25],
  ['entries', 0.25],
  ['bytes', 2],
] as const

/** Wraps the code under test, and measures the size of its nodes' state between the phases of a soak test. */
export class GrowthMeter<E extends Evidence> implements Subject {
  readonly #subject: Subject
  readonly #soak: Soak<E>
  readonly #timers = new Map<number, Set<string>>()
  readonly #samples: Sample[] = []

  constructor(subject: Subject, soak: Soak<E>) {
    this.#subject = subject
    this.#soak = soak
  }

  onNodeStart(...args: Parameters<NonNullable<Subject['onNodeStart']>>): void {
    this.#subject.onNodeStart?.(...args)
  }

  create(setup: NodeSetup): Reply {
    this.#timers.set(setup.node, new Set())
    return this.#subject.create(setup)
  }

  deliver(node: number, event: NodeEvent): Reply {
    if (event.now >= (this.#soak.phases[this.#samples.length + 1]?.time ?? Infinity)) this.#samples.push(this.#sample())
    const reply = this.#subject.deliver(node, event)
    const timers = this.#timers.get(node)!
    if (event.kind === 'timer') timers.delete(event.name)
    for (const effect of reply.ok ? reply.effects : []) {
      if (effect.do === 'set-timer') timers.add(effect.name)
      else if (effect.do === 'cancel-timer') timers.delete(effect.name)
    }
    return reply
  }

  remove(node: number): void {
    this.#timers.delete(node)
    this.#subject.remove(node)
  }

  call(name: string, args: readonly Data[]): CallReply {
    return this.#subject.call(name, args)
  }

  /** Call this after the run. Returns a finding if the state grew in every phase after the first. */
  finding({ spec }: Evidence): Finding | undefined {
    const { phases } = this.#soak
    if (this.#samples.length < phases.length - 1) return undefined // The run ended early.
    const samples = [...this.#samples, this.#sample()]
    for (const [kind, perOperation] of minGrowth) {
      const sizes = samples.map((sample) => sample[kind])
      if (!sizes.every((size, i) => i === 0 || size - sizes[i - 1]! >= perOperation * phases[i]!.times)) continue
      const limit = sizes.at(-2)! + Math.ceil(perOperation * phases.at(-1)!.times) - 1
      return { ...describeLeak(this.#soak, samples, kind, limit), spec }
    }
    return undefined
  }

  #sample(): Sample {
    const nodes = this.#soak.nodes ?? [0]
    const sizes = nodes.flatMap((node) => this.#subject.measure?.(node) ?? [])
    const timers = nodes.flatMap((node) => [...(this.#timers.get(node) ?? [])])
    return {
      entries: sum(sizes.map(({ entries }) => entries)),
      bytes: sum(sizes.map(({ bytes }) => bytes)),
      parts: sizes.flatMap(({ parts = [] }) => parts),
      timers: timers.length,
      typicalTimer: timers[timers.length >> 1],
    }
  }
}
