import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { questionIds, questionsIn } from '../support/class-runs.ts'
import { gradescope, onTime, strong, weak, WeekRuns } from '../support/week-runs.ts'

describe("a typed time that the platform's own overrules", () => {
  const uploads = gradescope([strong, ['ann'], '2026-11-12 10:00:00 Z'], [weak, ['bob'], '2026-11-09 10:00:00 Z'])
  const week = { roster: 'id\nann\nbob', times: 'id,handed_in\nann,2026-11-08 10:00\nbob,2026-11-08 10:00' }

  it('raises a question only if it would lower a penalty, with an option that makes it count', async () => {
    const runs = new WeekRuns()
    const output = await runs.week(uploads, week)
    expect(questionsIn(output)).toEqual([
      { heading: "week: Peerlab isn't using a time that you typed.", items: ['ann: the download has a later one'] },
    ])
    expect(runs.weekScores).toEqual(['', '10'])
    expect(await runs.gradeFile(undefined, { setTime: /(?<=--set-time )\S+/.exec(output)![0] })).toMatchObject({
      exitCode: 0,
    })
    expect(runs.weekScores).toEqual(['25', '10'])
  })
})

it.each([
  ['', ['25', '', '0']],
  ['anyway: true', ['25', '0', '0']],
])('withholds the 0 of a student who has a time but no upload, unless "anyway" is set (%j)', async (entry, scores) => {
  const runs = new WeekRuns()
  const times = 'id,handed_in\nann,2026-11-09 10:00\nbob,2026-11-09 10:00\ncem,'
  await runs.week({ 'ann/gossip.ts': onTime(strong) }, { roster: 'id\nann\nbob\ncem', times, entry })
  expect(runs.weekScores).toEqual(scores)
})

describe("a time that Moodle's status contradicts", () => {
  const uploads = {
    'Ann Ash_1_assignsubmission_file/gossip.ts': strong,
    'Bob Birch_2_assignsubmission_file/gossip.ts': weak,
  }
  // Bob was on time, but the worksheet is in a zone that's ahead of the class's.
  const times = `Identifier,Full name,Status,Due date,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 1,Ann Ash,Submitted for grading,"Tuesday, 10 November 2026, 11:59 PM",,100.00,"Monday, 9 November 2026, 5:00 PM",-
Participant 2,Bob Birch,Submitted for grading,"Tuesday, 10 November 2026, 11:59 PM",,100.00,"Wednesday, 11 November 2026, 3:00 AM",-`
  const week = { roster: 'id,name\nann,Ann Ash\nbob,Bob Birch', times }

  it('stops the run before anything is stored', async () => {
    const runs = new WeekRuns()
    await expect(runs.week(uploads, week)).rejects.toThrow(
      'contradicts the time "Wednesday, 11 November 2026, 3:00 AM"',
    )
    expect(existsSync(runs.out)).toBe(false)
  })

  it('remains a question for that student once --anyway has stored it', async () => {
    const runs = new WeekRuns()
    await runs.week(uploads, week).catch(() => undefined)
    await runs.gradeFile(undefined, { anyway: true })
    const { output } = await runs.gradeFile()
    expect(runs.weekScores).toEqual(['25', ''])
    await runs.answer(questionIds(output)[0])
    expect(runs.weekScores).toEqual(['25', '9'])
  })
})
