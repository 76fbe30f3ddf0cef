import { defineScenario } from '../define-scenario.ts'
import { crashAndRestart, nodeParameter } from '../shared/node-actions.ts'
import { nodeActions } from '../shared/node-actions.ts'
import { parameters } from './parameters.ts'
import { alice, names, stranger } from './places.ts'
import { natTraversalWorld } from './world.ts'

const node = nodeParameter('node', { max: names.length - 1, default: alice })

export const natTraversal = defineScenario({
  id: 'nat-traversal',
  title: 'NAT traversal',
  summary: 'Two peers behind NATs, and neither can be reached: your own outgoing packet opens the door for the other.',
  parameters,
  // The server is for the engine's own discovery; a lab's node is told by the relay where it is seen.
  substituteParameters: { stun: false },
  actions: {
    knock: { label: 'a stranger knocks here', parameters: { node } },
    connect: { label: 'call the other peer', parameters: { node } },
    say: { label: 'say something to the other peer', parameters: { node } },
    ...crashAndRestart(node),
    inject: {
      label: 'a peer says this through the relay, or the stranger directly',
      parameters: {
        from: { ...node, default: stranger, label: 'who says it' },
        to: { ...node, label: 'receiver' },
        message: nodeActions.inject.parameters.message,
      },
    },
  },
  states: [
    { id: 'alone', label: 'reaches nobody', tone: 'idle' },
    { id: 'circuit', label: 'talks through the relay, and punches', tone: 'c' },
    { id: 'direct', label: 'has a direct connection', tone: 'a' },
    { id: 'relayed', label: 'has only the relay', tone: 'b' },
    { id: 'server', label: 'serves', tone: 'd' },
    { id: 'stranger', label: 'a stranger', tone: 'idle' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'direct', unit: 'share', label: 'peers with a direct connection', of: 'the two peers' },
    { name: 'predicted', unit: 'share', label: 'expected for this pair by RFC 5128', expects: 'direct' },
    { name: 'time', unit: 'ms', label: 'time from the circuit to the direct connection' },
    { name: 'attempts', unit: 'attempts', label: 'attempts' },
    { name: 'refused', unit: 'packets', label: 'packets blocked by a NAT' },
    { name: 'mappings', unit: 'mappings', label: 'entries in the NAT tables' },
    { name: 'carried', unit: 'packets', label: 'packets through the relay' },
    { name: 'knocks', unit: 'packets', label: 'knocks that got in' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: [1, 2],
  presentation: {
    headline: 'direct',
    costs: ['refused', 'mappings', 'carried'],
    controls: ['alice', 'bob'],
    click: 'knock',
    doubleClick: 'crash',
    messages: [
      { type: 'probe', label: 'probe', tone: 'a' },
      { type: 'probe-reply', label: 'answer to a probe', tone: 'a' },
      { type: 'relay-reserve', label: 'a slot at the relay, please', tone: 'c' },
      { type: 'relay-connect', label: 'a circuit, please', tone: 'c' },
      { type: 'relay-status', label: 'the relay answers', tone: 'c' },
      { type: 'relay-stop', label: 'somebody calls you', tone: 'c' },
      { type: 'relay-stop-status', label: 'answer to a call', tone: 'c' },
      { type: 'circuit-data', label: 'through the circuit', tone: 'c' },
      { type: 'binding-request', label: 'STUN: where do I come from?', tone: 'd' },
      { type: 'binding-response', label: 'STUN: from there', tone: 'd' },
      { type: 'knock', label: 'knock', tone: 'b' },
      { type: 'talk', label: 'talk', tone: 'a' },
    ],
    marks: [
      { report: 'knocked', label: 'let in', tone: 'b' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create: natTraversalWorld,
})
