import { uniformLatency } from '../../core/latency.ts'
import { ring } from '../../core/topologies.ts'
import { HighestTicket } from '../../protocols/highest-ticket.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { worldOf } from '../../framework/world-of.ts'

export const election = defineScenario({
  id: 'election',
  title: 'Leader election',
  summary: 'Nodes in a ring elect the node with the highest ticket as their leader.',
  parameters: { size: { type: 'integer', min: 3, max: 1000, default: 16, label: 'size', unit: 'nodes' } },
  substituteParameters: {},
  states: [
    { id: 'wrong', label: 'follows another node', tone: 'idle' },
    { id: 'right', label: 'follows the leader', tone: 'good' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [{ name: 'agreed', unit: 'share', of: 'nodes', label: 'nodes that follow the leader' }],
  create({ parameters: { size }, simulate }) {
    const simulation = simulate({
      topology: ring(size),
      latency: uniformLatency(25, 75),
      protocol: (host, _node, _incarnation, lab) => lab?.({}) ?? new HighestTicket(host),
    })
    /** The highest ticket that each node has seen. */
    const followed = new Map<number, number>()
    const isWinningTicket = (ticket: number | undefined): boolean => ticket === Math.max(...followed.values())
    return worldOf(simulation, 'follow the leader', {
      on: { follows: (node, { ticket }: { readonly ticket: number }) => void followed.set(node, ticket) },
      measures: { agreed: () => [...followed.values()].filter(isWinningTicket).length / size },
      state: (node) => (isWinningTicket(followed.get(node)) ? 'right' : 'wrong'),
    })
  },
})
