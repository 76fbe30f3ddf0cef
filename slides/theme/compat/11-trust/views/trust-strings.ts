/** UI strings for the reputation, SybilLimit, pollution, and escrow views. */

export const poolStrings = {
  name: 'trust',
  honest: (peers: number) => `${peers} honest peers`,
  clique: (peers: number) => `clique of ${peers}`,
  perRound: (percent: string) => `${percent} per round`,
  noFlow: 'nothing',
  label: (clique: string) => `Trust flows from honest peers to a clique, which now holds ${clique} of all trust.`,
} as const

export const friendStrings = {
  name: 'friends',
  honest: 'honest nodes',
  sybils: (count: number) => `${count.toLocaleString('en')} ${count === 1 ? 'Sybil' : 'Sybils'}`,
  accepted: (count: number) => `${count} accepted`,
  edges: (count: number) => `${count} attack ${count === 1 ? 'edge' : 'edges'}`,
  verifier: 'verifier',
  label: (honest: number, accepted: number, all: number, friends: number) =>
    `The verifier has accepted ${honest} honest nodes and ${accepted} of ${all} Sybils. Attack edges: ${friends}.`,
} as const

export const shelfStrings = {
  name: 'copies',
  planted: 'decoys from the attacker',
  reshared: 'decoys reshared by users',
  real: 'real copies',
} as const

export const saleStrings = {
  name: 'sales',
  custodian: { stolen: 'stolen by the custodian alone', judged: 'settled fairly by the custodian' },
  escrow: { stolen: 'stolen by arbiter and seller', judged: 'settled fairly by the arbiter' },
  agreed: 'settled by buyer and seller',
} as const
