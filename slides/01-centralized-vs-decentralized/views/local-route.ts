import { fates, type Recording } from '../../../recording/recording.ts'

export interface RouteStop {
  readonly region: string
  /** When the peer first had the message. It's 0 for the sender. */
  readonly arrivalMs: number
}

/**
 * Traces a run's first message from its sender to a typical peer in the same region: the one with the median latency.
 * The route is empty if no such peer receives it.
 */
export function findLocalRoute({ packets, regions }: Recording['data']): readonly RouteStop[] {
  const { from, to, fate, arrival } = packets
  const sender = from[0]
  if (sender === undefined || !regions) return []

  const routes = new Map<number, RouteStop[]>([[sender, [{ region: regions[sender]!, arrivalMs: 0 }]]])
  const deliveries = [...to.keys()].filter((row) => fate[row] === fates.delivered)
  for (const row of deliveries.sort((a, b) => arrival[a]! - arrival[b]!)) {
    const receiver = to[row]!
    const routeSoFar = routes.get(from[row]!)
    if (routeSoFar === undefined || routes.has(receiver)) continue
    routes.set(receiver, [...routeSoFar, { region: regions[receiver]!, arrivalMs: arrival[row]! }])
  }
  const local = [...routes.values()].slice(1).filter((route) => route.at(-1)!.region === regions[sender])
  return local[Math.floor(local.length / 2)] ?? []
}
