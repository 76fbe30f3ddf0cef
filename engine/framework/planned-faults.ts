/** Faults that wait for one particular packet or handler call. Every scenario accepts them as actions at time 0. */
import type { Message } from '../core/data.ts'
import type { Host, Protocol } from '../core/host.ts'
import { delay, drop, pass, type Packet, type Verdict } from '../core/rules.ts'
import type { Recorded } from '../core/session.ts'
import { maxMillis, type Millis } from '../core/time.ts'
import type { Action, ActionInput, Scenario, World } from './define-scenario.ts'
import { InterruptibleNode, type Interruption } from './interruptible-node.ts'
import { performNodeAction } from './node-actions.ts'
import { checkParameters } from './parameters.ts'

const maxCount = 1_000_000
const nth = { type: 'integer', min: 1, max: maxCount, default: 1, label: 'occurrence' } as const
const ms = { type: 'number', min: 0, max: maxMillis, default: 0, label: 'duration', unit: 'ms' } as const
const nodeIndex = { type: 'integer', min: 0, max: maxCount, default: 0, label: 'node index' } as const
const packet = {
  from: nodeIndex,
  to: nodeIndex,
  type: { type: 'data', default: '', label: 'message type' },
  nth,
} as const
const effects = { ...nth, min: 0, default: maxCount, label: 'sends and writes before the crash' } as const
const since = { ...ms, label: 'time from which writes count' } as const
const writes = { ...nth, min: 0, label: 'writes before the crash' } as const

export const plannedFaultActions: { readonly [name: string]: Action } = {
  'delay-packet': { label: 'delay a packet', parameters: { ...packet, ms } },
  'drop-packet': { label: 'drop a packet', parameters: packet },
  'duplicate-packet': { label: 'deliver a packet again', parameters: { ...packet, ms } },
  'crash-in-handler': { label: 'crash lab code, and restart it', parameters: { node: nodeIndex, nth, effects, ms } },
  'crash-after-write': {
    label: 'crash lab code after a write, and restart it',
    parameters: { node: nodeIndex, since, writes, ms },
  },
}

/** A planned fault that has taken effect. */
export interface FaultHit {
  /** The fault's position among the run's planned faults. */
  readonly index: number
  readonly fault: ActionInput
  readonly time: Millis
  /** The number of the event that sent the packet, or that the crash followed. */
  readonly event: number
  /** Undefined for a crash. */
  readonly packet?: Packet
  /** The sends and writes that a crash prevented, each named by its message type or storage key. */
  readonly prevented?: readonly { readonly kind: 'send' | 'store' | 'delete'; readonly name: string }[]
}

/** Packets are counted separately for each link and type, so that one fault rarely changes what another one selects. */
export function flowKey(from: unknown, to: unknown, type: unknown): string {
  return [from, to, type].join(' ')
}

export interface FaultLog {
  readonly hits: readonly FaultHit[]
  /** The time at which the hits so far stop holding back a packet or a node. */
  readonly activeUntil: Millis
  /** True while observers are told about a packet that the network made, rather than a node. */
  readonly isSendingCopy: boolean
}

/** Fills in the defaults. Throws a RangeError for an invalid time or argument. */
export function checkPlannedFault({ time, input: { action, with: values } }: Recorded<ActionInput>): ActionInput {
  if (time !== 0)
    throw new RangeError(`${action} is at ${time} ms; it must be at 0, because its arguments select the moment`)
  return { action, with: checkParameters(action, plannedFaultActions[action]!.parameters, values) }
}

/** Applies the planned faults of one run. */
export class PlannedFaults implements FaultLog {
  readonly hits: FaultHit[] = []
  activeUntil: Millis = 0
  isSendingCopy = false
  readonly #faults: readonly ActionInput[]
  readonly #scenario: Scenario
  readonly #packetCounts = new Map<string, number>()
  readonly #handlerCounts = new Map<number, number>()
  readonly #writesLeft = new Map<number, number>()
  #world: World | undefined

  constructor(faults: readonly ActionInput[], scenario: Scenario) {
    this.#faults = faults
    this.#scenario = scenario
  }

