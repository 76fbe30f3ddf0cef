import { expect, test } from 'vitest'
import { Grader } from '../../../../cli/grading/grader.ts'
import { findManifest, readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { checkSteps, checkTaskTexts } from '../../../../cli/labs/course/check-steps.ts'
import { readLabText } from '../../../../cli/labs/read-lab-text.ts'
import { answerVersions, checkAnswers } from '../../../../cli/labs/course/answer-versions.ts'
import { starterFiles } from '../../../../cli/labs/starter/marked-solution.ts'

const multiaddr = findManifest('06a-multiaddr')
const twoTasks = { ...multiaddr, tasks: multiaddr.tasks.slice(0, 2) }
const [parse, varint] = answerVersions(multiaddr)

test('accepts steps that each add the code of one task', async () => {
  expect(await checkSteps(twoTasks, [parse, varint], new Grader())).toBeUndefined()
})

test.each([
  ['a task lacks its code', [parse, parse], 'up to task varint fails varint'],
  ['a task passes without its code', [varint, new Map(varint)], 'already passes varint'],
])('reports that %s', async (_, versions, problem) => {
  expect(await checkSteps(twoTasks, versions, new Grader())).toContain(problem)
})

test('reports a failing step even if the checks list the next task first', async () => {
  const reversed = { ...twoTasks, tasks: twoTasks.tasks.toReversed() }
  const starter = starterFiles(multiaddr)
  expect(await checkSteps(reversed, [starter], new Grader())).toContain('up to task varint fails varint')
})

test('reports answers that stop short of the solution', () => {
  expect(checkAnswers(twoTasks)).toContain('differs from solutions/06a-multiaddr/multiaddr.ts')
})

test("reports a place that the starter doesn't have", () => {
  const tasks = [{ ...multiaddr.tasks[0]!, opens: ['prase'] }]
  expect(checkTaskTexts({ ...multiaddr, tasks })).toContain('task parse opens ["prase"]')
})

test.each(readManifests())('every task of $id has a text of its own, apart from its requirement', (manifest) => {
  expect(readLabText(manifest).tasks.filter(({ requirement }) => requirement === '')).toEqual([])
})
