/** UI text for the views of the `eclipse` and `sybil` scenarios. */
export const words = {
  views: { victim: 'victim’s view', truth: 'true owners', countermeasures: 'countermeasures', bill: 'table' },
  addresses: (count: number) => `${count.toLocaleString('en')} addresses`,
  dead: (share: number) => `${Math.round(100 * share)}% dead addresses`,
  responsive: (count: number) => (count === 1 ? '1 peer responds' : `${count} peers respond`),
  captured: (part: string) => `${part} captured`,
  restart: 'restart',
  label: (verdict: string, tried: number) => `The victim has ${tried} tried addresses. Outbound slots: ${verdict}.`,
  defenses: {
    none: 'no countermeasures',
    measured: 'measured',
    formula: 'formula',
    result: (measured: string, formula: string) =>
      `the attacker’s success rate is ${measured}, and the formula predicts ${formula}`,
  },
  bill: {
    label: (attackers: number, all: number) =>
      `The routing table: one attacker holds ${attackers} of its ${all} slots.`,
    resources: (keys: number, subnets: number) =>
      `${keys.toLocaleString('en')} ${keys === 1 ? 'key' : 'keys'} in ${subnets} ${subnets === 1 ? 'subnet' : 'subnets'}`,
    buckets: (count: number) => `${count} buckets`,
    honest: (count: number) => `${count} honest`,
    rent: 'rent host',
  },
} as const
