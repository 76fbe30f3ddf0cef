import type { Address } from '../../../core/address.ts'
import type { Data, Message } from '../../../core/data.ts'
import { datagramHeader, encodedSize } from '../../../core/encoded-size.ts'
import type { EventKind } from '../../../core/event-queue.ts'
import type { AttackerHost } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import type { Observer } from '../../../core/observer.ts'
import type { Millis } from '../../../core/time.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import { Reflector } from '../../../protocols/attackers/reflector.ts'
import { Spoofer, type Spoof } from '../../../protocols/attackers/spoofer.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { ratio } from '../../shared/ratio.ts'
import { thinned } from '../../shared/thinned.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { HonestClient, Pinger, Victim } from './nodes.ts'
import { attacker, type Values } from './parameters.ts'

/**
 * Bandwidth amplification factors (response payload / query payload), from US-CERT alert TA14-017A and Rossow (NDSS
 * 2014).
 */
export const amplificationFactors = {
  dns: 54,
  ntp: 556.9,
  ssdp: 30.8,
  chargen: 358.8,
  bittorrent: 3.8,
  kad: 16.3,
} as const

/** QUIC's anti-amplification limit for unvalidated addresses (RFC 9000, section 8.1). */
const quicLimit = 3

const victim = 1

/** How often the victim's peers send pings and honest clients send queries. */
const period = 250

export function amplificationWorld({ parameters: values, simulate }: ScenarioContext<Values>): World {
  const { size, friends, customers, service, proof, attackerUp, victimDown, questions, payload, latency } = values
  // Node order: attacker, victim, the victim's peers, honest clients, reflectors.
  const firstCustomer = 2 + friends
  const firstReflector = 2 + friends + customers
  if (firstReflector >= size) {
    throw new RangeError(
      `friends=${friends} and customers=${customers} are too many for size=${size}. Leave three nodes for the attacker, the victim, and a reflector.`,
    )
  }
  const isFriend = (node: number): boolean => node >= 2 && node < firstCustomer
  const isCustomer = (node: number): boolean => node >= firstCustomer && node < firstReflector
  const reflectors = Array.from({ length: size - firstReflector }, (_, i) => (firstReflector + i) as Address)
  const factor = amplificationFactors[service]
  const simulation = simulate({
    topology: topologyFromEdges(size, []),
    latency: uniformLatency(latency / 2, latency * 1.5),
    bandwidth: (node) => ({
      up: node === attacker ? attackerUp * 1000 : Infinity,
      down: node === victim ? victimDown * 1000 : Infinity,
    }),
    attackers: new Set([attacker]),
    protocol(host, node) {
      if (node === attacker) {
        const options = { victim: victim as Address, reflectors, interval: 1000 / questions, payload }
        return new Spoofer(host as AttackerHost<Message>, options)
      }
      if (node === victim) return new Victim(host)
      if (isFriend(node)) return new Pinger(host, victim as Address, period)
      if (!isCustomer(node)) return new Reflector(host, { factor, ...(proof && { limit: quicLimit }) })
      const reflector = reflectors[(node - firstCustomer) % reflectors.length]!
      return new HonestClient(host, reflector, { payload, period })
    },
  })
  const traffic = new TrafficMeter(isCustomer, victimDown * 1000)
  simulation.observe(traffic)
  const spoof = (isOn: boolean): void => {
    simulation.command(attacker, { type: 'spoof', isOn } satisfies Spoof)
  }
  const { start, duration } = values
  if (start < duration) simulation.schedule(start, 'attack', () => spoof(true))

  return worldOf(simulation, 'factor', {
    actions: {
      attack({ node }) {
        if (node !== attacker)
          throw new RangeError(`Node ${node} can't start the attack. Only node ${attacker} can spoof its address.`)
        spoof(true)
      },
      cease: () => spoof(false),
    },
    measures: () => traffic.measures(),
    measured: (points) => thinned(traffic.factors, points),
    /**
     * The expected amplification factor: the service's published value, capped by RFC 9000's limit if address
     * validation is on.
     */
    formula() {
      const expected = proof ? Math.min(quicLimit, factor) : factor
      return {
        label: proof ? 'RFC 9000: at most 3×' : `${service} in TA14-017A`,
        points: [start, Math.max(start, duration)].map((time) => [time, expected]),
      }
    },
    state(node) {
      if (node === attacker) return 'attacker'
      if (node === victim) return traffic.isFlooded ? 'drowned' : 'fine'
      if (isFriend(node)) return 'friend'
      return isCustomer(node) ? 'customer' : 'reflector'
    },
    showsRestarts: false,
    /**
     * Shows the node's byte counts including headers and, for the victim, the unsolicited bytes from each reflector.
     */
    inspect: (node) => ({
      ...simulation.bytes(node),
      ...(node === victim && { byReflector: traffic.byReflector }),
      ...(node >= firstReflector && simulation.isUp(node) && { factor, limit: proof ? quicLimit : null }),
    }),
  })
}

