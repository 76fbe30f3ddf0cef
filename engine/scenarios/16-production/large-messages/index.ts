import { defineScenario } from '../../../framework/define-scenario.ts'
import { parameters } from './parameters.ts'
import { largeMessagesWorld } from './world.ts'

/**
 * Node 0 publishes bursts of messages on one GossipSub topic, and the run ends once the last copy has arrived. A delay
 * runs from the start of a message's creation to the end of its validation, and covers only the nodes that it reached.
 *
 * Except for the size, the defaults are the setup of https://github.com/ppopth/pubsub-shadow.
 */
export const largeMessages = defineScenario({
  id: 'large-messages',
  title: 'Large messages',
  summary: 'Copies of a message compete for bandwidth. How long does it take to spread, and at what cost?',
  parameters,
  states: [
    { id: 'waiting', label: 'waiting', tone: 'idle' },
    { id: 'done', label: 'has every message', tone: 'good' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'coverage', unit: 'share', of: 'deliveries', label: 'delivered' },
    { name: 'delayMean', unit: 'ms', label: 'mean delay' },
    { name: 'delay50', unit: 'ms', label: 'median delay' },
    { name: 'delay95', unit: 'ms', label: 'p95 delay' },
    { name: 'delay99', unit: 'ms', label: 'p99 delay' },
    { name: 'delayMax', unit: 'ms', label: 'longest delay' },
    { name: 'duplicates', unit: 'copies', label: 'duplicates per node and message' },
    { name: 'traffic', unit: 'MB', label: 'MB sent per node and message' },
  ],
  presentation: {
    costs: ['delay95', 'duplicates', 'traffic'],
    messages: [
      { type: 'publish', label: 'message', tone: 'good' },
      { type: 'idontwant', label: 'IDONTWANT', tone: 'second' },
      { type: 'ihave', label: 'IHAVE', tone: 'idle' },
      { type: 'iwant', label: 'IWANT', tone: 'special' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: largeMessagesWorld,
})
