/** UI strings for the BitTorrent swarm views. */

export const fillStrings = {
  name: 'progress',
  giver: 'contributor',
  rider: 'free rider',
  time: 'time (s)',
  order: 'peers, in finishing order',
  finished: (done: number, all: number) => `${done} of ${all} peers have finished`,
} as const

export const missingStrings = {
  name: 'pieces',
  peers: 'one column per peer →',
  pieces: 'pieces that it has',
  nobody: 'only the seed has this piece',
  few: (peers: number) => `${peers} ${peers === 1 ? 'peer has' : 'peers have'} this piece`,
  label: (peers: number, lacking: number) => `${lacking} of ${peers} peers lack the same piece.`,
} as const
