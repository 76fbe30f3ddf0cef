/** Each class has 20 of 20 for a talk, so its term grade is the mean of 100 and the lab. Only Ann has work, worth 10. */
import { expect, it } from 'vitest'
import { ClassState } from '../../../../cli/class/history/state.ts'
import { changesIn, ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'

const students = ['ann', 'bob', 'cem', 'dan', 'eve']

function createClass(week = '', top = ''): ClassRuns {
  const runs = new ClassRuns()
  writeFiles(runs.path(''), {
    'work/ann/gossip.ts': gossipWith('deliver'),
    'talks.csv': `id,grade\n${students.map((id) => `${id},20\n`).join('')}`,
    'class.yaml': `roster: roster.csv\n${top}\nassignments:
  week-3: { labs: [03-gossip], due: 2026-11-02, submissions: work, ${week} }
  talk: { grades: talks.csv, outOf: 20 }
  week-4: { labs: [04-partitions] }`,
  })
  return runs
}

/** Grades a Canvas export whose rows have the cells for "Lab 3", "Lab 4", and "Term grade". */
async function grade(runs: ClassRuns, ...cells: string[]) {
  const rows = students.map((id, i) => `${id},${id},A,${cells[i] ?? ''}`)
  runs.setRoster(['Student,ID,Section,Lab 3 (1),Lab 4 (2),Term grade (3)', ...rows].join('\n'))
  const result = await runs.gradeFile()
  const [, review = ''] = result.output.split(/^Peerlab needs you to review .*\n/m)
  return {
    ...result,
    grades: runs.column('gradebook.csv', 'grade'),
    review: review.split('\n', 3).map((line) => line.trim()),
  }
}

it.each([
  ['0.00', ['50', '50']],
  ['85', ['92.5', '92.5']],
  ['Needs Grading(50.00)', ['75', '75']],
  ['In Progress', ['55', '50']],
  ['EX', ['100', '100']],
  ['N/A', ['100', '100']],
  ['F', ['55', '50']],
  ['75.00%', ['55', '50']],
])('gives students with and without work who have "%s" the term grades %j', async (entry, expected) => {
  expect((await grade(createClass(), entry, entry)).grades.slice(0, 2)).toEqual(expected)
})

it('lists an unknown entry, leaves it alone, and still recognizes our grade afterward', async () => {
  const runs = createClass()
  await grade(runs)
  expect((await grade(runs, 'F', '', 'missing')).review).toEqual([
    'week-3, in "Lab 3 (1)"',
    `These entries aren't points or an excusal: ann has "F", cem has "missing".`,
    'Missing work counts as 0 for cem.',
  ])
  await runs.gradeFile(undefined, { replaceGrades: true })
  expect(runs.column('week-3/gradebook-canvas.csv', 'Lab 3 (1)').slice(1)).toEqual([])
  writeFiles(runs.path('work'), { 'ann/gossip.ts': gossipWith('deliver', 'spread') })
  runs.setRoster(runs.read('../roster.csv').replace(',F', ',10.00'))
  await runs.gradeFile(undefined, { anyway: true })
  expect(runs.byId('grade').ann).toBe('62.5')
})

it("lists a number that's far above the column's points, but not extra credit", async () => {
  const { review } = await grade(createClass(), '126', '300', '125')
  expect(review[1]).toBe(`These entries are far above the column's points: ann has "126", bob has "300".`)
})

it('lists a whole column once, and takes "N/A" for everyone to mean that Canvas is hiding the grades', async () => {
  const { grades, review } = await grade(createClass(), ...students.map(() => 'N/A'))
  expect(grades).toEqual(['55', '50', '50', '50', '50'])
  expect(review[1]).toBe(`These entries aren't points or an excusal: 5 of 5 students have one, such as "N/A".`)
})

it("names every changed grade after a run in which the platform's entries left a lab without scores", async () => {
  const runs = createClass()
  await grade(runs, ...students.map(() => 'EX'))
  expect(changesIn(await grade(runs)).slice(0, 2)).toEqual([
    'ann: 100 → 55 (03-gossip: no grade → 10)',
    'bob: 100 → 50 (03-gossip: no grade → 0)',
  ])
})

it.each([
  ['a student who is excused in the class file', 'excused: [bob]', '0.00', 'week-3, in "Lab 3 (1)"', '0.00'],
  ['an assignment that has no download yet', '', ',70', 'week-4, in "Lab 4 (2)"', '70'],
])("lists a number that doesn't count for %s", async (_, week, cells, column, entry) => {
  const { review } = await grade(createClass(week), '', cells)
  expect(review.slice(0, 2)).toEqual([column, `These entries don't count: bob has "${entry}".`])
})

it('lists a submission that the download lacks, but not a draft', async () => {
  const { review } = await grade(createClass(), 'Needs Grading', 'Needs Grading', 'In Progress')
  expect(review[1]).toBe(
    'The platform has a submission, but Peerlab has no work, which counts as 0: bob has "Needs Grading".',
  )
})

it('lists a 0 during an extension, because the platform may have entered it', async () => {
  const { review } = await grade(createClass('extensions: { bob: 2027-06-01, cem: 2027-06-01 }'), '', '0', '85')
  expect(review).toEqual([
    'bob, 03-gossip: 0 of 100 points',
    'the 0 is from the platform, so clear it there if it was entered automatically',
    "the student's deadline hasn't passed",
  ])
})

it.each([
  ['53', 'These entries count as your edits, but may be earlier grades that the platform rounded: ann has "53".'],
  ['53.00', undefined],
])('lists the term grade "%s" once it is outdated, if it could be our 52.5', async (entry, line) => {
  const runs = createClass()
  await grade(runs, '5')
  await grade(runs, `5,,${entry}`)
  expect((await grade(runs, `90,,${entry}`)).review[1]).toBe(line)
})

it.each([
  ['Grade,Maximum grade,Grade can be changed,Last modified (grade)', 'Yes', 'No'],
  ['Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Bewertung)', 'Ja', 'Nein'],
])('names the students whose grade Moodle has locked in %s', async (header, yes, no) => {
  const runs = new ClassRuns(`ID,${header}\nann,,100,${yes},-\nbob,,100,${no},-`)
  const { output } = await runs.grade('work', { 'ann/gossip.ts': gossipWith('deliver') })
  expect(output.match(/Moodle has locked.*/g)).toEqual(['Moodle has locked or overridden these grades: bob has none.'])
})

it('warns that a letter column without points hides edits', async () => {
  const runs = createClass('', 'letters: { A: 90, F: 0 }\ncolumns: { letter: Term grade (3) }')
  expect((await grade(runs, ',,0.00')).review[1]).toBe(
    'The column is worth 0 points, so every letter is exported as 0: ann has "0.00".',
  )
})

it("refuses a manual grade while an earlier release's class has a column in question", async () => {
  const runs = createClass()
  await grade(runs)
  const state = ClassState.open(runs.path('grades/class.sqlite'))
  const stored = JSON.stringify(state.read()).replaceAll('Lab 4 (2)', 'Gossip (2)')
  const term = JSON.parse(stored, (key, value) => (key === 'targets' ? undefined : key === 'exported' ? [] : value))
  state.storeRecords(term)
  state.close()
  await expect(runs.set('bob', '50')).rejects.toThrow(`the column for 03-gossip is "Lab 3 (1)" or "Gossip (2)".`)
})
