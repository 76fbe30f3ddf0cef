import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { recordsWorld } from './world.ts'

const node = nodeParameter('node')

/** To model IPNS, set `stores: 20`, `answers: 16`, and `rules: ipns`. Readers then cache a version for 5 minutes. */
export const records = defineScenario({
  id: 'records',
  title: 'Signed records',
  summary:
    'Half of the storage nodes serve a stale but validly signed version of a record. Can readers find the latest one?',
  parameters,
  substituteParameters: {},
  actions: {
    update: { label: 'sign a new version', parameters: {} },
    read: { label: 'read now', parameters: { node } },
    forge: { label: 'forge a newer version', parameters: { node } },
    replay: { label: 'replay the first version', parameters: { node } },
    ...nodeActions,
  },
  states: [
    { id: 'owner', label: 'record owner', tone: 'special' },
    { id: 'newest', label: 'has the latest version', tone: 'good' },
    { id: 'old', label: 'has a stale version', tone: 'second' },
    { id: 'liar', label: 'malicious storage node', tone: 'bad' },
    { id: 'none', label: 'has no version', tone: 'idle' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'newest', unit: 'share', label: 'reads that got the latest version', of: 'reads' },
    { name: 'expected', unit: 'share', label: 'expected', of: 'reads', expects: 'newest' },
    { name: 'first', unit: 'share', label: 'using only the first response', of: 'reads' },
    { name: 'old', unit: 'share', label: 'reads that got a stale version', of: 'reads' },
    { name: 'refused', unit: 'versions', label: 'rejected puts (forged, stale, or oversized)' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['first', 'messages'],
    controls: ['liars', 'answers'],
    click: 'forge',
    doubleClick: 'crash',
    messages: [
      { type: 'put', label: 'put: store this version', tone: 'special' },
      { type: 'stored', label: 'stored', tone: 'idle' },
      { type: 'refused', label: 'rejected', tone: 'bad' },
      { type: 'get', label: 'get: request the record', tone: 'idle' },
      { type: 'record', label: 'signed record', tone: 'good' },
    ],
    marks: [{ report: 'refused', label: 'forged, stale, or oversized', tone: 'bad' }],
  },
  create: recordsWorld,
})
