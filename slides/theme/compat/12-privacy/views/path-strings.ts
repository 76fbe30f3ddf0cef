/** UI strings for the onion routing and entry guard views. */

export const onionStrings = {
  name: 'circuits',
  columns: (hops: number) => [
    'client',
    ...(hops === 1 ? ['relay'] : ['entry', ...Array.from({ length: hops - 2 }, () => 'middle'), 'exit']),
    'site',
  ],
  malicious: 'malicious',
  sees: 'attacker sees',
  ends: (seesClient: boolean, seesSite: boolean) =>
    seesClient && seesSite ? 'both ends' : seesClient ? 'the client' : seesSite ? 'the site' : 'neither end',
  label: (ends: readonly string[]) => `In each client’s circuit, the attacker sees: ${ends.join(', ')}.`,
} as const

export const timingStrings = {
  name: 'timing',
  time: 'time (s)',
  enters: 'a client’s cell reaches an entry relay',
  leaves: 'a request leaves an exit relay',
  lanes: ['out', 'in'],
  label: (linked: number, requests: number) =>
    `Timing links ${linked} of the last ${requests} requests to their sender.`,
} as const

export const guardsStrings = {
  name: 'compromised clients',
  changing: 'New entry relay for each circuit',
  keeping: 'Same entry guard throughout',
  replacing: (circuits: number) => `Circuits per guard: ${circuits}`,
  caught: (caught: number, clients: number) => `${caught} of ${clients} compromised`,
  circuits: 'circuits built by each client',
  label: (changing: string, keeping: string) =>
    `With a new entry relay for each circuit: ${changing}. With an entry guard: ${keeping}.`,
} as const
