/** A second correct fix: scheduling. It still verifies old attestations, but only in the time that voting leaves free. */
import type { Address, Host, Protocol } from '@peerlab/engine/lab'

export interface BeaconOptions {
  /** The peer that collects this node's votes and the attestations that it has verified. */
  readonly aggregator: Address
  /** The slot that starts at time 0. */
  readonly firstSlot: number
  readonly slotMs: number
  readonly slotsPerEpoch: number
}

/** Another validator's vote. Verifying it takes the chain's state at its target, the block with this root and slot. */
type Attestation = { readonly type: 'attestation'; readonly id: string; readonly root: string; readonly slot: number }

type BeaconMessage =
  // Between peers:
  | { readonly type: 'block'; readonly root: string; readonly slot: number }
  | { readonly type: 'vote'; readonly root: string; readonly slot: number }
  | Attestation
  | { readonly type: 'exit' }
  // Jobs for this node's machine, and the result of `load-state`:
  | { readonly type: 'load-state'; readonly root: string }
  | { readonly type: 'free-state'; readonly root: string }
  | { readonly type: 'state'; readonly root: string }

const cacheSize = 4
/** The CPU is kept free for this long at the start of each slot. */
const dutyMs = 3000

/** Votes for each new block, and verifies and forwards the attestations of other validators. */
export class BeaconNode implements Protocol<BeaconMessage> {
  readonly #host: Host<BeaconMessage>
  readonly #options: BeaconOptions
  /** The roots of the states in memory, least recently used first. */
  readonly #cache = new Set<string>()
  /** The attestations whose state is being loaded, by root. */
  readonly #waiting = new Map<string, Attestation[]>()
  #isLoading = false

  constructor(host: Host<BeaconMessage>, options: BeaconOptions) {
    this.#host = host
    this.#options = options
  }

  onMessage(_from: Address, message: BeaconMessage): void {
    if (message.type === 'block') this.#vote(message.root, message.slot)
    if (message.type === 'attestation') this.#onAttestation(message)
    if (message.type === 'state') this.#onState(message.root)
  }

  #vote(root: string, slot: number): void {
    this.#host.send(this.#options.aggregator, { type: 'vote', root, slot })
    this.#log('debug', `voted for slot ${slot} in slot ${this.#currentSlot()}, epoch ${this.#epochOf(slot)}`)
  }

  #onAttestation(attestation: Attestation): void {
    const { root } = attestation
    if (this.#cache.has(root)) return this.#forward(attestation)
    const waiting = this.#waiting.get(root)
    if (waiting !== undefined) return void waiting.push(attestation)
    this.#waiting.set(root, [attestation])
    this.#loadNext()
  }

  onTimer(): void {
    this.#loadNext()
  }

  /** Loads one state at a time, newest first, and only if there's time to finish before the next slot starts. */
  #loadNext(): void {
    if (this.#isLoading) return
    const [next, ...others] = [...this.#waiting.values()].map(([first]) => first!).sort((a, b) => b.slot - a.slot)
    for (const { root } of others.slice(cacheSize)) this.#waiting.delete(root)
    if (next === undefined) return
    const { slotMs } = this.#options
    const elapsed = this.#host.now % slotMs
    const cost = 300 + 150 * (this.#currentSlot() - next.slot)
    if (elapsed < dutyMs) return this.#host.setTimer('load', dutyMs + 1 - elapsed)
    if (elapsed + cost > slotMs) return this.#host.setTimer('load', slotMs + dutyMs + 1 - elapsed)
    this.#isLoading = true
    this.#host.send(this.#host.address, { type: 'load-state', root: next.root })
  }

  #onState(root: string): void {
    for (const attestation of this.#waiting.get(root) ?? []) this.#forward(attestation)
    this.#waiting.delete(root)
    this.#isLoading = false
    this.#host.setTimer('load', 0)
    if (this.#cache.size <= cacheSize) return
    const [evicted] = this.#cache
    this.#cache.delete(evicted!)
    this.#host.send(this.#host.address, { type: 'free-state', root: evicted! })
  }

  #forward(attestation: Attestation): void {
    this.#cache.delete(attestation.root)
    this.#cache.add(attestation.root)
    this.#host.send(this.#options.aggregator, attestation)
  }

  #currentSlot(): number {
    return this.#options.firstSlot + Math.floor(this.#host.now / this.#options.slotMs)
  }

  #epochOf(slot: number): number {
    return Math.floor(slot / this.#options.slotsPerEpoch)
  }

  #log(level: string, text: string): void {
    this.#host.report('log', { level, text })
  }
}
