import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { recordPicture } from '../../../recording/record-picture.ts'
import { pictures } from '../../../slides/03-gossip/lab/pictures.ts'
import { compileLab } from '../../support/compile-lab.ts'
import { loadLab } from '../../../ui/player/lab-files.ts'
import { compareRuns } from '../../../ui/pictures/compare-runs.ts'
import { PictureRun, requestFor, sceneWith } from '../../../ui/pictures/lab-picture.ts'

const picture = pictures['03-gossip']
const solution = readFileSync(new URL('../../../solutions/03-gossip/gossip.ts', import.meta.url), 'utf8')

async function lastNumber(task: string, source: string): Promise<string> {
  const scene = sceneWith(picture, picture.tasks[task])
  const request = requestFor({ id: '03-gossip', scenario: 'gossip' }, scene)
  const data = recordPicture(request, await loadLab(await compileLab({ 'gossip.ts': source }, 'Gossip')))
  expect(data.stoppedBy).toBeUndefined()
  return compareRuns([new PictureRun(scene, request.spec, data)]).at(-1).cells[0].text
}

test.each([
  ['deliver', '3', "report('delivered'", "report('received'"],
  ['once', '0', 'peer !== from', 'true'],
  ['ttl', '3', 'rumor.ttl - 1', 'rumor.ttl'],
  ['bad-input', '0', '!isValid(message)', 'false'],
])(
  'the picture of %s shows %s for the solution, and something else without that task',
  async (task, number, code, bug) => {
    expect(await lastNumber(task, solution)).toBe(number)
    expect(await lastNumber(task, solution.replace(code, bug))).not.toBe(number)
  },
)
