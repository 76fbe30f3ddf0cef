/** Grading a class again must preserve the instructor's earlier options and manual grades. */
import { renameSync, rmSync } from 'node:fs'
import { expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import { setManualGrade } from '../../../cli/class/set-grade.ts'
import { ClassRuns } from '../support/class-runs.ts'
import { keywordGrader } from '../support/class.ts'
import { gossipWith, type OptionOverrides } from '../support/graded-class.ts'
import { call } from '../support/peerlab.ts'

const roster = 'id,name,handed_in\nann,Ann Ash,2026-12-02T10:00Z\nbob,Bob Birch,2026-11-30T10:00Z\n'
const files = { 'ann/gossip.ts': gossipWith('deliver'), 'bob/gossip.ts': gossipWith('deliver') }

/** Both students earn 10 points, and Ann is two days late. */
async function gradeClass(options: OptionOverrides = {}): Promise<ClassRuns> {
  const runs = new ClassRuns(roster)
  await runs.grade('in', files, { due: '2026-11-30', late: '10%/day', timeZone: 'UTC', ...options })
  return runs
}

function set(runs: ClassRuns, changes: object) {
  const request = { student: 'ann', lab: 'gossip', points: '85', why: 'shown', out: runs.out, ...changes }
  return runs.run((context) => setManualGrade(context, request))
}

it('forgets a saved option that is set to "none"', async () => {
  const runs = await gradeClass()
  expect(runs.scores).toEqual({ ann: '8', bob: '10' })
  for (const options of [{ due: 'none' }, {}]) {
    await runs.grade('in', {}, { ...options, labs: undefined })
    expect(runs.scores).toEqual({ ann: '10', bob: '10' })
  }
})

it('asks before reusing the saved options for a different download', async () => {
  const runs = await gradeClass()
  await expect(runs.grade('other', files)).rejects.toThrow('--late 10%/day, but for a different download')
})

it('keeps a manual grade through grading, regrading, and merging, until it is removed', async () => {
  const runs = await gradeClass()
  await set(runs, { student: 'ash, ann', why: 'Shown to me <in the lab>' })
  expect(runs.read('reports/ann.md')).toContain('85 of 100 points** (manual grade): Shown to me \\<in the lab\\>')
  runs.setRoster(roster.replace('12-02T10', '12-02T11'))
  await runs.grade('in', { 'ann/gossip.ts': gossipWith('spread') })
  await runs.run((context) => regradeClass(context, { folder: runs.out, task: 'deliver' }, () => keywordGrader()))
  await runs.run((context) => mergeClasses(context, { folders: [runs.out], out: runs.path('merged') }))
  expect(runs.column('../merged/gradebook.csv', 'score')).toEqual(['85', '10'])
  await runs.set('ann', 'none')
  expect(runs.scores).toEqual({ ann: '12', bob: '10' })
})

it('can award full points by hand, and take them back for a single lab', async () => {
  const runs = await gradeClass({ labs: 'gossip,partitions', anyway: true })
  for (const lab of ['gossip', 'partitions']) await runs.set('ann', '100', lab)
  expect(runs.labScores('ann')).toEqual([100, 100])
  await runs.set('ann', 'none', 'partitions')
  expect(runs.labScores('ann')).toEqual([100, 0])
})

it('rejects a manual grade for an unknown student or lab, with invalid points, or without a reason', async () => {
  const runs = await gradeClass()
  await expect(set(runs, { student: 'eve' })).rejects.toThrow('No student matches "eve"')
  await expect(set(runs, { lab: 'partitions' })).rejects.toThrow("04-partitions wasn't graded for this class")
  for (const points of ['101', 'good', '8 5', '85 %', '-1', ''])
    await expect(set(runs, { points })).rejects.toThrow(`Invalid points "${points}"`)
  for (const why of [' ', undefined]) await expect(set(runs, { why })).rejects.toThrow('requires a reason')
  expect(runs.scores).toEqual({ ann: '8', bob: '10' })
})

it('finds the results for "class set" under any name, unless there are none or several', async () => {
  const runs = await gradeClass()
  const setIn = (cwd: string, points: string) =>
    call(['class', 'set', 'ann', 'gossip', points, '--why', 'shown'], { cwd: runs.path(cwd) })
  const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) })
  expect(await setIn('in', '50')).toMatchObject(refusal('No grading results found in the current directory'))

  copyDirectory(runs.out, runs.path('other'))
  await setIn('grades', '51')
  expect(runs.scores.ann).toBe('51')
  await setIn('.', '52')
  expect(runs.scores.ann).toBe('52')

  renameSync(runs.out, runs.path('first'))
  expect(await setIn('.', '53')).toMatchObject(refusal('more than one results directory'))
  rmSync(runs.path('other'), { recursive: true })
  await setIn('.', '54')
  expect(runs.column('../first/gradebook.csv', 'score')).toEqual(['54', '10'])
})

it('continues a class from the first release with a manual grade and its late penalty', async () => {
  const runs = new ClassRuns(roster)
  copyDirectory(new URL('../../released/1ec9040/marks', import.meta.url), runs.out)
  await runs.set('ann', '50', '06a-multiaddr')
  expect(runs.scores).toEqual({ ann: '150', bob: '0' })
  await expect(runs.grade('in', files, { roster: undefined })).rejects.toThrow(
    "--roster <file> --key <file>, which Peerlab can't restore",
  )
  expect((await runs.grade('in', files, { key: 'none' })).output).toContain(
    'as in --due none): --due 2026-11-30T17:00:00.000Z --late 10%/day --late-max 100%',
  )
})
