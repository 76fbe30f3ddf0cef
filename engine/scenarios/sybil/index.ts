import { defineScenario } from '../define-scenario.ts'
import { nodeActions, nodeParameter } from '../shared/node-actions.ts'
import { parameters } from './parameters.ts'
import { sybilWorld } from './world.ts'

export const sybil = defineScenario({
  id: 'sybil',
  title: 'Sybil',
  summary:
    'A thousand keys are free, and one host fills the table with them. Count subnets, and the attack costs money.',
  parameters,
  actions: {
    rent: { label: 'rent this host', parameters: { node: nodeParameter('host') } },
    ...nodeActions,
  },
  states: [
    { id: 'honest', label: 'is a node, with one key', tone: 'a' },
    { id: 'victim', label: 'keeps the table', tone: 'c' },
    { id: 'offered', label: 'is for rent', tone: 'idle' },
    { id: 'sybil', label: 'is the attacker, with all of its keys', tone: 'b' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'share', unit: 'share', of: 'slots', label: 'slots that belong to one person' },
    { name: 'places', unit: 'nodes', label: 'slots of the attacker' },
    { name: 'honestPlaces', unit: 'nodes', label: 'slots of honest nodes' },
    { name: 'keys', unit: 'keys', label: 'free keys' },
    { name: 'subnets', unit: 'subnets', label: 'paid subnets' },
    { name: 'bill', unit: 'USD', label: 'cost per month' },
    { name: 'perPlace', unit: 'USD', label: 'cost per slot' },
    { name: 'refused', unit: 'keys', label: 'rejected keys' },
  ],
  watched: [0],
  presentation: {
    costs: ['bill', 'keys', 'places'],
    controls: ['keys', 'limits'],
    messages: [
      { type: 'ping', label: 'ping: are you there?', tone: 'd' },
      { type: 'pong', label: 'pong: here, under this key', tone: 'a' },
    ],
  },
  create: sybilWorld,
})