/**
 * Computes amplification from payload bytes only, as Rossow does, since headers are the same size in both directions.
 */
class TrafficMeter implements Observer {
  /** The bandwidth amplification factor over time. */
  readonly factors: (readonly [time: Millis, factor: number])[] = []
  readonly #isCustomer: (node: number) => boolean
  readonly #downlinkBytesPerSec: number
  #sent = 0
  /** Bytes that reflectors sent to the victim, including those still queued on its link. */
  #reflected = 0
  #received = 0
  #customerSent = 0
  #customerReceived = 0
  #delay: Millis | null = null
  /** Responses that the victim received in the last second. Sizes include headers. */
  #recent: (readonly [time: Millis, bytes: number])[] = []
  #recentBytes = 0
  #load = 0
  readonly #byReflector = new Map<number, number>()

  /** @param downlinkBytesPerSec the victim's download bandwidth */
  constructor(isCustomer: (node: number) => boolean, downlinkBytesPerSec: number) {
    this.#isCustomer = isCustomer
    this.#downlinkBytesPerSec = downlinkBytesPerSec
  }

  /** Whether unsolicited traffic was using more than half of the victim's link when the last packet arrived. */
  get isFlooded(): boolean {
    return this.#load > 0.5
  }

  get byReflector(): Data {
    return [...this.#byReflector].map(([node, bytes]) => ({ node, bytes }))
  }

  measures(): { readonly [name: string]: number | null } {
    return {
      factor: ratio(this.#reflected, this.#sent),
      attackerBytes: this.#sent,
      victimBytes: this.#reflected,
      arrived: this.#received,
      lineLoad: this.#load,
      delay: this.#delay,
      customerFactor: ratio(this.#customerReceived, this.#customerSent),
    }
  }

  onSend(time: Millis, from: number, to: number, message: Message): void {
    if (message.type === 'answer' && to === victim) {
      this.#reflected += encodedSize(message)
      if (this.#sent > 0) this.factors.push([time, this.#reflected / this.#sent])
    }
    if (message.type !== 'query') return
    if (from === attacker) this.#sent += encodedSize(message)
    if (this.#isCustomer(from)) this.#customerSent += encodedSize(message)
  }

  onEvent(_n: number, time: Millis, kind: EventKind, node: number, peer: number, subject: unknown): void {
    if (kind !== 'message') return
    const message = subject as Message
    const isAnswer = message.type === 'answer'
    if (isAnswer && this.#isCustomer(node)) this.#customerReceived += encodedSize(message)
    if (node !== victim) return
    const bytes = isAnswer ? encodedSize(message) : 0
    if (isAnswer) {
      this.#received += bytes
      this.#recent.push([time, bytes + datagramHeader])
      this.#recentBytes += bytes + datagramHeader
      this.#byReflector.set(peer, (this.#byReflector.get(peer) ?? 0) + bytes)
    }
    while (this.#recent.length > 0 && this.#recent[0]![0] <= time - 1000) this.#recentBytes -= this.#recent.shift()![1]
    this.#load = this.#recentBytes / this.#downlinkBytesPerSec
  }

  onReport(_time: Millis, _node: number, event: string, detail: Data | undefined): void {
    if (event === 'pong') this.#delay = (detail as { readonly took: Millis }).took
  }
}
