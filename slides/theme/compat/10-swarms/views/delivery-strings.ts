/** UI strings for the live stream, peer-assisted CDN, and host migration views. */

export const screenStrings = {
  name: 'screens',
  label: (viewers: number, torn: number, dark: number) =>
    `The screens of ${viewers} viewers: ${torn} show a partial frame, and ${dark} show nothing.`,
  source: 'source',
  intact: 'a viewer’s screen',
  lost: 'lost video',
  failed: 'failed viewer',
} as const

export const helperStrings = {
  name: 'helpers',
  online: (mean: number) => `helpers online (${mean} on average)`,
  fromPeers: (count: number) => `${count} from peers`,
  fromCdn: (count: number) => `${count} from CDN`,
  label: (peers: number, cdn: number) => `Peers served ${peers} downloads, and the CDN served ${cdn}.`,
} as const

export const trackStrings = {
  name: 'race',
  host: (node: number) => `Player ${node} is the host; lost moves are orange`,
  nobody: 'The match has no host, so all moves are lost',
  over: 'The host left, and the match ended',
  label: 'Each player’s progress in a race.',
} as const
