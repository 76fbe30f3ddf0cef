import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { attacker, parameters } from './parameters.ts'
import { amplificationWorld } from './world.ts'

export const amplification = defineScenario({
  id: 'amplification',
  title: 'Amplification',
  summary:
    'An attacker spoofs your IP address, and servers flood you with responses. How much is the traffic amplified, and what stops it?',
  parameters,
  actions: {
    attack: {
      label: 'start the attack',
      parameters: { node: { ...nodeParameter('the attacker'), default: attacker } },
    },
    cease: { label: 'stop the attack', parameters: {} },
    ...nodeActions,
  },
  states: [
    { id: 'reflector', label: 'is a reflector', tone: 'second' },
    { id: 'fine', label: 'has spare bandwidth', tone: 'good' },
    { id: 'drowned', label: 'is flooded with unsolicited responses', tone: 'special' },
    { id: 'friend', label: 'is a peer of the victim', tone: 'idle' },
    { id: 'customer', label: 'is an honest client', tone: 'idle' },
    { id: 'attacker', label: "spoofs the victim's address", tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'factor', unit: 'times', label: 'amplification factor' },
    { name: 'attackerBytes', unit: 'bytes', label: 'bytes sent by the attacker' },
    { name: 'victimBytes', unit: 'bytes', label: 'bytes sent to the victim' },
    { name: 'arrived', unit: 'bytes', label: 'bytes the victim received' },
    { name: 'lineLoad', unit: 'share', of: 'bytes', label: "victim's link utilization in the last second" },
    { name: 'delay', unit: 'ms', label: "victim's ping time" },
    { name: 'customerFactor', unit: 'times', label: 'factor for clients' },
  ],
  presentation: {
    costs: ['attackerBytes', 'victimBytes', 'delay'],
    controls: ['service', 'proof'],
    messages: [
      { type: 'query', label: 'query', tone: 'special' },
      { type: 'answer', label: 'amplified response', tone: 'bad' },
      { type: 'ping', label: 'ping', tone: 'idle' },
      { type: 'pong', label: 'pong', tone: 'idle' },
    ],
    marks: [{ report: 'unasked', label: 'unsolicited', tone: 'bad' }],
  },
  create: amplificationWorld,
})
