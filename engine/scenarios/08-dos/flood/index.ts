import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { floodWorld } from './world.ts'

export const flood = defineScenario({
  id: 'flood',
  title: 'Request flood',
  summary:
    'A few nodes flood a server with requests. Which rate limit protects honest clients, and how can an attacker get around it?',
  parameters,
  substituteParameters: { limit: 'per-peer', graylist: -50, newcomers: 10, pace: 250 },
  actions: {
    flood: { label: 'start or stop flooding', parameters: { node: { ...nodeParameter('node'), default: 1 } } },
    ...nodeActions,
  },
  states: [
    { id: 'waiting', label: 'is waiting for a response', tone: 'idle' },
    { id: 'served', label: 'was served', tone: 'good' },
    { id: 'starved', label: 'was not served', tone: 'special' },
    { id: 'flooder', label: 'is flooding', tone: 'bad' },
    { id: 'server', label: 'is the server', tone: 'second' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'served', unit: 'share', of: 'requests', label: 'honest requests served, last 2 s' },
    { name: 'offered', unit: 'requests/s', label: 'requests per second' },
    { name: 'refused', unit: 'requests', label: 'rejected' },
    { name: 'overloaded', unit: 'requests', label: 'dropped (queue full)' },
    { name: 'waiting', unit: 'requests', label: 'queued requests' },
    { name: 'accounts', unit: 'peers', label: 'peers tracked' },
    { name: 'starved', unit: 'nodes', label: 'honest clients not served' },
  ],
  watched: [0],
  presentation: {
    controls: ['limit', 'source'],
    messages: [
      { type: 'request', label: 'request', tone: 'special' },
      { type: 'part', label: 'request part', tone: 'special' },
      { type: 'response', label: 'response', tone: 'good' },
    ],
    marks: [
      { report: 'refused', label: 'rejected', tone: 'bad' },
      { report: 'overload', label: 'dropped (queue full)', tone: 'bad' },
      { report: 'given-up', label: 'timed out', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create(context) {
    const { limit } = context.parameters
    if (context.substitute !== undefined && limit !== 'per-peer')
      throw new RangeError(`Lab code can't run with limit=${limit}. Use limit=per-peer.`)
    return floodWorld(context)
  },
})
