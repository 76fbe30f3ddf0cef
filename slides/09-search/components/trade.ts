/** Each row comes from a run with 60 nodes, six searches, and seed 5. */
export const tradeoffs: readonly {
  readonly way: string
  readonly name: string
  /** Messages per search. */
  readonly messages: number
  /** The percentage of all search messages that the busiest node handles for other nodes. */
  readonly busiest: number
}[] = [
  { way: 'index', name: 'central index', messages: 2, busiest: 100 },
  { way: 'supernodes', name: 'supernodes', messages: 12, busiest: 46 },
  { way: 'dht', name: 'DHT', messages: 5, busiest: 14 },
  { way: 'walkers', name: 'random walks', messages: 62, busiest: 19 },
  { way: 'expanding-ring', name: 'expanding ring', messages: 72, busiest: 6 },
  { way: 'flooding', name: 'flooding', messages: 203, busiest: 4 },
]
