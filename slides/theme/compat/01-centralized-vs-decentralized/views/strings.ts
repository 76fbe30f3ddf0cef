export const searchStrings = {
  outcomes: { a: 'search works', b: 'search fails', dead: 'down', idle: 'no search yet' },
  middle: { directory: 'server', supernodes: 'supernodes', flat: 'no index', structured: 'shared index' },
  load: 'traffic',
  oneSearch: 'one search',
} as const

export const swarmStrings = {
  fromServer: (percent: number) => `${percent}% from the server`,
  fromPeers: (percent: number) => `${percent}% from other peers`,
  empty: (peers: number) => `${peers} peers, no pieces yet`,
} as const

export const regionStrings = {
  name: 'regions',
  sender: (region: string) => `sender in ${region}`,
  ocean: 'ocean',
} as const
