import { violation } from '@peerlab/engine/judging'
import { groupBy } from '@peerlab/engine'
import { type DiscoveryProperty } from './evidence.ts'
import { outgoingOf } from './properties.ts'

/** @param maxPackets the packet budget per outbound connection */
export function costsAtMost(maxPackets: number): DiscoveryProperty {
  return {
    title: `each outbound connection costs at most ${maxPackets} packets`,
    check(evidence) {
      const { value, total, connections } = costOf(evidence)
      if (value <= maxPackets) return undefined
      const counts = groupBy(
        evidence.sent.filter(({ from }) => evidence.isUnderTest(from)),
        ({ message: { type } }) => type,
      )
      const parts = [...counts].map(([type, { length }]) => `${length} ${type}`).join(', ')
      return violation('discovery/cost', {
        should: `Each outbound connection should cost at most ${maxPackets} packets`,
        but: `it cost ${value.toFixed(2)} on average`,
        note: `${connections} connections took ${total} packets (${parts}).`,
        cause:
          (counts.get('get-peers')?.length ?? 0) > total / 3
            ? 'Do nodes keep asking for addresses once they have enough connections?'
            : undefined,
      })
    },
    measure: (evidence) => ({ name: 'Packets per connection', value: costOf(evidence).value, limit: maxPackets }),
  }
}

function costOf(evidence: Parameters<DiscoveryProperty['check']>[0]) {
  const { states, isCounted, sent, isUnderTest } = evidence
  const nodes = [...states.keys()].filter(isCounted)
  const connections = nodes.reduce((sum, node) => sum + outgoingOf(evidence, node).length, 0)
  const total = sent.filter(({ from }) => isUnderTest(from)).length
  return { total, connections, value: total / Math.max(connections, 1) }
}
