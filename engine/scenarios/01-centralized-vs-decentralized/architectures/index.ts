import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions } from '../../../framework/node-actions.ts'
import { count, parameters } from './parameters.ts'
import { architecturesWorld } from './world.ts'

/**
 * Compares four search architectures with the same items on the same nodes. Three of them use `IndexSearch`, and the
 * fourth is Kademlia with provider records and the constants from BEP 5. The contrast between random failures and
 * targeted attacks on hubs follows Albert, Jeong, Barabási, "Error and attack tolerance of complex networks", Nature
 * 406, 2000.
 */
export const architectures = defineScenario({
  id: 'architectures',
  title: 'Architectures',
  summary: 'Compare a central index, supernodes, flooding, and a DHT when three random or targeted nodes fail.',
  parameters,
  actions: {
    'kill-random': { label: 'kill random nodes', parameters: { count } },
    'kill-chosen': { label: 'kill the busiest', parameters: { count } },
    revive: { label: 'restart all crashed nodes', parameters: {} },
    ...nodeActions,
  },
  whatIf: (_action, time, { killAt }) => (time < killAt ? { set: { kills: 'none' } } : undefined),
  states: [
    { id: 'quiet', label: 'no search yet', tone: 'idle' },
    { id: 'searching', label: 'searching', tone: 'second' },
    { id: 'found', label: 'search succeeded', tone: 'good' },
    { id: 'failed', label: 'search failed', tone: 'bad' },
    { id: 'index', label: 'index node', tone: 'special' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'found', unit: 'share', of: 'searches', label: 'success, last 40 searches' },
    { name: 'foundAll', unit: 'share', of: 'searches', label: 'success rate, all searches' },
    { name: 'predicted', unit: 'share', of: 'searches', label: 'expected success rate', expects: 'found' },
    { name: 'busiest', unit: 'share', of: 'messages', label: 'busiest node’s share' },
    { name: 'load', unit: 'times', label: 'peak load relative to the mean' },
    { name: 'perSearch', unit: 'messages', label: 'messages per search' },
    { name: 'time', unit: 'ms', label: 'search latency' },
    { name: 'searches', unit: 'searches', label: 'searches' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['busiest', 'perSearch'],
    controls: ['architecture', 'kills'],
    click: 'restart',
    messages: [
      { type: 'query', label: 'query: search for an item', tone: 'special' },
      { type: 'hit', label: 'hit: peers with the item', tone: 'good' },
      { type: 'announce', label: 'announce: shared items', tone: 'second' },
      { type: 'get-providers', label: 'get-providers: look up an item', tone: 'special' },
      { type: 'nodes', label: 'nodes: closer peers', tone: 'good' },
      { type: 'find-node', label: 'find-node: look up close peers', tone: 'idle' },
      { type: 'add-provider', label: 'add-provider: announce an item', tone: 'second' },
      { type: 'stored', label: 'stored', tone: 'idle' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: architecturesWorld,
})
