import { defineScenario } from '../../../framework/define-scenario.ts'
import { parameters } from './parameters.ts'
import { scoreWorld } from './world.ts'

/** GossipSub v1.1 with its full peer score. `peerlab score` runs this scenario with the user's configuration. */
export const gossipsubScore = defineScenario({
  id: 'gossipsub-score',
  title: 'GossipSub peer score',
  summary: 'Nodes expect their mesh peers to deliver messages on every scored topic. What happens if a topic is idle?',
  parameters,
  states: [
    { id: 'meshed', label: 'has mesh peers', tone: 'good' },
    { id: 'alone', label: 'has no mesh peers', tone: 'idle' },
    { id: 'slow', label: 'is honest but slow', tone: 'special' },
    { id: 'attacker', label: 'withholds or spams', tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'meshDegree', unit: 'links', label: 'mesh degree' },
    { name: 'delivery', unit: 'share', of: 'messages', label: 'messages delivered' },
    { name: 'belowZero', unit: 'share', of: 'honest scores', label: 'peak below 0' },
    { name: 'belowGossip', unit: 'share', of: 'honest scores', label: 'peak below gossip threshold' },
    { name: 'belowPublish', unit: 'share', of: 'honest scores', label: 'peak below publish threshold' },
    { name: 'belowGraylist', unit: 'share', of: 'honest scores', label: 'peak below graylist threshold' },
    { name: 'outliersBelowZero', unit: 'share', of: 'their scores', label: 'slow or malicious peers below 0' },
    { name: 'outlierMeshes', unit: 'links', label: 'meshes per slow or malicious peer' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['delivery', 'belowZero'],
    messages: [
      { type: 'publish', label: 'message', tone: 'good' },
      { type: 'ihave', label: 'IHAVE', tone: 'second' },
      { type: 'iwant', label: 'IWANT', tone: 'special' },
      { type: 'graft', label: 'GRAFT', tone: 'special' },
      { type: 'prune', label: 'PRUNE', tone: 'bad' },
      { type: 'subscribe', label: 'SUBSCRIBE', tone: 'idle' },
      { type: 'ack', label: 'acknowledgment', tone: 'idle' },
    ],
  },
  create: scoreWorld,
})
