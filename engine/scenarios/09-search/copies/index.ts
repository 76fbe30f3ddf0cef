import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { copiesWorld } from './world.ts'

/**
 * Compares replication strategies. Each node can store one replica, and a search probes random nodes one at a time.
 * Uniform and proportional replication need the same number of probes, square-root replication is optimal, and path
 * replication comes close. See Cohen and Shenker, "Replication strategies in unstructured peer-to-peer networks",
 * SIGCOMM 2002.
 */
export const copies = defineScenario({
  id: 'copies',
  title: 'Replication',
  summary: 'A few items get most of the queries. How many replicas of each item minimize the cost of a search?',
  parameters,
  actions: {
    search: { label: 'search from here', parameters: { node: nodeParameter('node') } },
    'search-rare': { label: 'search for the rarest item', parameters: { node: nodeParameter('node') } },
    ...nodeActions,
  },
  states: [
    { id: 'empty', label: 'no replica', tone: 'idle' },
    { id: 'popular', label: 'popular item (top half of queries)', tone: 'good' },
    { id: 'rare', label: 'less popular item', tone: 'second' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'expected', unit: 'probes', label: 'probes per search', expects: 'probes', assumes: { rule: 'equal' } },
    { name: 'probes', unit: 'probes', label: 'measured so far' },
    { name: 'best', unit: 'probes', label: 'best possible' },
    { name: 'copied', unit: 'copies', label: 'replicas created' },
    { name: 'messages', unit: 'messages', label: 'messages' },
    { name: 'searches', unit: 'searches', label: 'searches' },
  ],
  watched: ['overview'],
  presentation: {
    controls: ['rule', 'popularity'],
    messages: [
      { type: 'walk', label: 'walk: probe a node', tone: 'special' },
      { type: 'hit', label: 'hit: item found', tone: 'good' },
      { type: 'check', label: 'check: continue?', tone: 'idle' },
      { type: 'go-on', label: 'go-on: continue', tone: 'idle' },
    ],
  },
  create: copiesWorld,
})
