/** An edit that we've read only disappears through an answer. */
import { rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { ClassState } from '../../../../cli/class/history/state.ts'
import { writeFiles } from '../../support/class.ts'
import { answer, CanvasClass, questionsIn } from '../../support/platform-class.ts'
import { platforms, PlatformTerm } from '../../support/platform-term.ts'

const lostEdit = [[expect.stringContaining('lacks your edit'), expect.stringContaining('instead of the earlier 51')]]

/** The downloads are from before the upload, from after it, and from after Ann's grade became 51. */
async function editedTerm(platform: string, column = 'week'): Promise<PlatformTerm> {
  const term = new PlatformTerm(platform)
  await term.gradeAndUpload()
  term.download()
  term.enter(column, 'ann', 51)
  term.download()
  await term.gradeAndUpload()
  return term
}

it.each(platforms)('asks about an older export from %s until the new one is back', async (platform) => {
  const term = await editedTerm(platform)
  term.putBack(0)
  expect([questionsIn(await term.gradeFile()), questionsIn(await term.gradeFile())]).toEqual([lostEdit, lostEdit])
  expect(term.byId('week')).toEqual({ ann: '', bob: '25' })
  term.download()
  expect([(await term.gradeFile()).exitCode, term.gradebook.week]).toEqual([0, { ann: 51, bob: 25 }])
})

it.each(['talk', 'term'])('also asks if the edit was of the %s', async (column) => {
  const term = await editedTerm('canvas', column)
  term.putBack(1)
  expect(questionsIn(await term.gradeFile())).toEqual(lostEdit)
})

it('asks about an export that has the edit before the last one', async () => {
  const term = await editedTerm('canvas')
  term.enter('week', 'ann', 77)
  term.download()
  await term.gradeFile()
  term.putBack(2)
  expect(questionsIn(await term.gradeFile())[0][1]).toMatch(/"51.00" in .* instead of the earlier 77/)
})

it("asks if an assignment's worksheet is no longer listed", async () => {
  const term = await editedTerm('moodle', 'talk')
  rmSync(term.path('talk.csv'))
  const result = await term.gradeFile(term.read('../class.yaml').replace(', roster: talk.csv', ''))
  expect(questionsIn(result)[0][1]).toContain('the export that had your 51 for talk is missing')
})

it('knows the edits in a database from before it recorded them', async () => {
  const term = await editedTerm('canvas')
  const state = ClassState.open(term.path('grades/class.sqlite'), {})
  const stored = state.read()
  for (const [, { exported }] of stored.history.students) for (const record of exported) delete record.edits
  state.store(stored)
  state.close()
  term.putBack(1)
  expect(questionsIn(await term.gradeFile())).toEqual(lostEdit)
})

describe.each(['keep', 'replace'])('the answer "%s" about a cleared edit', (word) => {
  it('uploads our grade, and only holds for that one time', async () => {
    const term = await editedTerm('canvas')
    const enterAndGrade = (grade?: number) => {
      term.enter('week', 'ann', grade)
      term.download()
      return term.gradeFile()
    }
    term.upload(await answer(term, await enterAndGrade(), word))
    expect([term.uploaded.week.ann, (await enterAndGrade(10)).exitCode]).toEqual([10, 0])
    await enterAndGrade(77)
    expect(questionsIn(await enterAndGrade())[0][1]).toContain('instead of the earlier 77')
  })
})

it('remembers "replace" while another question withholds the same grade', async () => {
  const runs = new CanvasClass()
  writeFiles(runs.path('work'), { 'ann/drafts/notes.py': '' })
  const [[heading], ...others] = questionsIn(await answer(runs, await runs.gradeWith('150'), 'replace'))
  expect([heading, others]).toEqual([expect.stringContaining("a file that Peerlab didn't grade"), []])
  const { exitCode } = await answer(runs, await runs.gradeFile(), 'keep')
  expect([exitCode, questionsIn(await runs.gradeFile()), runs.imported().ann]).toEqual([0, [], '10'])
})

it('has an edited term grade in the gradebook, with ours in the remarks', async () => {
  const term = await editedTerm('canvas', 'term')
  expect([term.gradebook.term, term.byId('remarks').ann]).toEqual([{ ann: 51, bob: 42.5 }, expect.stringMatching(/30/)])
})

it('quotes the grade that we uploaded, although the edit frees its late day', async () => {
  const runs = new CanvasClass({ week: 'roster: times.csv, late: 10%/day', top: 'late: { freeDays: 1 }' })
  writeFiles(runs.path(''), { 'times.csv': 'id,handed_in\nann,2026-11-03 10:00\nbob,2026-11-01 10:00' })
  await runs.gradeWith()
  expect(runs.imported().ann).toBe('10')
  expect((await runs.gradeWith('9.5')).output).toContain("ann: 9.5 instead of Peerlab's 10")
})
