/** UI strings for the search and replication views. */

export const searchStrings = {
  name: 'search',
  label: (found: number, all: number) => `${found} of ${all} searches have found their song.`,
  requester: 'you',
  holder: 'has the song',
  queried: 'queried',
  /** What the queried nodes are called in the methods that query only indexes. */
  indexes: { index: 'index', supernodes: 'supernode' } as { readonly [way: string]: string },
  skipped: 'not queried',
  duplicate: 'duplicate',
  truncated: (queries: number) => `first ${queries.toLocaleString('en')} queries`,
  record: 'the song’s record',
  lookup: 'hash of the query',
  keySpace: 'key space, 00… to ff…',
  found: 'found',
  missed: 'missed',
} as const

export const copiesStrings = {
  name: 'replicas',
  rank: 'song, by popularity',
  optimum: 'optimum',
  label: (copies: readonly number[]) =>
    `Replicas of ${copies.length} songs. The most popular has ${copies[0] ?? 0}, and the least popular has ${copies.at(-1) ?? 0}.`,
} as const
