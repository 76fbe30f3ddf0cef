import { describe, expect, it } from 'vitest'
import { changesIn, ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith, type OptionOverrides, type Files } from '../../support/graded-class.ts'

const worth10 = gossipWith('deliver')
const worth15 = 'merge'
const dueOn = (day: number): OptionOverrides => ({
  labs: undefined,
  due: `2026-12-${day}`,
  late: '10%/day',
  timeZone: 'UTC',
})
const onDay = (day: number, text: string): Files[string] => ({ text, time: Date.UTC(2026, 11, day) })

/** Ann submits on the given day of December, and Bob one day later. */
function roster(day: number, bobsExtension = ''): string {
  const rows = [`ann,Ann Ash,2026-12-${day}T09:00Z,`, `bob,Bob Birch,2026-12-${day + 1}T09:00Z,${bobsExtension}`]
  return `id,name,handed_in,extension\n${rows.join('\n')}\n`
}

// The file dates come from a download that was made long after the work was submitted.
const firstLab = { 'ann/gossip.ts': onDay(28, worth10), 'bob/gossip.ts': onDay(28, worth10) }
const secondLab = { 'ann/store.ts': onDay(29, worth15), 'bob/store.ts': onDay(29, worth15) }
const inOtherFolders = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([path, file]) => [path.replace('ann', 'Ann Ash').replace('bob', 'Bob Birch'), file]),
  )

async function afterFirstLab(bobsExtension = ''): Promise<ClassRuns> {
  const runs = new ClassRuns(roster(10, bobsExtension))
  await runs.grade('week-1', firstLab, dueOn(10))
  return runs
}