  /** Call this before the first event. */
  install(world: World): void {
    this.#world = world
    world.simulation.addRule({ name: 'planned fault', judge: (each) => this.#judge(each) })
    // An observer does the counting, because a rule never sees the packets that an earlier rule drops.
    world.simulation.observe({
      onSend: (_time, from, to, message) => this.#count(from, to, message),
      onDrop: (_time, from, to, message, _reason, _cause, sequence) => {
        if (sequence === 0) this.#count(from, to, message)
      },
    })
  }

  /** Creates a node that runs lab code, and crashes it as planned. */
  createNode(node: number, host: Host, create: (host: Host) => Protocol): Protocol {
    if (this.#faults.every((fault) => fault.with['node'] !== node)) return create(host)
    return new InterruptibleNode(host, create, () => {
      const count = (this.#handlerCounts.get(node) ?? 0) + 1
      this.#handlerCounts.set(node, count)
      const position = this.#faults.findIndex((fault) => fault.with['node'] === node && fault.with['nth'] === count)
      return position < 0 ? this.#awaitWrite(node, host.now) : this.#interruptHandler(node, position)
    })
  }

  #interruptHandler(node: number, position: number): Interruption {
    let effectsLeft = this.#faults[position]!.with['effects'] as number
    return {
      hasStruck: () => effectsLeft === 0,
      count() {
        effectsLeft--
      },
      finish: (prevented) => this.#crash(node, this.#recordHit(position, { prevented })),
    }
  }

  /** Unlike a handler's number, a time and a count of writes suit any code, so they can be part of a graded case. */
  #awaitWrite(node: number, now: Millis): Interruption | undefined {
    const position = this.#faults.findIndex(
      ({ action, with: values }, i) =>
        action === 'crash-after-write' &&
        values['node'] === node &&
        (values['since'] as Millis) <= now &&
        this.hits.every(({ index }) => index !== i),
    )
    if (position < 0) return undefined
    let writesLeft = this.#writesLeft.get(position) ?? (this.#faults[position]!.with['writes'] as number)
    return {
      hasStruck: () => writesLeft === 0,
      count(kind) {
        if (kind === 'write') writesLeft--
      },
      finish: (prevented) => {
        this.#writesLeft.set(position, writesLeft)
        if (writesLeft === 0) this.#crash(node, this.#recordHit(position, { prevented }))
      },
    }
  }

  #count(from: number, to: number, { type }: Message): void {
    const key = flowKey(from, to, type)
    if (!this.isSendingCopy) this.#packetCounts.set(key, (this.#packetCounts.get(key) ?? 0) + 1)
    this.isSendingCopy = false
  }

  #judge(sent: Packet): Verdict {
    const { from, to, message } = sent
    const count = (this.#packetCounts.get(flowKey(from, to, message.type)) ?? 0) + 1
    const position = this.#faults.findIndex(
      ({ with: each }) =>
        each['nth'] === count && each['from'] === from && each['to'] === to && each['type'] === message.type,
    )
    if (position < 0) return pass
    const fault = this.#recordHit(position, { packet: sent })
    if (fault.action === 'drop-packet') return drop
    if (fault.action === 'delay-packet') return delay(faultDuration(fault))
    this.isSendingCopy = true
    return { kind: 'duplicate', copies: 1, delay: faultDuration(fault) }
  }

  #crash(node: number, fault: ActionInput): void {
    const world = this.#world!
    const { simulation } = world
    const perform = (action: string) => (): void => {
      if (Object.hasOwn(this.#scenario.actions, action)) world.perform(action, { node })
      else performNodeAction(simulation, action, { node })
    }
    simulation.schedule(simulation.now, 'crash', perform('crash'))
    simulation.schedule(simulation.now + faultDuration(fault), 'restart', perform('restart'))
  }

  #recordHit(position: number, details: Pick<FaultHit, 'packet' | 'prevented'>): ActionInput {
    const { now, events } = this.#world!.simulation
    const fault = this.#faults[position]!
    this.hits.push({ index: position, fault, time: now, event: events, ...details })
    this.activeUntil = Math.max(this.activeUntil, now + faultDuration(fault))
    return fault
  }
}

/** Returns how late a packet or its copy is, or how long a node stays down. */
export function faultDuration(fault: ActionInput): Millis {
  return (fault.with['ms'] as number | undefined) ?? 0
}
