import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { sybilWorld } from './world.ts'

export const sybil = defineScenario({
  id: 'sybil',
  title: 'Sybil attack',
  summary: 'Keys are free, so one host can fill a routing table. With subnet limits, the same attack costs money.',
  parameters,
  actions: {
    rent: { label: 'rent this host', parameters: { node: nodeParameter('host') } },
    ...nodeActions,
  },
  states: [
    { id: 'honest', label: 'is honest, with one key', tone: 'good' },
    { id: 'victim', label: 'is the victim', tone: 'second' },
    { id: 'offered', label: 'is for rent', tone: 'idle' },
    { id: 'sybil', label: 'is the attacker, with many keys', tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'share', unit: 'share', of: 'slots', label: "attacker's share of the slots" },
    { name: 'places', unit: 'nodes', label: 'attacker slots' },
    { name: 'honestPlaces', unit: 'nodes', label: 'honest slots' },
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
      { type: 'ping', label: 'ping: liveness check', tone: 'special' },
      { type: 'pong', label: 'pong: respond with a node ID', tone: 'good' },
    ],
  },
  create: sybilWorld,
})
