import { defineScenario } from '../../../framework/define-scenario.ts'
import { faultActions } from '../../../framework/fault-actions.ts'
import { nodeParameter } from '../../../framework/node-actions.ts'
import { coin, parameters } from './parameters.ts'
import { partitionWorld } from './world.ts'

/**
 * Compares how three kinds of ledger handle a network partition. A blockchain imposes one order and discards
 * conflicting payments. A replicated set keeps every write, and a last-writer-wins register per coin keeps only the
 * newest write.
 *
 * With a blockchain, all nodes mine with equal hash power, so each side's fork grows in proportion to the side's size.
 * The longer the partition lasts, the deeper the reorg when it heals. See {@link expectedForkDepth} for the formula.
 */
export const partition = defineScenario({
  id: 'partition',
  title: 'Network partition',
  summary:
    'The network splits, and the same coin is spent on both sides. Which payment is reversed when the partition heals?',
  parameters,
  substituteParameters: { records: 'register' },
  actions: {
    pay: {
      label: 'spend a coin from this node',
      parameters: { node: nodeParameter('paying node'), to: nodeParameter('payee'), coin },
    },
    ...faultActions,
    cut: { label: 'partition the network', parameters: {} },
  },
  states: [
    { id: 'common', label: 'has only pre-partition data', tone: 'good' },
    { id: 'near', label: "has the near side's writes", tone: 'second' },
    { id: 'far', label: "has the far side's writes", tone: 'special' },
    { id: 'merged', label: "has both sides' writes", tone: 'good' },
    { id: 'robbed', label: 'had a payment reversed', tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'wasted', unit: 'share', label: 'stale blocks', of: 'blocks' },
    {
      name: 'expected',
      unit: 'share',
      label: 'expected without latency',
      of: 'blocks',
      expects: 'wasted',
      assumes: { latency: 0 },
    },
    { name: 'atRisk', unit: 'blocks', label: 'blocks at risk of a reorg' },
    { name: 'together', unit: 'share', label: 'nodes that agree' },
    { name: 'conflicts', unit: 'coins', label: 'double-spent coins' },
    { name: 'vanished', unit: 'payments', label: 'reversed payments' },
    { name: 'confirmed', unit: 'payments', label: 'payments on all nodes' },
    { name: 'height', unit: 'blocks', label: 'height of the longest chain' },
    { name: 'depth', unit: 'blocks', label: 'deepest reorg' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['atRisk', 'conflicts', 'vanished'],
    controls: ['healAfter', 'farShare'],
    messages: [
      { type: 'payment', label: 'payment', tone: 'special' },
      { type: 'tip', label: 'tip: announce the chain tip', tone: 'second' },
      { type: 'get-block', label: 'get-block: request a block', tone: 'idle' },
      { type: 'block', label: 'block', tone: 'good' },
      { type: 'compare', label: 'compare: range digests', tone: 'idle' },
      { type: 'range', label: 'range: all entries in a range', tone: 'second' },
      { type: 'entries', label: 'entries: missing entries', tone: 'good' },
    ],
    marks: [
      { report: 'vanished', label: 'reverses a payment', tone: 'bad' },
      { report: 'refused', label: 'rejects a double spend', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create(context) {
    const { records } = context.parameters
    if (context.substitute !== undefined && records === 'chain')
      throw new RangeError(`lab code can't run with records=${records}; use records=register or records=set`)
    return partitionWorld(context)
  },
})
