import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadedLab } from '../../../recording/loaded-lab.ts'
import { recordPicture } from '../../../recording/record-picture.ts'
import { pictures } from '../../../slides/03-gossip/lab/pictures.ts'
import { compile } from '../../../ui/labs/code/compile.ts'
import { loadCode } from '../../../ui/labs/code/load-code.ts'
import { compareRuns } from '../../../ui/pictures/compare-runs.ts'
import { PictureRun, requestFor, sceneWith } from '../../../ui/pictures/lab-picture.ts'

const picture = pictures['03-gossip']
const solution = readFileSync(new URL('../../../solutions/03-gossip/gossip.ts', import.meta.url), 'utf8')

function lastNumber(task: string, source: string): string {
  const scene = sceneWith(picture, picture.tasks[task])
  const request = requestFor({ id: '03-gossip', scenario: 'gossip' }, scene)
  const data = recordPicture(request, loadedLab(loadCode(compile({ 'gossip.ts': source })), 'Gossip', source))
  expect(data.stoppedBy).toBeUndefined()
  return compareRuns([new PictureRun(scene, request.spec, data)]).at(-1).cells[0].text
}

test.each([
  ['deliver', '3', "report('delivered'", "report('received'"],
  ['once', '0', 'peer !== from', 'true'],
  ['ttl', '3', 'rumor.ttl - 1', 'rumor.ttl'],
  ['bad-input', '0', '!isValid(message)', 'false'],
])('the picture of %s shows %s for the solution, and something else without that task', (task, number, code, bug) => {
  expect(lastNumber(task, solution)).toBe(number)
  expect(lastNumber(task, solution.replace(code, bug))).not.toBe(number)
})
