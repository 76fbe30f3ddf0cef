import { expect, it } from 'vitest'
import { questionIds, questionsIn } from '../../support/class-runs.ts'
import { gradescope, onTime, strong, weak, WeekRuns } from '../../support/week-runs.ts'

const teams = 'id,group\nann,red\nbob,red\ncem,blue\ndan,blue\neve,'
const uploads = { 'ann/gossip.ts': onTime(strong), 'bob/gossip.ts': onTime(weak) }

it.each(['-', '–', 'none', 'N/A'])('takes the cell %j for no group', async (cell) => {
  const runs = new WeekRuns()
  await runs.week(uploads, { roster: `id,group\nann,${cell}\nbob,${cell}\ncem,${cell}` })
  expect(runs.weekScores).toEqual(['25', '10', '0'])
})

it("doesn't take a group for a class section if the other students have a dash", async () => {
  const runs = new WeekRuns()
  await runs.week(uploads, { roster: 'id,group\nann,red\nbob,red\ncem,-' })
  expect(runs.weekScores).toEqual(['25', '25', '0'])
})

it.each(['Solo', '--', 'TBD'])('asks whether %j is a team before it shares an upload', async (name) => {
  const runs = new WeekRuns()
  const output = await runs.week(uploads, { roster: `id,group\nann,${name}\nbob,alone\ncem,${name}` })
  expect(questionsIn(output)).toEqual([{ heading: expect.stringContaining(`group is "${name}"`), items: ['ann, cem'] }])
  expect(runs.weekScores).toEqual(['', '10', ''])
  await runs.answer(questionIds(output)[0])
  expect(runs.weekScores).toEqual(['25', '10', '25'])
})

it.each(['Han Solo', 'Never'])('takes %j for a team without asking', async (name) => {
  const runs = new WeekRuns()
  await runs.week(uploads, { roster: `id,group\nann,${name}\nbob,\ncem,${name}` })
  expect(runs.weekScores).toEqual(['25', '10', '25'])
})

it("takes a member out of a group if they have a dash in the assignment's roster", async () => {
  const runs = new WeekRuns()
  await runs.week(uploads, { roster: teams, times: 'id,group\nbob,-' })
  expect(runs.weekScores).toEqual(['25', '10', '0', '0', '0'])
})

const findLosers = (text: string) => text.match(/(?<=different code counts instead of their own upload: ).*/g)

it('notes an upload that loses to different code, unless its student has a manual grade', async () => {
  const runs = new WeekRuns()
  const files = { ...uploads, 'cem/gossip.ts': onTime(weak), 'dan/gossip.ts': onTime(weak) }
  expect(findLosers(await runs.week(files, { roster: teams }))).toEqual(['bob'])
  await runs.set('bob', '10')
  expect(findLosers((await runs.gradeFile(undefined, { dryRun: true })).output)).toBeNull()
})

it('has no such note for a member who uploads only a report', async () => {
  const files = { 'ann/gossip.ts': onTime(strong), 'bob/report.pdf': 'text' }
  expect(findLosers(await new WeekRuns().week(files, { roster: teams }))).toBeNull()
})

it("notes a Gradescope partner who lacks the other's extension", async () => {
  const time = '2026-11-12 10:00:00 Z'
  const files = gradescope([strong, ['ann', 'bob'], time], [strong, ['cem'], time])
  const output = await new WeekRuns().week(files, { entry: 'extensions: { ann: 3 days }' })
  expect(output.match(/(?<=gives a teammate more points: ).*/g)).toEqual(['bob: 20 for 03-gossip, but ann has 25'])
})
