import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { isNode, key, parameters } from './parameters.ts'
import { kademliaWorld } from './world.ts'

export const kademlia = defineScenario({
  id: 'kademlia',
  title: 'Kademlia',
  summary:
    'Find the nodes closest to a key by querying ever closer contacts. A network 16 times larger takes about one more hop.',
  parameters,
  substituteParameters: {},
  actions: {
    lookup: { label: 'look up a key from this node', parameters: { node: nodeParameter('requester'), key, isNode } },
    crash: nodeActions.crash,
    restart: nodeActions.restart,
    find: {
      label: 'send a find-node request on behalf of a node',
      parameters: { from: nodeParameter('spoofed sender'), to: nodeParameter('receiver'), key, isNode },
    },
    ping: {
      label: 'send a ping on behalf of a node',
      parameters: { from: nodeParameter('spoofed sender'), to: nodeParameter('receiver') },
    },
    inject: nodeActions.inject,
  },
  whatIf: (action, time, { start }) =>
    action === 'lookup' ? { time: Math.max(time, start), set: { lookups: 0 }, isExclusive: true } : undefined,
  states: [
    { id: 'aside', label: 'not queried', tone: 'idle' },
    { id: 'goal', label: 'among the k closest to the key', tone: 'bad' },
    { id: 'asker', label: 'requester', tone: 'special' },
    { id: 'asked', label: 'queried', tone: 'second' },
    { id: 'found', label: 'among the k closest, and queried', tone: 'good' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'hops', unit: 'hops', label: 'hops to the closest node' },
    { name: 'correct', unit: 'share', of: 'lookups', label: 'lookups that found the k closest' },
    { name: 'done', unit: 'lookups', label: 'completed lookups' },
    { name: 'asked', unit: 'nodes', label: 'nodes queried per lookup' },
    { name: 'messages', unit: 'messages', label: 'messages' },
    { name: 'time', unit: 'ms', label: 'lookup latency' },
    { name: 'stretch', unit: 'times', label: 'latency relative to one RTT to the closest node' },
    { name: 'abroad', unit: 'share', of: 'queries', label: 'queries to another region' },
    { name: 'bits', unit: 'bits', label: 'prefix bits matched' },
  ],
  presentation: {
    headline: 'hops',
    costs: ['asked', 'time', 'abroad'],
    controls: ['size', 'k'],
    click: 'lookup',
    doubleClick: 'crash',
    messages: [
      { type: 'find-node', label: 'find-node request', tone: 'special' },
      { type: 'nodes', label: 'nodes: closer contacts', tone: 'good' },
      { type: 'ping', label: 'ping', tone: 'second' },
      { type: 'pong', label: 'pong', tone: 'second' },
    ],
    marks: [
      { report: 'wrong-id', label: 'responded with the wrong ID', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create(context) {
    const { tables } = context.parameters
    if (context.substitute !== undefined && tables === 'join')
      throw new RangeError(`tables is ${tables}, but lab code requires tables=full or tables=sparse`)
    return kademliaWorld(context)
  },
})
