import {
  complete,
  constantLatency,
  encodedSize,
  type Address,
  type AttackerHost,
  type Command,
  type Message,
  type Millis,
  type Protocol,
} from '@peerlab/engine'
import { Reflector } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'

/** The factors are from US-CERT alert TA14-017A. A server's index is also its node number. */
export const servers = [
  { name: 'BitTorrent', factor: 3.8 },
  { name: 'Kad', factor: 16.3 },
  { name: 'DNS', factor: 54 },
]
const attacker = servers.length
const victim = attacker + 1
/** Traffic is measured in multiples of a query's size. */
export const queueCapacity = 120
const drainPerSecond = 20
const query = { type: 'query', payload: new Uint8Array(60) }
const sizeOf = (message: Message): number => encodedSize(message) / encodedSize(query)

/** A query, or all the packets of a response. */
export interface Burst {
  readonly server: number
  readonly isQuery: boolean
  readonly size: number
  readonly progress: number
}

function spoofer(host: AttackerHost, addresses: readonly Address[]): Protocol {
  return {
    onMessage: () => {},
    onCommand: ({ server }: Command & { server: number }) => host.sendAs(addresses[victim]!, addresses[server]!, query),
  }
}

/** An attacker bounces forged queries off honest servers, and the responses queue up on the victim's link. */
export class Reflection extends LiveNetwork {
  readonly totals = servers.map(() => ({ sent: 0, reflected: 0 }))
  queued = 0
  hasOverflowed = false

  constructor(isValidating: boolean) {
    const addresses: Address[] = []
    super({
      seed: 1,
      topology: complete(victim + 1),
      latency: constantLatency(900),
      attackers: new Set([attacker]),
      protocol: (host, node) => {
        addresses[node] = host.address
        if (node === attacker) return spoofer(host as AttackerHost, addresses)
        if (node === victim) return { onMessage: (from, message) => this.#receive(addresses.indexOf(from), message) }
        return new Reflector(host, { factor: servers[node]!.factor, ...(isValidating && { limit: 3 }) })
      },
    })
    this.simulation.run()
  }

  override get isIdle(): boolean {
    return super.isIdle && this.queued === 0
  }

  get bursts(): Burst[] {
    const bursts = new Map<string, Burst>()
    for (const { from, to, sentAt, message, progress } of this.packets) {
      const key = `${from} ${to} ${sentAt}`
      const isQuery = to !== victim
      bursts.set(key, {
        server: isQuery ? to : from,
        isQuery,
        progress,
        size: (bursts.get(key)?.size ?? 0) + sizeOf(message),
      })
    }
    return [...bursts.values()]
  }

  query(server: number): void {
    this.totals[server]!.sent++
    this.simulation.command(attacker, { type: 'query', server })
  }

  override advance(millis: Millis): void {
    this.queued = Math.max(0, this.queued - (drainPerSecond * millis) / 1000)
    super.advance(millis)
  }

  #receive(server: number, message: Message): void {
    this.totals[server]!.reflected += sizeOf(message)
    this.queued = Math.min(queueCapacity, this.queued + sizeOf(message))
    if (this.queued === queueCapacity) this.hasOverflowed = true
  }
}
