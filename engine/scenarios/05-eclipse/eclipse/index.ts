import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { eclipseParameters } from './parameters.ts'
import { EclipseWorld } from './world.ts'

export const eclipse = defineScenario({
  id: 'eclipse',
  title: 'Eclipse attack',
  summary:
    "An attacker poisons a healthy node's address table. Who gets its eight outbound connections after a restart?",
  parameters: eclipseParameters,
  substituteParameters: {},
  actions: {
    strike: { label: 'restart gracefully', parameters: { node: nodeParameter('node') } },
    reveal: { label: 'reveal the attacker', parameters: {} },
    ...nodeActions,
  },
  states: [
    { id: 'peer', label: 'is an ordinary node', tone: 'idle' },
    { id: 'alone', label: 'is the victim, not yet connected', tone: 'second' },
    { id: 'healthy', label: 'is the victim, apparently healthy', tone: 'good' },
    { id: 'eclipsed', label: 'is the victim, eclipsed by the attacker', tone: 'special' },
    { id: 'attacker', label: 'is the attacker', tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'odds', unit: 'share', of: 'restarts', label: 'restarts the attacker would win' },
    { name: 'predicted', unit: 'share', of: 'restarts', label: 'predicted lower bound' },
    { name: 'captured', unit: 'share', of: 'connections', label: 'connections captured' },
    { name: 'outgoing', unit: 'connections', label: 'outbound connections' },
    { name: 'incoming', unit: 'connections', label: 'honest inbound peers' },
    { name: 'tried', unit: 'share', of: 'addresses', label: 'tried addresses captured' },
    { name: 'trash', unit: 'share', of: 'addresses', label: 'dead addresses in the new table' },
    { name: 'addresses', unit: 'addresses', label: 'known addresses' },
    { name: 'restarts', unit: 'times', label: 'restarts' },
    { name: 'groups', unit: 'groups', label: "attacker's netgroups" },
  ],
  watched: [0],
  presentation: {
    costs: ['outgoing', 'captured', 'tried'],
    controls: ['honest', 'anchors'],
    messages: [
      { type: 'getaddr', label: 'getaddr: request addresses', tone: 'special' },
      { type: 'addr', label: 'addr: advertise addresses', tone: 'second' },
    ],
    marks: [
      { report: 'captured', label: 'connected to the attacker', tone: 'bad' },
      { report: 'addresses-ignored', label: 'ignored', tone: 'idle' },
    ],
  },
  create(context) {
    return new EclipseWorld(context)
  },
})
