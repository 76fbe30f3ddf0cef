/** The story that the core modules share: a new node learns one job per module, while a block travels toward it. */

/** The node's jobs, in the order of modules 2 to 8. */
export const jobs = [
  { id: 'discovery', problem: 'Find peers', solution: 'bootnodes' },
  { id: 'gossip', problem: 'Spread blocks', solution: 'gossip' },
  { id: 'partitions', problem: 'Catch up', solution: 'one full copy' },
  { id: 'eclipse', problem: 'Keep honest peers', solution: 'anchors' },
  { id: 'libp2p', problem: 'Connect securely', solution: 'libp2p' },
  { id: 'nat', problem: 'Be reachable', solution: 'hole punching' },
  { id: 'dos', problem: 'Stay up', solution: 'per-peer limits' },
] as const

/** The job that the node faces, or either end of the story. */
export type JourneyStage = 'start' | (typeof jobs)[number]['id'] | 'end'

const stages: readonly JourneyStage[] = ['start', ...jobs.map(({ id }) => id), 'end']

export function isAfter(stage: JourneyStage, other: JourneyStage): boolean {
  return stages.indexOf(stage) > stages.indexOf(other)
}

/** What the picture shows, for screen readers. */
export const descriptions: Readonly<Record<JourneyStage, string>> = {
  start: 'A producer has a new block. Your node has no connections, and seven jobs to learn.',
  discovery: 'Your node knows the address of one bootnode, and has no peers.',
  gossip: 'Your node has three peers, but the producer isn’t one of them.',
  partitions: 'A partition stops the block on the far side of the network.',
  eclipse: 'The block has crossed the healed link, but you don’t know who runs your three peers.',
  libp2p: 'One peer is an attacker. The block has reached an anchor, who claims to be Bob.',
  nat: 'Your connections are encrypted, but your router blocks a newcomer that dials you.',
  dos: 'The newcomer is connected, and the attacker floods your node with requests.',
  end: 'A limit holds back the attacker, and the block reaches your node through Bob.',
}
