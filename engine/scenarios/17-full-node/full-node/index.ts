import { defineScenario } from '../../../framework/define-scenario.ts'
import { faultActions } from '../../../framework/fault-actions.ts'
import { nodeParameter } from '../../../framework/node-actions.ts'
import { forgeParameters } from './audits/forgery.ts'
import { forkParameters } from './audits/fork.ts'
import { parameters } from './parameters.ts'
import { rolesOf } from './stages.ts'
import { createWorld } from './world.ts'

export const fullNode = defineScenario({
  id: 'full-node',
  title: 'A full node',
  summary: 'Discovery, gossip, and an address table each work alone. What else does it take to follow a blockchain?',
  parameters,
  substituteParameters: {},
  nodeCount: ({ stage, relays }) => rolesOf(stage, relays).length,
  actions: {
    post: { label: 'post here', parameters: { node: nodeParameter('node') } },
    release: { label: 'release the attackers', parameters: {} },
    forge: { label: 'send a forgery (in forgery-audit)', parameters: forgeParameters },
    fork: { label: 'reveal a fork (in fork-audit)', parameters: forkParameters },
    ...faultActions,
  },
  states: [
    { id: 'synced', label: 'on the best chain', tone: 'good' },
    { id: 'behind', label: 'behind', tone: 'idle' },
    { id: 'forked', label: 'on a fork', tone: 'special' },
    { id: 'service', label: 'bootnode or probe', tone: 'second' },
    { id: 'attacker', label: 'attacker', tone: 'bad' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'lag', unit: 'blocks', label: 'blocks that node 0 lacks' },
    { name: 'synced', unit: 'share', of: 'running full nodes', label: 'nodes on the best chain' },
    { name: 'peers', unit: 'nodes', label: 'honest peers of node 0' },
    { name: 'upload', unit: 'bytes', label: 'upload of node 0' },
    { name: 'height', unit: 'blocks', label: 'best chain' },
    { name: 'posts', unit: 'posts', label: 'confirmed posts' },
  ],
  watched: ['overview'],
  presentation: {
    messages: [
      { type: 'gossip/rumor', label: 'block or post', tone: 'good' },
      { type: 'sync/hello', label: 'handshake', tone: 'idle' },
      { type: 'sync/get-status', label: 'feeler', tone: 'second' },
      { type: 'sync/blocks', label: 'chain download', tone: 'special' },
    ],
    marks: [{ report: 'banned', label: 'sender banned', tone: 'bad' }],
  },
  create: createWorld,
})
