import { expect, it } from 'vitest'
import { pageText } from '../support/page-text.ts'
import { onTime, strong, weak, WeekRuns } from '../support/week-runs.ts'

const uploads = { 'ann/gossip.ts': onTime(strong), 'bob/gossip.ts': onTime(weak) }
const roster = 'id,group\nann,red\nbob,red\ncem,blue'

it.each([
  ['the files', 'week: Students with no submission: cem.'],
  ['the grades', "week: A teammate's different code counts instead of their own upload:"],
])('prints a note about %s once, and then only in a dry run and index.html', async (_, note) => {
  const runs = new WeekRuns()
  const outputs = [
    await runs.week(uploads, { roster }),
    (await runs.gradeFile()).output,
    (await runs.gradeFile(undefined, { dryRun: true })).output,
    (await runs.gradeFile()).output,
    pageText(runs.read('index.html')),
  ]
  expect(outputs.map((text) => text.split(note).length - 1)).toEqual([1, 0, 1, 0, 1])
})

it('prints a note again once it has changed', async () => {
  const runs = new WeekRuns()
  await runs.week(uploads, { roster })
  expect(await runs.week({}, { roster: `${roster}\ndan,` })).toContain('week: Students with no submission: cem, dan.')
})
