/** UI text for the quorum, sampling, and payment channel views. */

export const quorumStrings = {
  name: 'quorums',
  honest: 'honest',
  votes: 'votes',
  entry: (sequence: number) => `entry ${sequence}`,
  faulty: (replicas: number, isLeading: boolean) =>
    replicas > 1 ? `${replicas} Byzantine replicas` : isLeading ? 'Byzantine leader' : 'Byzantine replica',
  label: (sequence: number, logs: number) =>
    logs <= 1
      ? `Votes on entry ${sequence}: all logs agree.`
      : `Votes on entry ${sequence}: the replicas have diverged into ${logs} different logs.`,
} as const

export const samplingStrings = {
  name: 'samples',
  served: (columns: number) => `${columns} columns served`,
  withheld: (columns: number) => `${columns} withheld`,
  client: (row: number) => `client ${row + 1}`,
  rejects: 'rejects',
  accepts: 'accepts',
  fooled: 'fooled',
  total: (block: number, clients: number) => `Block ${block}, all ${clients} clients:`,
  result: (accepted: number, rejected: number) => `${rejected} reject the block, ${accepted} accept it`,
} as const

export const channelStrings = {
  name: 'channels',
  head: 'Filled bars show outbound liquidity; the line marks the payment amount',
  paid: 'paid',
  stopped: 'failed',
  open: '…',
  label: (routes: number, paid: number) => `${routes} routes were tried, and ${paid} payments succeeded.`,
} as const
