import { plural } from '@peerlab/engine/judging'
import { atLeast, atMost, type LabPictures, type PictureRun } from '@peerlab/ui/pictures'

const stages = ['join', 'relay', 'sync', 'heal', 'eclipse', 'flood', 'mainnet']

function describeNode(run: PictureRun): string {
  const lag = run.metric('lag')
  const chain = lag === 0 ? '[has every block](good)' : `[lacks ${plural(lag, 'block')}](lag)`
  return `The node ends with [${plural(run.metric('peers'), 'honest peer')}](peers), and ${chain} of the best chain.`
}

/** The picture shows the first run of the public checks. */
const chainLength = 983

function describeSync(run: PictureRun): string {
  return run.metric('height') === chainLength
    ? `The node [imports ${chainLength} blocks](good) in {time}.`
    : `The node [imports {height} of ${chainLength} blocks](bad) in 90 seconds.`
}

export const pictures: LabPictures = {
  '17-full-node-challenge': {
    seed: 11,
    parameters: { blocks: chainLength, peerCount: 10, duration: 90_000 },
    maxEvents: 20_000,
    view: 'timeline',
    minHeight: 300,
    goals: { time: atLeast(0) },
    caption: describeSync,
    columns: [
      { value: 'time', label: 'time to catch up', missing: 'never' },
      { value: 'downloaded', label: 'blocks downloaded', tone: 'second' },
    ],
    results: {
      title: (run) => (run.metric('height') === chainLength ? 'Your node catches up' : 'Your node stays behind'),
    },
  },
  '17-full-node': {
    seed: 11,
    parameters: { stage: 'relay' },
    view: 'heads',
    goals: {
      peers: atLeast(1),
      // The newest block may still be on its way.
      lag: atMost(1),
    },
    caption: describeNode,
    columns: [
      { value: 'peers', label: 'honest peers' },
      { value: 'lag', label: 'blocks behind' },
    ],
    tasks: Object.fromEntries(stages.map((stage) => [stage, { parameters: { stage } }])),
    results: {
      title: (run) => (run.metric('lag') > 1 ? 'Your node falls behind the chain' : 'Your node follows the chain'),
    },
  },
}
