import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { gossipWorld } from './world.ts'

export const gossip = defineScenario({
  id: 'gossip',
  title: 'Gossip',
  summary:
    'Each node forwards a message to a few peers. How quickly does it spread, and how many packets does that take?',
  parameters,
  substituteParameters: { style: 'gossip' },
  actions: {
    publish: { label: 'publish here', parameters: { node: nodeParameter('publisher') } },
    crash: nodeActions.crash,
    restart: nodeActions.restart,
    cut: {
      label: 'partition the network',
      parameters: {
        share: { type: 'number', min: 0, max: 1, default: 0.5, label: 'share of nodes cut off' },
        oneWay: { type: 'boolean', default: false, label: 'cut-off nodes can still receive' },
      },
    },
    heal: { label: 'heal the partition', parameters: {} },
    inject: nodeActions.inject,
  },
  whatIf: (action) => (action === 'publish' ? { set: { rumors: 0 }, isExclusive: true } : undefined),
  states: [
    { id: 'unaware', label: 'not received yet', tone: 'idle' },
    { id: 'informed', label: 'received', tone: 'good' },
    { id: 'publisher', label: 'publisher', tone: 'special' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'coverage', unit: 'share', label: 'informed' },
    { name: 'residue', unit: 'share', label: 'never reached' },
    { name: 'pending', unit: 'nodes', label: 'still waiting' },
    { name: 'messages', unit: 'messages', label: 'messages' },
    { name: 'duplicates', unit: 'messages', label: 'duplicates' },
    { name: 'perDelivery', unit: 'messages', label: 'messages per delivery' },
    { name: 'hops', unit: 'hops', label: 'longest path' },
    { name: 'rounds', unit: 'rounds', label: 'rounds to the last delivery' },
    { name: 'time50', unit: 'ms', label: 'time to 50%' },
    { name: 'time95', unit: 'ms', label: 'time to 95%' },
    { name: 'time100', unit: 'ms', label: 'time to 100%' },
  ],
  presentation: {
    costs: ['messages', 'duplicates', 'perDelivery'],
    controls: ['fanout', 'loss'],
    messages: [
      { type: 'rumor', label: 'rumor', tone: 'good' },
      { type: 'have', label: 'have: announce IDs', tone: 'second' },
      { type: 'want', label: 'want: request by ID', tone: 'special' },
      { type: 'pull', label: 'pull: request new rumors', tone: 'special' },
      { type: 'call', label: 'call: start an exchange', tone: 'second' },
      { type: 'feedback', label: 'feedback', tone: 'idle' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: gossipWorld,
})
