import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { searchWorld, warmUpMs } from './world.ts'

/**
 * Runs the same queries over different search architectures. `index` models Napster, `flooding` models Gnutella,
 * `supernodes` models Kazaa and Skype, and `servers-and-dht` models eMule. `expanding-ring` and `walkers` are the
 * alternatives to flooding from Lv et al., "Search and replication in unstructured peer-to-peer networks", ICS 2002.
 */
export const search = defineScenario({
  id: 'search',
  title: 'Search',
  summary:
    'Some peer has the file you want. How do you find it, how many messages does that take, and which nodes bear the load?',
  parameters,
  substituteParameters: { way: 'walkers' },
  actions: {
    search: { label: 'search from here', parameters: { node: nodeParameter('node') } },
    'search-rare': { label: 'search for the rarest item', parameters: { node: nodeParameter('node') } },
    ...nodeActions,
  },
  whatIf: (action, time, values) =>
    action === 'search'
      ? { time: Math.max(time, warmUpMs(values)), set: { searches: 0 }, isExclusive: true }
      : undefined,
  states: [
    { id: 'quiet', label: 'not queried', tone: 'idle' },
    { id: 'holder', label: 'has the item', tone: 'good' },
    { id: 'asked', label: 'queried', tone: 'second' },
    { id: 'asker', label: 'requester', tone: 'special' },
    { id: 'failed', label: 'search failed', tone: 'bad' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'latest', unit: 'messages', label: 'messages in this search' },
    { name: 'perSearch', unit: 'messages', label: 'mean messages per search' },
    { name: 'found', unit: 'share', of: 'searches', label: 'found' },
    { name: 'busiest', unit: 'share', of: 'messages', label: 'busiest node' },
    { name: 'asked', unit: 'nodes', label: 'nodes queried per search' },
    { name: 'duplicates', unit: 'messages', label: 'duplicates per search' },
    { name: 'time', unit: 'ms', label: 'time to first hit' },
    { name: 'searches', unit: 'searches', label: 'searches' },
    { name: 'upkeep', unit: 'messages', label: 'index maintenance messages' },
  ],
  presentation: {
    costs: ['found', 'busiest', 'perSearch'],
    controls: ['way', 'ttl'],
    messages: [
      { type: 'query', label: 'query: search request', tone: 'special' },
      { type: 'walk', label: 'walk: one walker step', tone: 'special' },
      { type: 'hit', label: 'hit: item found', tone: 'good' },
      { type: 'check', label: 'check: continue?', tone: 'idle' },
      { type: 'go-on', label: 'go-on: continue', tone: 'idle' },
      { type: 'announce', label: 'announce: list shared items', tone: 'second' },
      { type: 'get-providers', label: 'get-providers: look up a key', tone: 'special' },
      { type: 'nodes', label: 'nodes: closer peers', tone: 'idle' },
      { type: 'find-node', label: 'find-node: look up an ID', tone: 'idle' },
      { type: 'add-provider', label: 'add-provider: publish a record', tone: 'second' },
      { type: 'stored', label: 'stored', tone: 'idle' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: searchWorld,
})
