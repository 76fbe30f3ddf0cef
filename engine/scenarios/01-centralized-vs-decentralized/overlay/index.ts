import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { overlayWorld } from './world.ts'

/**
 * Measures stretch, the ratio of overlay latency to direct latency, averaged over all deliveries. Chu, Rao, and Zhang
 * call it the relative delay penalty ("A case for end system multicast", SIGMETRICS 2000). We use flooding because its
 * first copy always takes the fastest path, so the result describes the topology and not a routing algorithm.
 */
export const overlay = defineScenario({
  id: 'overlay',
  title: 'Overlay',
  summary: 'Overlay links ignore geography, so a message to a nearby node may cross an ocean twice.',
  parameters,
  actions: {
    publish: { label: 'publish from this node', parameters: { node: nodeParameter('sender') } },
    ...nodeActions,
  },
  whatIf: (action) => (action === 'publish' ? { set: { rumors: 0 }, isExclusive: true } : undefined),
  states: [
    { id: 'unaware', label: 'not reached yet', tone: 'idle' },
    { id: 'direct', label: 'in the sender’s region, reached locally', tone: 'good' },
    { id: 'detour', label: 'in the sender’s region, reached via another continent', tone: 'bad' },
    { id: 'abroad', label: 'reached, in another region', tone: 'second' },
    { id: 'origin', label: 'sender', tone: 'special' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'coverage', unit: 'share', of: 'all nodes', label: 'nodes with the latest message' },
    { name: 'stretch', unit: 'times', label: 'stretch (overlay ÷ direct latency)' },
    { name: 'home', unit: 'times', label: 'stretch within a region' },
    { name: 'detours', unit: 'share', of: 'nearby deliveries', label: 'nearby nodes reached across an ocean' },
    { name: 'reached', unit: 'share', of: 'deliveries', label: 'delivery rate of all messages' },
    { name: 'hops', unit: 'hops', label: 'mean hop count' },
    { name: 'time', unit: 'ms', label: 'mean delivery latency' },
    { name: 'abroad', unit: 'share', of: 'links', label: 'links between regions' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['stretch', 'detours'],
    controls: ['links', 'nearest'],
    messages: [{ type: 'rumor', label: 'message', tone: 'good' }],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'idle' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: overlayWorld,
})
