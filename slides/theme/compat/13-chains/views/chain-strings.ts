/** UI text for the competing-chains and validator-stake views. */

export const raceStrings = {
  name: 'chains',
  own: { attacker: 'mined by the attacker', pool: 'mined by the pool' },
  others: 'mined by honest miners',
  label: (height: number, lead: number | undefined) =>
    lead === undefined
      ? `The public chain has ${height} blocks, and no blocks are withheld.`
      : `The public chain has ${height} blocks, and a private branch is ${formatBlocks(Math.abs(lead))} ${lead < 0 ? 'behind' : 'ahead'}.`,
  secret: 'secret',
  payment: (isErased: boolean) => (isErased ? 'payment erased' : 'payment'),
  delivered: 'goods sent',
  prepares: 'The attacker is pre-mining its first block.',
  purchase: {
    ordered: (number: number, blocks: number) => `Purchase ${number}: the merchant has seen ${formatBlocks(blocks)}.`,
    delivered: (number: number) => `Purchase ${number}: delivered. The attacker keeps mining privately.`,
    stolen: (number: number, blocks: number) =>
      `Purchase ${number}: a reorg of ${formatBlocks(blocks)} reversed the payment.`,
    paid: (number: number) => `Purchase ${number}: the attacker gave up, so the payment stands.`,
  },
  lead: (lead: number | undefined) =>
    lead === undefined || lead < 0
      ? 'The pool isn’t withholding any blocks.'
      : lead === 0
        ? 'Tie: which block will be extended first?'
        : `The pool has a private lead of ${formatBlocks(lead)}.`,
} as const

export const rewardStrings = {
  name: 'rewards',
  share: 'pool’s share of the rewards so far',
  minutes: 'minutes',
  fair: 'fair share',
  pool: (isSelfish: boolean) => (isSelfish ? 'selfish pool' : 'honest pool'),
} as const

export const forkStrings = {
  name: 'forks',
  sides: ['one side of the partition', 'the other side'],
  stalled: (days: number) => `no finality for ${days.toFixed(0)} days`,
  finalizes: (side: number) => `finalizes chain ${'AB'[side]}`,
  label: (chains: number) => `Chains that are finalizing: ${chains}.`,
} as const

export const stakeStrings = {
  name: 'stake',
  head: (day: number) => `day ${day.toFixed(1)}`,
  final: 'finalizing',
  leaking: 'not finalizing',
  days: 'days',
  returns: (day: number) => `finality returns on day ${day.toFixed(0)}`,
  voting: 'share of the stake that votes',
  twoThirds: 'finality needs two-thirds',
  label: (share: number, isLeaking: boolean) =>
    `${(100 * share).toFixed(1)}% of the stake is voting, and the chain ${isLeaking ? 'isn’t finalizing' : 'is finalizing'}.`,
} as const

function formatBlocks(count: number): string {
  return `${count} ${count === 1 ? 'block' : 'blocks'}`
}
