import { expect, it } from 'vitest'
import { questionsIn } from '../support/class-runs.ts'
import { gradescope, onTime, strong, weak, WeekRuns } from '../support/week-runs.ts'

it.each([
  ['anyway: true', {}],
  ['', { anyway: true }],
])('notes every question that %j or %j skips', async (entry, options) => {
  const runs = new WeekRuns()
  const roster = 'Student,ID,Section\nPoints Possible,,\nAnn Ash,101,A\nBob Birch,102,A\nCem Cedar,103,A'
  const uploads = {
    'annash_LATE_101_7_gossip.ts': onTime(strong),
    'bobbirch_102_8_notes.pdf': 'text',
    'zed/gossip.ts': onTime(weak),
  }
  await runs.week(uploads, { roster, entry }).catch(() => undefined)
  expect(await runs.gradeFile(undefined, options)).toMatchObject({ exitCode: 0 })
  const { output } = await runs.gradeFile(undefined, { ...options, dryRun: true })
  expect(output.match(/(?<=Not asking, because of "anyway": )[^.]*/g)).toEqual([
    "The platform flags these submissions as late but doesn't say how late: annash_LATE_101",
    "Peerlab can't tell whose work this is",
    "Some of the work may be in a file that Peerlab didn't grade",
  ])
})

it("keeps an earlier assignment's questions when flags grade the next one", async () => {
  const runs = new WeekRuns('id\nann\nbob')
  await runs.grade('first', gradescope([strong, ['ann', 'Bobby']]), { due: '2026-11-10' })
  const next = { 'ann/download.ts': 'export class Downloader {}' }
  const { output } = await runs.grade('next', next, {
    labs: '01-download,03-gossip',
    due: '2026-11-17',
    roster: runs.path('roster.csv'),
  })
  expect(questionsIn(output)).toEqual([
    { heading: "03-gossip: These submitters don't get their upload.", items: ['Bobby in "submission_1"'] },
  ])
})
