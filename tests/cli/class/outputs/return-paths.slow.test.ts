import { existsSync, readFileSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { expect, it } from 'vitest'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { MoodleClass, worksheet } from '../../support/moodle-class.ts'

const listReports = (runs: ClassRuns, directory: string): string[] =>
  Object.keys(unzipSync(readFileSync(runs.path(`grades/${directory}/reports.zip`)))).filter(
    (name) => !name.endsWith('.md'),
  )

const both = { ann: {}, bob: {} }

it.each([
  ['its only assignment', ''],
  ['an assignment whose groups are ignored', ', columns: { group: "" }'],
])('has no archive that could be uploaded to a Moodle group assignment, for %s', async (_, columns) => {
  const moodle = new MoodleClass()
  const week = `submissions: work, roster: week.csv${columns}`
  const { output } = await moodle.gradeWith(worksheet(both, { extra: ['Group', 'Red'] }).replace('Red', 'Blue'), {
    week,
  })
  expect(existsSync(moodle.path('grades/week/reports.zip'))).toBe(false)
  expect(output).toContain('week: Send the reports in week/reports yourself')
})

it("puts a group assignment's reports in an individual one's archive, under that one's numbers", async () => {
  const moodle = new MoodleClass()
  moodle.write({
    'team.csv': worksheet(both, { first: 21, extra: ['Group', 'Red'] }),
    'team/ann/store.ts': "export class AntiEntropy { passes = 'merge' }",
  })
  const more = 'team: { labs: [04-partitions], due: 2026-12-14, submissions: team, roster: team.csv }'
  const { output } = await moodle.gradeWith(worksheet(both), { more })
  expect(existsSync(moodle.path('grades/team/reports.zip'))).toBe(false)
  expect(listReports(moodle, 'week').sort()).toEqual([
    'Ann Ash_11_assignsubmission_file_/report.html',
    'Ann Ash_11_assignsubmission_file_/team-report.html',
    'Bob Birch_12_assignsubmission_file_/report.html',
    'Bob Birch_12_assignsubmission_file_/team-report.html',
  ])
  expect(output).toMatch(/week\/reports\.zip +Moodle, week: .* \(with the reports for team\)\n/)
})

it("grades the student in Moodle's default group, whose directory has no number", async () => {
  const moodle = new MoodleClass()
  moodle.write({ 'work/Default group_assignsubmission_file/gossip.ts': gossipWith('deliver') })
  await moodle.gradeWith(worksheet(both, { extra: ['Group', 'Default group'] }).replace('Default group', 'Red'), {
    work: [],
  })
  expect(moodle.imported('Grade')).toEqual({ 'Bob Birch': '10' })
})

it("still returns each report directly if the instructor has typed the worksheet's groups", async () => {
  const moodle = new MoodleClass()
  await moodle.gradeWith(worksheet(both, { extra: ['group', 'red'] }), { work: ['ann'] })
  expect(listReports(moodle, 'week')).toEqual([
    'Ann Ash_11_assignsubmission_file_/report.html',
    'Bob Birch_12_assignsubmission_file_/report.html',
  ])
})

it("returns the reports of a group's talk through an individual Moodle assignment", async () => {
  const moodle = new MoodleClass()
  moodle.write({
    'talk.csv': worksheet(both, { first: 21, extra: ['Group', 'Red'] }),
    'own.csv': 'id,grade\nann,1\nbob,2',
  })
  await moodle.gradeWith(worksheet(both), { more: 'talk: { grades: own.csv, outOf: 2, roster: talk.csv }' })
  expect(listReports(moodle, 'talk')).toEqual([
    'Ann Ash_11_assignsubmission_file_/talk-report.html',
    'Bob Birch_12_assignsubmission_file_/talk-report.html',
  ])
})

it.each([
  ['two files', ['ashann_11_501', 'birchbob_12_502'], '', ['ashann_11_501_report.txt', 'birchbob_12_502_report.txt']],
  ['copies of one file', ['ashann_11_501', 'birchbob_LATE_12_501'], '', ['11/report.html', '12/report.html']],
  ["Bob's work in Ann's upload", ['ashann_11_501'], 'ashann_11', ['12/report.html']],
])('returns the reports on Canvas only to their own students, given %s', async (_, uploads, bobs, expected) => {
  const runs = new ClassRuns(`Student,ID,Section,submission\n"Ash, Ann",11,A,\n"Birch, Bob",12,A,${bobs}`)
  for (const name of uploads) writeFiles(runs.path('work'), { [`${name}_gossip.ts`]: gossipWith('deliver') })
  await runs.gradeFile('roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], submissions: work }')
  expect(listReports(runs, 'week')).toEqual(expected)
})
