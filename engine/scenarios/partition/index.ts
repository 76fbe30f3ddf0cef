import { defineScenario } from '../define-scenario.ts'
import { faultActions } from '../shared/fault-actions.ts'
import { nodeParameter } from '../shared/node-actions.ts'
import { coin, parameters } from './parameters.ts'
import { partitionWorld } from './world.ts'

/**
 * Payments are kept in a chain, which has one order and throws away what does not fit into it; or in a store that merges
 * what it hears: a set, which keeps every write, or a register for each coin, where the later write stays.
 *
 * In a chain all nodes mine, with equal shares of the hash power, so each side of a cut goes on as fast as it is large. What a heal
 * will undo grows with the cut; the formula is the mean length of the shorter of two chains of random blocks, see
 * {@link expectedForkDepth}.
 */
export const partition = defineScenario({
  id: 'partition',
  title: 'Partition',
  summary:
    'The cable is cut, and both sides go on. One coin is spent on each side: whose payment vanishes after the repair?',
  parameters,
  substituteParameters: { records: 'register' },
  actions: {
    pay: {
      label: 'pay with a coin from here',
      parameters: { node: nodeParameter('paying node'), to: nodeParameter('payee'), coin },
    },
    ...faultActions,
    cut: { label: 'cut the links between the sides', parameters: {} },
  },
  states: [
    { id: 'common', label: 'has what was there before the cut', tone: 'a' },
    { id: 'near', label: 'has what the near side wrote', tone: 'c' },
    { id: 'far', label: 'has what the far side wrote', tone: 'd' },
    { id: 'merged', label: 'has what both sides wrote', tone: 'a' },
    { id: 'robbed', label: 'was paid, and lost the payment', tone: 'b' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'wasted', unit: 'share', label: 'blocks that are not in the longest chain', of: 'blocks' },
    {
      name: 'expected',
      unit: 'share',
      label: 'expected without latency',
      of: 'blocks',
      expects: 'wasted',
      assumes: { latency: 0 },
    },
    { name: 'atRisk', unit: 'blocks', label: 'blocks that will be undone' },
    { name: 'together', unit: 'share', label: 'nodes that agree' },
    { name: 'conflicts', unit: 'coins', label: 'coins spent twice' },
    { name: 'vanished', unit: 'payments', label: 'vanished payments' },
    { name: 'confirmed', unit: 'payments', label: 'payments that all nodes have' },
    { name: 'height', unit: 'blocks', label: 'length of the longest chain' },
    { name: 'depth', unit: 'blocks', label: 'deepest reorganization' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['atRisk', 'conflicts', 'vanished'],
    controls: ['healAfter', 'farShare'],
    messages: [
      { type: 'payment', label: 'payment', tone: 'd' },
      { type: 'tip', label: 'tip: my chain ends here', tone: 'c' },
      { type: 'get-block', label: 'get-block: send it', tone: 'idle' },
      { type: 'block', label: 'block', tone: 'a' },
      { type: 'compare', label: 'compare: my checksums', tone: 'idle' },
      { type: 'range', label: 'range: all my entries in it', tone: 'c' },
      { type: 'entries', label: 'entries: those you lack', tone: 'a' },
    ],
    marks: [
      { report: 'vanished', label: 'undoes a payment', tone: 'b' },
      { report: 'refused', label: 'spends a coin again', tone: 'b' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create(context) {
    const { records } = context.parameters
    if (context.substitute !== undefined && records === 'chain')
      throw new RangeError(`records is ${records}; a lab's replica runs with records=register or records=set`)
    return partitionWorld(context)
  },
})
