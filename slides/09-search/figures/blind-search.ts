import { constantLatency, type Host, type Message, type Protocol } from '@peerlab/engine'
import { Flooding, RandomWalk } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'
import { topology, you } from './overlay.ts'

export type Method =
  | { readonly ttl: number }
  | { readonly walkers: number; readonly copying?: number; readonly checkEvery?: number }

export interface Probe {
  readonly from: number
  readonly to: number
  readonly time: number
  /** True if the query had already visited `to`. */
  readonly isDuplicate: boolean
}

export const hopMs = 100

/** One flood or random walk on the chapter's overlay. */
export class BlindSearch extends LiveNetwork {
  readonly probes: Probe[] = []
  /** Includes the replicas that this search has left so far. */
  readonly holders: number[]
  readonly requester: number

  constructor(method: Method, holders: readonly number[], { seed = 1, requester = you } = {}) {
    const protocol = (host: Host, node: number) =>
      ('ttl' in method
        ? new Flooding(host, method)
        : new RandomWalk(host, {
            ...method,
            patience: 1024 * hopMs,
            items: holders.includes(node) ? ['song'] : [],
          })) as Protocol
    super({ seed, topology, latency: constantLatency(hopMs), protocol })
    this.holders = [...holders]
    this.requester = requester
    this.simulation.observe({
      onEvent: (_number, time, kind, to, from, message) => {
        if (kind !== 'message' || !isQuery(message as Message)) return
        this.probes.push({
          from,
          to,
          time,
          isDuplicate: to === requester || this.probes.some((probe) => probe.to === to),
        })
      },
      onReport: (_time, node, name) => {
        if (name === 'copied') this.holders.push(node)
      },
    })
    this.advance(0)
    const command =
      'ttl' in method ? { type: 'publish', id: 'query', payload: null } : { type: 'search', id: 'query', item: 'song' }
    this.simulation.command(requester, command)
    this.advance(0)
  }

  override get isIdle(): boolean {
    return this.packets.length === 0
  }

  /** The first query to reach a replica. */
  get hit(): Probe | undefined {
    return this.probes.find(({ to }) => this.holders.includes(to))
  }

  finish(): this {
    while (!this.isIdle) this.advance(hopMs)
    return this
  }
}

export const isQuery = ({ type }: Message): boolean => type === 'rumor' || type === 'walk'

/** Keeps the earlier searches for comparison, and animates the latest. */
export class SearchLog<Label> {
  readonly entries: { readonly label: Label; readonly search: BlindSearch }[] = []
  latest: BlindSearch

  /** @param example what the figure shows before the reader's first search */
  constructor(example: BlindSearch) {
    this.latest = example.finish()
  }

  get isIdle(): boolean {
    return this.latest.isIdle
  }

  advance(millis: number): void {
    this.latest.advance(millis)
  }

  add(label: Label, search: BlindSearch): void {
    this.latest.finish()
    this.latest = search
    this.entries.push({ label, search })
  }

  /** A snapshot for `OverlayMap`. */
  get picture() {
    const { probes, holders, packets, requester } = this.latest
    return { probes: [...probes], holders: [...holders], packets, requester }
  }
}
