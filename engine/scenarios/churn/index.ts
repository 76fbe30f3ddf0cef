import { defineScenario } from '../define-scenario.ts'
import { faultActions } from '../shared/fault-actions.ts'
import { nodeParameter } from '../shared/node-actions.ts'
import { parameters } from './parameters.ts'
import { churnWorld } from './world.ts'

/**
 * Nodes come and go as if they always had: at the start some are in the middle of a session, some are away. A node that
 * leaves takes its copies along. Sessions in the field have a longer tail than exponential ones (Stutzbach and Rejaie,
 * "Understanding churn in peer-to-peer networks", IMC 2006): with the same mean most are shorter, and a node that is
 * met at a moment stays longer. The formula is that of exponential sessions, see {@link objectSurvival}.
 */
export const churn = defineScenario({
  id: 'churn',
  title: 'Churn',
  summary:
    'Every node leaves at some point, and takes its copies along: how often must the others repair to lose nothing?',
  parameters,
  actions: {
    put: { label: 'put an object here', parameters: { node: nodeParameter('node') } },
    exodus: {
      label: 'many leave at once',
      parameters: { share: { type: 'number', min: 0, max: 1, default: 0.5, label: 'share of the nodes that are up' } },
    },
    ...faultActions,
  },
  states: [
    { id: 'empty', label: 'has no copy', tone: 'idle' },
    { id: 'first', label: 'has copies from the start', tone: 'a' },
    { id: 'repaired', label: 'has only repaired copies', tone: 'c' },
    { id: 'down', label: 'is offline', tone: 'dead' },
  ],
  measures: [
    { name: 'lost', unit: 'share', label: 'lost objects', of: 'objects' },
    {
      name: 'expected',
      unit: 'share',
      label: 'expected with exponential sessions and instant repair',
      of: 'objects',
      expects: 'lost',
      assumes: { tail: 'exponential', latency: 0, timeout: 1 },
    },
    { name: 'survived', unit: 'share', label: 'remaining objects', of: 'objects' },
    { name: 'copies', unit: 'copies', label: 'copies per remaining object' },
    { name: 'repairs', unit: 'copies', label: 'copies made by repair' },
    { name: 'messages', unit: 'messages', label: 'messages' },
    { name: 'departures', unit: 'nodes', label: 'finished sessions' },
    { name: 'up', unit: 'share', label: 'nodes online' },
    { name: 'medianSession', unit: 'ms', label: 'median of new sessions' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['repairs', 'messages', 'copies'],
    controls: ['repairInterval', 'tail'],
    click: 'restart',
    messages: [
      { type: 'check', label: 'check: do you still have these?', tone: 'd' },
      { type: 'held', label: 'held: I have these', tone: 'idle' },
      { type: 'store', label: 'store: keep a copy', tone: 'c' },
    ],
  },
  create: churnWorld,
})
