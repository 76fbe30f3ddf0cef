import { defineScenario } from '../define-scenario.ts'
import { nodeActions, nodeParameter } from '../shared/node-actions.ts'
import { parameters } from './parameters.ts'
import { copiesWorld } from './world.ts'

/**
 * Each node has room for one copy, and a search asks one random node after the other. Cohen and Shenker, "Replication
 * strategies in unstructured peer-to-peer networks", SIGCOMM 2002: copies for all alike cost as many probes as copies in
 * proportion to the demand, the square root of the demand costs the fewest, and copies on the paths of searches come near.
 */
export const copies = defineScenario({
  id: 'copies',
  title: 'Copies',
  summary:
    'Everybody wants a few things, and hardly anybody wants the rest. How many copies of each make searches cheap?',
  parameters,
  actions: {
    search: { label: 'search from here', parameters: { node: nodeParameter('node') } },
    'search-rare': { label: 'search for the rarest thing', parameters: { node: nodeParameter('node') } },
    ...nodeActions,
  },
  states: [
    { id: 'empty', label: 'has no copy', tone: 'idle' },
    { id: 'popular', label: 'has what half of the searches want', tone: 'a' },
    { id: 'rare', label: 'has something else', tone: 'c' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'expected', unit: 'probes', label: 'probes per search', expects: 'probes', assumes: { rule: 'equal' } },
    { name: 'probes', unit: 'probes', label: 'measured so far' },
    { name: 'best', unit: 'probes', label: 'best possible' },
    { name: 'copied', unit: 'copies', label: 'copies made' },
    { name: 'messages', unit: 'messages', label: 'messages' },
    { name: 'searches', unit: 'searches', label: 'searches' },
  ],
  watched: ['overview'],
  presentation: {
    controls: ['rule', 'popularity'],
    messages: [
      { type: 'walk', label: 'walk: who has it?', tone: 'd' },
      { type: 'hit', label: 'hit: found, on its way back', tone: 'a' },
      { type: 'check', label: 'check: shall I go on?', tone: 'idle' },
      { type: 'go-on', label: 'go-on: yes', tone: 'idle' },
    ],
  },
  create: copiesWorld,
})
