import { join } from 'node:path'
import { assignedSeed } from '@peerlab/engine/judging'
import { expect, onTestFinished, test } from 'vitest'
import { createSeedLookup } from '../../../cli/class/assigned-seeds.ts'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { ClassState, stateFile } from '../../../cli/class/history/state.ts'
import { listSeeds } from '../../../cli/class/list-seeds.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import { platformStudents } from '../../../cli/grading/formats/platform-students.ts'
import { captureOutput, filesOf, writeFiles } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const dir = createTempDir()

test('class grade requires the seed that class seeds lists', async () => {
  const code = 'export class EdgeNode {}\nexport function diagnosis() { return { seed: 1004 } }'
  writeFiles(dir, { 'roster.csv': 'id\ns1\n', 'in/s1/edge-node.ts': code })
  const roster = join(dir, 'roster.csv')
  const out = join(dir, 'out')
  const listing = captureOutput()
  listSeeds(listing.context, roster, {})
  expect(listing.said()).toContain(String(assignedSeed('s1')))
  const grading = captureOutput()
  await gradeClass(grading.context, await planGrading({ submissions: join(dir, 'in'), labs: '16g', roster, out }))
  expect(Object.values(filesOf(out)).join()).toContain(`your assigned seed, ${assignedSeed('s1')}`)
  expect(grading.said()).toContain("the diagnosis is for another seed: seed is 1004, which isn't the assigned one")

  writeFiles(dir, { 'roster.csv': 'id,formerly\ns2,s1\n' })
  const { term, manifests, labSubmissions } = await planGrading({ submissions: join(dir, 'in'), out })
  expect(new Set(createSeedLookup(term)(manifests[0], labSubmissions[0]))).toEqual(
    new Set(['s1', 's2'].map(assignedSeed)),
  )
}, 60_000)

test('only a class that was graded before the measurements existed earns the cause without them', async () => {
  const answers = "{ seed: 1004, cause: 'expensive-queries', culprit: 'client-3' }"
  writeFiles(dir, { 'old/s1/edge-node.ts': `export class EdgeNode {}\nexport const diagnosis = () => (${answers})` })
  const request = { submissions: join(dir, 'old'), labs: '16g', out: join(dir, 'old-out') }
  const { context } = captureOutput()
  await gradeClass(context, await planGrading(request))
  const state = ClassState.open(join(request.out, stateFile))
  onTestFinished(() => state.close())
  const score = () => state.result(state.read().labSubmissions[0].digest).score
  expect(score()).toBe(0)

  // Earlier releases stored no revisions.
  const term = state.read()
  state.store({ ...term, settings: { ...term.settings, revisions: undefined } })
  await regradeClass(context, { folder: request.out, task: 'cause' })
  expect(score()).toBe(20)
  await gradeClass(context, await planGrading(request))
  expect(score()).toBe(20)
  expect((await planGrading(request)).manifests[0].revision).toBe(1)
  expect((await planGrading({ ...request, revision: '16g-on-call=2' })).manifests[0].revision).toBe(2)
  await expect(planGrading({ ...request, revision: '16g-on-call=3' })).rejects.toThrow('Invalid value')
}, 60_000)

test.each([
  ['gradescope', ['s1@example.org']],
  ['prairielearn', ['77']],
  ['classroom50', ['s1']],
  ['github-classroom', ['class/lab-s1']],
  ['junit', []],
])('the %s format identifies the students as %j', (format, ids) => {
  writeFiles(dir, {
    'submission_metadata.json': '{"users":[{"email":"s1@example.org"}]}',
    'data/data.json': '{"variant_seed":77}',
  })
  const environment = { AUTOGRADER_ROOT: dir, GRADE_ROOT: dir, OWNER: 's1', GITHUB_REPOSITORY: 'class/lab-s1' }
  expect(platformStudents(format, environment)).toEqual(ids)
})
