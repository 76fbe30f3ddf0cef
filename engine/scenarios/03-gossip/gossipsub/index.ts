import { defineScenario } from '../../../framework/define-scenario.ts'
import { faultActions } from '../../../framework/fault-actions.ts'
import { nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { gossipSubWorld } from './world.ts'

/**
 * GossipSub v1.1 with the parameters of go-libp2p-pubsub or Ethereum's consensus layer. Although v1.1 recommends flood
 * publishing, it's off by default because it would bypass the mesh for the publisher's own peers.
 */
export const gossipsub = defineScenario({
  id: 'gossipsub',
  title: 'GossipSub',
  summary:
    'A sparse mesh pushes messages, and gossip repairs the gaps. Cut some mesh links, then try again without gossip.',
  parameters,
  actions: {
    publish: { label: 'publish here', parameters: { node: nodeParameter('publisher') } },
    isolate: { label: 'cut its mesh links', parameters: { node: nodeParameter('node') } },
    'cut-links': {
      label: 'cut mesh links',
      parameters: { share: { type: 'number', min: 0, max: 1, default: 0.8, label: 'share of mesh links' } },
    },
    'mend-links': { label: 'restore all links', parameters: {} },
    ...faultActions,
  },
  whatIf(action, _time, { warmUp }) {
    // There's no mesh at first, and cutting links changes nothing for a message that has already passed.
    if (action === 'isolate') return { time: warmUp - 1 }
    return action === 'publish' ? { time: warmUp, set: { messages: 0 }, isExclusive: true } : undefined
  },
  states: [
    { id: 'unaware', label: 'not received yet', tone: 'idle' },
    { id: 'severed', label: 'cut off from the mesh', tone: 'bad' },
    { id: 'pushed', label: 'received by push', tone: 'good' },
    { id: 'repaired', label: 'fetched with IWANT', tone: 'second' },
    { id: 'publisher', label: 'publisher', tone: 'special' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'coverage', unit: 'share', label: 'nodes with the latest message' },
    { name: 'holes', unit: 'messages', label: 'missed deliveries' },
    { name: 'repaired', unit: 'messages', label: 'deliveries via IWANT' },
    { name: 'messages', unit: 'messages', label: 'packets' },
    { name: 'duplicates', unit: 'messages', label: 'duplicates' },
    { name: 'perDelivery', unit: 'messages', label: 'packets per delivery' },
    { name: 'meshDegree', unit: 'links', label: 'mesh degree' },
    { name: 'working', unit: 'links', label: 'working mesh links per node' },
    { name: 'time95', unit: 'ms', label: 'time to 95%' },
    { name: 'time100', unit: 'ms', label: 'time to 100%' },
  ],
  presentation: {
    costs: ['holes', 'repaired', 'duplicates'],
    controls: ['broken', 'gossip'],
    doubleClick: 'isolate',
    messages: [
      { type: 'publish', label: 'message', tone: 'good' },
      { type: 'ihave', label: 'IHAVE: announce IDs', tone: 'second' },
      { type: 'iwant', label: 'IWANT: request by ID', tone: 'special' },
      { type: 'graft', label: 'GRAFT: add to mesh', tone: 'special' },
      { type: 'prune', label: 'PRUNE: remove from mesh', tone: 'bad' },
      { type: 'subscribe', label: 'SUBSCRIBE: topic list', tone: 'idle' },
      { type: 'ack', label: 'acknowledgment', tone: 'idle' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: gossipSubWorld,
})
