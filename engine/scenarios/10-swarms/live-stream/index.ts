import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions } from '../../../framework/node-actions.ts'
import { parameters } from './parameters.ts'
import { liveStreamWorld } from './world.ts'

export const liveStream = defineScenario({
  id: 'live-stream',
  title: 'Live stream',
  summary:
    'Viewers relay a live video stream to each other. When some of them fail, how much of the video do the others lose?',
  parameters,
  actions: {
    fail: {
      label: 'fail several viewers at once',
      parameters: { share: { type: 'number', min: 0, max: 1, default: 0.05, label: 'fraction of viewers' } },
    },
    ...nodeActions,
  },
  states: [
    { id: 'waiting', label: 'buffering', tone: 'idle' },
    { id: 'source', label: 'source', tone: 'second' },
    { id: 'whole', label: 'complete frame', tone: 'good' },
    { id: 'torn', label: 'partial frame', tone: 'special' },
    { id: 'dark', label: 'no video', tone: 'bad' },
    { id: 'down', label: 'failed', tone: 'dead' },
  ],
  measures: [
    { name: 'loss', unit: 'share', of: 'the frame', label: 'current frame loss' },
    { name: 'torn', unit: 'share', of: 'viewers', label: 'viewers with loss' },
    { name: 'delay', unit: 'ms', label: 'chunk delay' },
    { name: 'perChunk', unit: 'messages', label: 'messages per chunk' },
    { name: 'resting', unit: 'share', of: 'viewers', label: 'viewers who upload nothing' },
    { name: 'busiest', unit: 'streams', label: 'busiest viewer’s upload' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['delay', 'perChunk', 'resting'],
    controls: ['way', 'failures', 'buffer'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [
      { type: 'chunk', label: 'chunk: video data', tone: 'good' },
      { type: 'buffer-map', label: 'buffer map: available chunks', tone: 'idle' },
      { type: 'request', label: 'request: missing chunks', tone: 'special' },
    ],
    marks: [
      { report: 'useless', label: 'late or duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: liveStreamWorld,
})
