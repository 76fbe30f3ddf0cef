import type { ScoreOverview } from '@peerlab/engine/scenarios'
import {
  atLeast,
  exactly,
  type LabPicture,
  type PictureColumn,
  type PictureRun,
  type Scene,
} from '@peerlab/ui/pictures'
import { conditions, network, trialsByTask, type Trial } from '../../../labs/08b-scoring/contract/trials.ts'

const wronged: PictureColumn = { value: 'belowZero', label: 'honest scores below 0' }
const kept: PictureColumn = { value: 'outlierMeshes', label: 'attacker’s mesh links', max: network.size - 1 }
const degree: PictureColumn = { value: 'meshDegree', label: 'mesh size', max: network.size - 1 }

function caption(run: PictureRun): string {
  const { lowest, attacker } = run.overview() as ScoreOverview
  if (lowest !== null && lowest.terms.total < 0)
    return `At ${Math.round(lowest.time / 1000)} s, node ${lowest.node} scores [honest node ${lowest.peer} below 0](bad).`
  if (attacker === null) return 'Even the lowest honest score [never falls below 0](good).'
  const meshes = run.metric('outlierMeshes')
  return `The attacker, node ${attacker.peer}, ends up in [${meshes} of ${network.size - 1} meshes](outlierMeshes).`
}

const sceneOf = (trial: Trial): Partial<Scene> => ({
  parameters: { trial },
  settings: `With ${conditions[trial]}`,
  columns: [wronged, trial === 'withhold' || trial === 'spam' ? kept : degree],
})

export const scoringPicture: LabPicture = {
  seed: 11,
  parameters: network,
  builtIn: true,
  calls: [['topicScores']],
  chosenParameter: 'topics',
  goals: { belowZero: exactly(0), outlierMeshes: exactly(0), meshDegree: atLeast(1) },
  caption,
  columns: [wronged, degree],
  tasks: Object.fromEntries(Object.entries(trialsByTask).map(([task, [trial]]) => [task, sceneOf(trial!)])),
  results: {
    ...sceneOf('withhold'),
    title: (run) => `Your score leaves a withholder in ${run.metric('outlierMeshes')} of ${network.size - 1} meshes`,
  },
}
