/** UI strings for this module's views. */
export const airStrings = {
  name: 'channels',
  head: 'Each bar is a frame. If two frames overlap on a channel, both are lost',
  label: (received: number, lost: number) =>
    `Of the most recent frames, ${received} were received and ${lost} were lost.`,
} as const

export const takedownStrings = {
  name: 'node degrees',
  islands: 'survivors',
  head: 'Each bar is a node, and its height is the node’s degree',
  names: (names: number) => `today’s ${names} domains`,
  reached: (nodes: number) => `${nodes} connected`,
  cutOff: (nodes: number) => `${nodes} cut off`,
  gone: (nodes: number) => `${nodes} removed`,
  bots: (count: number) => `${count} bots`,
  writer: (count: number) => `${count} for the attacker`,
  label: (reached: number, cutOff: number, gone: number) =>
    `Nodes sorted by degree: ${reached} are connected, ${cutOff} are cut off, and ${gone} have been removed.`,
  namesLabel: (names: number, researchers: number, updated: number) =>
    `Researchers have sinkholed ${researchers} of ${names} domains, and ${updated} bots have the update.`,
} as const

export const handshakeStrings = {
  name: 'flights',
  client: 'client',
  server: 'server',
  done: (roundTrips: number) => `${Number(roundTrips.toFixed(1))} round trips`,
  bytes: (bytes: number, isWindowFull: boolean) =>
    `${bytes.toLocaleString('en')} bytes${isWindowFull ? ': window full' : ''}`,
  label: (pairs: readonly string[]) => `Sequence diagrams of two handshakes. ${pairs.join('. ')}.`,
} as const
