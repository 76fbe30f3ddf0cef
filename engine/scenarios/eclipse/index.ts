import { defineScenario } from '../define-scenario.ts'
import { nodeActions, nodeParameter } from '../shared/node-actions.ts'
import { eclipseParameters } from './parameters.ts'
import { EclipseWorld } from './world.ts'

export const eclipse = defineScenario({
  id: 'eclipse',
  title: 'Eclipse',
  summary:
    'A node has eight connections, and all looks well. But an attacker fills its address table. Then it restarts.',
  parameters: eclipseParameters,
  substituteParameters: {},
  actions: {
    strike: { label: 'restart cleanly', parameters: { node: nodeParameter('node') } },
    reveal: { label: 'reveal the attacker', parameters: {} },
    ...nodeActions,
  },
  states: [
    { id: 'peer', label: 'is an ordinary node', tone: 'idle' },
    { id: 'alone', label: 'the victim: it has no connections yet', tone: 'c' },
    { id: 'healthy', label: 'the victim: it is connected, and all looks well', tone: 'a' },
    { id: 'eclipsed', label: 'the victim: all its connections lead to the attacker', tone: 'd' },
    { id: 'attacker', label: 'is the attacker', tone: 'b' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'odds', unit: 'share', of: 'restarts', label: 'restarts the attacker would win' },
    { name: 'predicted', unit: 'share', of: 'restarts', label: 'expected at least' },
    { name: 'captured', unit: 'share', of: 'connections', label: 'connections captured' },
    { name: 'outgoing', unit: 'connections', label: 'outgoing connections' },
    { name: 'incoming', unit: 'connections', label: 'incoming honest nodes' },
    { name: 'tried', unit: 'share', of: 'addresses', label: 'tried addresses captured' },
    { name: 'trash', unit: 'share', of: 'addresses', label: 'fake new addresses' },
    { name: 'addresses', unit: 'addresses', label: 'known addresses' },
    { name: 'restarts', unit: 'times', label: 'restarts' },
    { name: 'groups', unit: 'groups', label: 'groups of the attacker' },
  ],
  watched: [0],
  presentation: {
    costs: ['outgoing', 'captured', 'tried'],
    controls: ['honest', 'anchors'],
    messages: [
      { type: 'getaddr', label: 'getaddr: whom do you know?', tone: 'd' },
      { type: 'addr', label: 'addr: addresses', tone: 'c' },
    ],
    marks: [
      { report: 'captured', label: 'connected to the attacker', tone: 'b' },
      { report: 'addresses-ignored', label: 'ignored', tone: 'idle' },
    ],
  },
  create(context) {
    return new EclipseWorld(context)
  },
})
