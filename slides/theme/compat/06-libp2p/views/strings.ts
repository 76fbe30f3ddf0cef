/** The UI strings for the ID tree. */
export const treeStrings = {
  next: 'Click the peer to query next.',
  keys: "Use the arrow keys to select a known peer, and press Enter to guess that it's queried next.",
  verdicts: {
    right: 'Correct.',
    unknown: 'You don’t know that peer yet.',
    asked: 'You’ve already queried that peer.',
    farther: 'You know a closer peer.',
    itself: 'That’s you.',
  },
  figure: (size: number, closerCounts: readonly number[]): string =>
    `A binary tree of ${size} IDs. Peers that are still closer to the key, hop by hop: ${closerCounts.join(', ')}.`,
} as const

/** The addresses of the `multiaddr` scenario, in order. */
export const dialTargets = [
  ...['TCP', 'QUIC', 'DNS', 'WS'].map((route) => ({ peer: 'Bob', route })),
  ...['private', 'QUIC', 'relay', 'relay WS'].map((route) => ({ peer: 'Dave', route })),
]
