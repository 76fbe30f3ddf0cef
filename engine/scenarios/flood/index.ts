import { defineScenario } from '../define-scenario.ts'
import { nodeActions, nodeParameter } from '../shared/node-actions.ts'
import { parameters } from './parameters.ts'
import { floodWorld } from './world.ts'

export const flood = defineScenario({
  id: 'flood',
  title: 'Flood',
  summary: 'A few nodes flood a server with requests: which limit protects the others, and what defeats this limit?',
  parameters,
  substituteParameters: { limit: 'per-peer', graylist: -50, newcomers: 10, pace: 250 },
  actions: {
    flood: { label: 'flood, or stop it', parameters: { node: { ...nodeParameter('node'), default: 1 } } },
    ...nodeActions,
  },
  states: [
    { id: 'waiting', label: 'has no answer yet', tone: 'idle' },
    { id: 'served', label: 'was served', tone: 'a' },
    { id: 'starved', label: 'was not served', tone: 'd' },
    { id: 'flooder', label: 'floods', tone: 'b' },
    { id: 'server', label: 'is the server', tone: 'c' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'served', unit: 'share', of: 'requests', label: 'honest requests served' },
    { name: 'offered', unit: 'requests/s', label: 'requests per second' },
    { name: 'refused', unit: 'requests', label: 'rejected' },
    { name: 'overloaded', unit: 'requests', label: 'lost: the queue was full' },
    { name: 'waiting', unit: 'requests', label: 'waiting requests' },
    { name: 'accounts', unit: 'peers', label: 'peers with an account' },
    { name: 'starved', unit: 'nodes', label: 'honest clients not served' },
  ],
  watched: [0],
  presentation: {
    controls: ['limit', 'source'],
    messages: [
      { type: 'request', label: 'request', tone: 'd' },
      { type: 'part', label: 'part of a request', tone: 'd' },
      { type: 'response', label: 'response', tone: 'a' },
    ],
    marks: [
      { report: 'refused', label: 'rejected', tone: 'b' },
      { report: 'overload', label: 'lost: the queue is full', tone: 'b' },
      { report: 'given-up', label: 'given up: too slow', tone: 'b' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create(context) {
    const { limit } = context.parameters
    if (context.substitute !== undefined && limit !== 'per-peer')
      throw new RangeError(`limit is ${limit}; a lab's protocol runs with limit=per-peer`)
    return floodWorld(context)
  },
})
