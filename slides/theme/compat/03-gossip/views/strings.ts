/** UI strings for the mined blocks view. */
export const blocksStrings = {
  name: 'blocks',
  far: (lost: number, found: number) => `distant miners: ${lost} of ${found} blocks stale`,
  near: (lost: number, found: number) => `nearby miners: ${lost} of ${found} blocks stale`,
  label: (far: string, near: string) => `Blocks by region. ${far}; ${near}.`,
} as const

export const arrivalCaption = 'peers sorted by arrival, from the center'

export const ringsStrings = {
  name: 'hops',
  publisher: 'publisher',
  hop: (hops: number) => `hop ${hops}`,
  missed: (peers: number) => `${peers} unreached`,
  crashed: (peers: number) => `${peers} crashed`,
  fetched: (peers: number) => `${peers} fetched it`,
  duplicates: (copies: number) => (copies === 1 ? '1 duplicate' : `${copies} duplicates`),
} as const

export const curvesStrings = {
  name: 'coverage',
  label: 'The share of peers that have the rumor, over time.',
  informed: 'peers reached',
  rounds: 'rounds',
  seconds: 'time (s)',
  partition: 'partition',
  repairEnds: (run = 'repair') => `end of ${run}`,
} as const

export const phonesStrings = {
  name: 'phones',
  sender: 'sender',
  flooded: 'under water',
  tooMany: (limit: number) => `This view shows up to ${limit} phones`,
  label: (informed: number, nodes: number) => `${informed} of ${nodes} nodes have the latest message.`,
} as const
