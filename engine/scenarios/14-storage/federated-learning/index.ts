import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { federatedLearningWorld } from './world.ts'

export const federatedLearning = defineScenario({
  id: 'federated-learning',
  title: 'Federated learning',
  summary: 'A hundred devices train a shared model without uploading their data. Then one of them poisons it.',
  parameters,
  actions: {
    turn: {
      label: 'toggle malicious behavior',
      parameters: { node: nodeParameter('device', { default: 1 }) },
    },
    ...nodeActions,
  },
  states: [
    { id: 'aggregator', label: 'aggregator', tone: 'second' },
    { id: 'waiting', label: 'update sent', tone: 'good' },
    { id: 'training', label: 'training locally', tone: 'special' },
    { id: 'liar', label: 'malicious', tone: 'bad' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'accuracy', unit: 'share', of: 'new points', label: 'global model accuracy' },
    { name: 'alone', unit: 'share', of: 'new points', label: 'accuracy when training alone' },
    { name: 'rounds', unit: 'rounds', label: 'rounds' },
    { name: 'numbers', unit: 'numbers', label: 'weights sent per device' },
  ],
  presentation: {
    controls: ['rule', 'liars', 'skew'],
    messages: [
      { type: 'model', label: 'global model', tone: 'second' },
      { type: 'update', label: 'model update', tone: 'good' },
    ],
    marks: [
      { report: 'late', label: 'late update', tone: 'idle' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: federatedLearningWorld,
})
