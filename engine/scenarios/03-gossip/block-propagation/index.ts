import { defineScenario } from '../../../framework/define-scenario.ts'
import { faultActions } from '../../../framework/fault-actions.ts'
import { nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { blockPropagationWorld } from './world.ts'

/**
 * Most miners are close together, and a few are far away. While a block propagates, the other region keeps mining at
 * the same height, and the branch with more hash power usually wins the resulting fork.
 *
 * The measured fork rate is compared with the model in Decker and Wattenhofer, "Information propagation in the Bitcoin
 * network", 2013, section 4: 1 - (1 - P)^∫(1 - f(t))dt. P is the probability of a block per second, and f(t) is the
 * fraction of the network that has the new block. We use the fraction of hash power, as measured in the run so far.
 *
 * Blocks arrive much faster than in Bitcoin, so a few minutes show what would take days. The result depends on the
 * ratio of propagation delay to block interval.
 */
export const blockPropagation = defineScenario({
  id: 'block-propagation',
  title: 'Block propagation',
  summary: 'Large blocks propagate slowly and reach distant miners last. Whose blocks go stale?',
  parameters,
  actions: {
    mine: {
      label: 'mine a block here',
      parameters: {
        node: nodeParameter('miner'),
        kilobytes: { type: 'integer', min: 0, max: 32_000, default: 250, label: 'block size', unit: 'kB' },
      },
    },
    ...faultActions,
  },
  states: [
    { id: 'waiting', label: 'no block yet', tone: 'idle' },
    { id: 'odd', label: 'first-mined block, odd height', tone: 'good' },
    { id: 'even', label: 'first-mined block, even height', tone: 'second' },
    { id: 'rival', label: 'competing block', tone: 'bad' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'forkRate', unit: 'share', of: 'heights', label: 'fork rate' },
    { name: 'expected', unit: 'share', of: 'heights', label: 'expected', expects: 'forkRate' },
    { name: 'remoteLost', unit: 'share', of: 'blocks', label: 'stale rate, distant miners' },
    { name: 'nearLost', unit: 'share', of: 'blocks', label: 'stale rate, nearby miners' },
    { name: 'remoteReward', unit: 'share', of: 'blocks', label: "distant miners' share of the chain" },
    { name: 'blocks', unit: 'blocks', label: 'blocks mined' },
    { name: 'lost', unit: 'blocks', label: 'stale blocks' },
    { name: 'depth', unit: 'blocks', label: 'deepest reorg' },
    { name: 'time50', unit: 'ms', label: 'mean time to 50%' },
    { name: 'time95', unit: 'ms', label: 'mean time to 95%' },
    { name: 'megabytes', unit: 'MB', label: 'total data sent' },
  ],
  presentation: {
    costs: ['remoteLost', 'nearLost', 'time95'],
    controls: ['blockSize', 'relay'],
    messages: [
      { type: 'inv', label: 'inv: announce a block', tone: 'second' },
      { type: 'getdata', label: 'getdata: request a block', tone: 'special' },
      { type: 'block', label: 'block', tone: 'good' },
      { type: 'cmpctblock', label: 'compact block', tone: 'good' },
      { type: 'getblocktxn', label: 'getblocktxn: request transactions', tone: 'special' },
      { type: 'blocktxn', label: 'blocktxn: transactions', tone: 'good' },
      { type: 'sendcmpct', label: 'sendcmpct: enable compact blocks', tone: 'idle' },
    ],
    marks: [
      { report: 'stale', label: 'stale', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: blockPropagationWorld,
})
