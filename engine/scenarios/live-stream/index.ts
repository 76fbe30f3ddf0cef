import { defineScenario } from '../define-scenario.ts'
import { nodeActions } from '../shared/node-actions.ts'
import { parameters } from './parameters.ts'
import { liveStreamWorld } from './world.ts'

export const liveStream = defineScenario({
  id: 'live-stream',
  title: 'Live stream',
  summary:
    'Viewers pass on a live picture to each other. Some of them fail: how much of the picture do the others lose?',
  parameters,
  actions: {
    fail: {
      label: 'some viewers fail at once',
      parameters: { share: { type: 'number', min: 0, max: 1, default: 0.05, label: 'share of the viewers' } },
    },
    ...nodeActions,
  },
  states: [
    { id: 'waiting', label: 'waits for the first picture', tone: 'idle' },
    { id: 'source', label: 'makes the stream', tone: 'c' },
    { id: 'whole', label: 'sees the whole picture', tone: 'a' },
    { id: 'torn', label: 'sees a part of the picture', tone: 'd' },
    { id: 'dark', label: 'sees nothing', tone: 'b' },
    { id: 'down', label: 'has failed', tone: 'dead' },
  ],
  measures: [
    { name: 'loss', unit: 'share', of: 'the picture', label: 'picture missing now' },
    { name: 'torn', unit: 'share', of: 'viewers', label: 'viewers who miss something' },
    { name: 'delay', unit: 'ms', label: 'delay of a chunk' },
    { name: 'perChunk', unit: 'messages', label: 'messages per chunk' },
    { name: 'resting', unit: 'share', of: 'viewers', label: 'viewers who upload nothing' },
    { name: 'busiest', unit: 'streams', label: 'upload of the busiest viewer' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['delay', 'perChunk', 'resting'],
    controls: ['way', 'failures', 'buffer'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [
      { type: 'chunk', label: 'chunk of the stream', tone: 'a' },
      { type: 'buffer-map', label: 'buffer map: I have these', tone: 'idle' },
      { type: 'request', label: 'request: please send', tone: 'd' },
    ],
    marks: [
      { report: 'useless', label: 'too late, or a duplicate', tone: 'b' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create: liveStreamWorld,
})