describe('a second lab with its own deadline', () => {
  it.each([
    ['both labs', { ...firstLab, ...secondLab }],
    ['only that lab, under other names', inOtherFolders(secondLab)],
  ])("doesn't change the first lab's penalties when the download has %s", async (_, files) => {
    const runs = await afterFirstLab()
    runs.setRoster(roster(18))
    const result = await runs.grade('week-2', files, dueOn(17))
    expect(changesIn(result)).toEqual([
      'Ann Ash (ann): 10 → 23.5 (04-partitions: no grade → 13.5)',
      'Bob Birch (bob): 9 → 21 (04-partitions: no grade → 12)',
    ])
    expect(result.output).toMatch(/Keeping the earlier deadline \(2026-12-10 23:59 UTC.* for 03-gossip\./)
    expect(runs.column('gradebook.csv', 'remarks')[0]).toMatch(/04-partitions: [^;]* late /)
    expect(runs.column('gradebook.csv', 'penalty')).toEqual(['0.06', '0.16'])
    expect(changesIn(await runs.grade('week-2', {}, dueOn(17)))).toEqual([])
  })

  it("grading a second lab keeps the first lab's extension when the student's ID changes", async () => {
    const runs = await afterFirstLab('1')
    runs.setRoster(roster(17).replace('bob,', 'b2,'))
    await runs.grade('week-2', inOtherFolders(secondLab), dueOn(17))
    expect(runs.scores).toEqual({ ann: '25', b2: '23.5' })
  })

  it("the first lab's grade is kept while an extension for the second lab is still in effect", async () => {
    const runs = await afterFirstLab()
    runs.setRoster(roster(17, '30'))
    await runs.grade('week-2', secondLab, dueOn(17))
    expect(runs.column('gradebook.csv', '03-gossip')).toEqual(['10', '10'])
    expect(runs.column('gradebook.csv', '04-partitions')).toEqual(['15', ''])
  })

  it.each([
    ['the same names', secondLab],
    ['other names', inOtherFolders(secondLab)],
  ])('changes only the first lab when its download is graded again, with %s in the second', async (_, files) => {
    const runs = await afterFirstLab()
    runs.setRoster(roster(17))
    await runs.grade('week-2', files, dueOn(17))
    runs.setRoster(roster(10))
    const result = await runs.grade('week-1', {}, dueOn(11))
    expect(changesIn(result)).toEqual(['Bob Birch (bob): 22.5 → 23.5 (03-gossip: 9 → 10)'])
  })
})

describe('two labs with one deadline', () => {
  it('penalizes only the late lab, using the submission times in the roster', async () => {
    const runs = await afterFirstLab('1')
    runs.setRoster(roster(12, '1'))
    await runs.grade('late', { ...firstLab, ...secondLab }, dueOn(10))
    expect(runs.scores).toEqual({ ann: '22', bob: '22' })
    expect(changesIn(await runs.grade('late', {}, dueOn(10)))).toEqual([])
  })
})

describe("a second assignment's Moodle worksheet", () => {
  it("grading stops if a column for the second assignment would also receive the first lab's points", async () => {
    const runs = new ClassRuns(
      'Identifier,Full name,Status,Grade,Maximum Grade,Last modified (grade)\nParticipant 1,Ann Ash,,,100.00,-\n',
    )
    await runs.grade('week-1', { 'Ann Ash/gossip.ts': worth10 }, { labs: undefined })
    const second = runs.grade('week-2', { 'Ann Ash/store.ts': worth15 }, { labs: undefined })
    await expect(second).rejects.toThrow('"Grade" would also get the points for 03-gossip')
    await runs.grade('week-2', {}, { labs: 'partitions' })
    expect(runs.column('gradebook-moodle.csv', 'Grade')).toEqual(['15'])
  })
})

describe('a download with only the late submissions', () => {
  it("grading a download of late submissions keeps earlier submission times that the new roster doesn't have", async () => {
    const runs = await afterFirstLab()
    runs.setRoster('id,name,handed_in\nann,Ann Ash,\nbob,Bob Birch,\ncem,Cem Cedar,2026-12-12T09:00Z\n')
    await runs.grade('late', { 'cem/gossip.ts': worth10 }, dueOn(10))
    expect(runs.scores).toEqual({ ann: '10', bob: '9', cem: '8' })
  })

  it('applies a new extension to earlier work on the same lab', async () => {
    const runs = await afterFirstLab()
    runs.setRoster(roster(10, '1'))
    await runs.grade('late', { 'ann/gossip.ts': firstLab['ann/gossip.ts'] }, dueOn(10))
    expect(runs.scores).toEqual({ ann: '10', bob: '10' })
  })
})

describe('a Microsoft Teams download', () => {
  it.each([
    ['with a roster', 'id,name\nann,Ann Ash\nbob,Bob Birch\ncem,Cem Cedar\n'],
    ['without a roster', undefined],
  ])('lists the working files that it skips, %s', async (_, people) => {
    const { output } = await new ClassRuns(people).grade('teams', {
      'Student Work/Submitted files/Ann Ash/gossip.ts': worth10,
      'Student Work/Submitted files/Cem Cedar/gossip.ts': worth10,
      'Student Work/Working files/Bob Birch/gossip.ts': worth10,
    })
    expect(output).toContain("Skipping Teams drafts, which weren't turned in: Working files/Bob Birch.")
  })
})

it.each([
  ['due: 2026-12-10 23:59', '', '10'],
  ['due: "December 10, 2026 11:59 PM"', '', '10'],
  ['due: 2026-12-01, extensions: { ann: 2026-12-10T23:59Z }', '', '10'],
  ['due: 2026-12-01', '2026-12-10 23:59', '10'],
  ['due: 2026-12-10 23:59:00', '', '9'],
  ['due: 2026-12-10 23:58', '', '9'],
])('with %s and the extension cell %j, an upload at 23:59:30 earns %s points', async (rules, extension, score) => {
  const runs = new ClassRuns('id\nann\n')
  const times = `id,handed_in,extension\nann,2026-12-10T23:59:30Z,${extension}`
  writeFiles(runs.path(''), { 'week/ann/gossip.ts': worth10, 'times.csv': times })
  await runs.gradeFile(`roster: roster.csv
timeZone: UTC
assignments:
  week: { labs: [03-gossip], submissions: week, roster: times.csv, late: 10%/day, ${rules} }`)
  expect(runs.byId('week')).toEqual({ ann: score })
})
