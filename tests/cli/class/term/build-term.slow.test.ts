/** Covers what the random terms don't compare: the messages, and the instructor's own entries on the platform. */
import { utimesSync } from 'node:fs'
import { expect, it } from 'vitest'
import { changesIn, ClassRuns, questionIds, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'

const talk = (outOf: number): string => `roster: roster.csv
letters: { A: 90, B: 80, C: 70, F: 0 }
assignments:
  talk: { grades: talks.csv, outOf: ${outOf} }`

it('lists only the percentage that fell when the scale changes', async () => {
  const runs = new ClassRuns('id\nann\nbob\ncem')
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,17\nbob,15\ncem,16' })
  await runs.gradeFile(talk(20))
  await runs.set('bob', '19', 'talk')
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,8.5\nbob,7.5\ncem,7' })
  const result = await runs.gradeFile(talk(10))
  expect(runs.byId('grade')).toEqual({ ann: '85', bob: '95', cem: '70' })
  expect(changesIn(result)).toEqual(['cem: 80 → 70'])
})

it('states each score on the scale that it was given on', async () => {
  const runs = new ClassRuns('id\nann\nbob')
  const withQuiz = (outOf: number): string => `${talk(outOf)}\n  quiz: { grades: quiz.csv, outOf: 10 }`
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,18\nbob,16', 'quiz.csv': 'id,grade\nann,10\nbob,10' })
  await runs.gradeFile(withQuiz(20))
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,18\nbob,20' })
  const result = await runs.gradeFile(withQuiz(25))
  expect(changesIn(result)).toEqual(['ann: 95 → 86 (talk: 18 of 20 → 18 of 25)'])
})

it("counts the work in all of an assignment's downloads once", async () => {
  const runs = new ClassRuns('id\nann\nbob\ncem')
  const work = gossipWith('deliver')
  writeFiles(runs.path(''), { 'first/ann/gossip.ts': work, 'first/bob/gossip.ts': work, 'late/cem/gossip.ts': work })
  const week = 'week: { labs: 03-gossip, submissions: [first, late] }'
  const { output } = await runs.gradeFile(`roster: roster.csv\nassignments:\n  ${week}`)
  expect(output.match(/Found work.*/g)).toEqual(['Found work for 03-gossip (3 students).'])
})

it.each([
  ["the class's scheme", [85, 85], ['8.90', '7.90'], ['A']],
  ['the default scheme', [40, 40], ['6.00', '6.60'], ['A']],
  ['the default scheme, where B became B+', [40, 85, 85], ['6.00', '8.60', '8.90'], ['A', 'A']],
  ['the default scheme, where A became A-', [95], ['9.30'], []],
  ["the class's scheme, where F became 60%", [40, 40, 40], ['5.90', '5.90', '6.00'], ['A', 'A']],
  ['a similar scheme', [85], ['8.80'], ['A']],
])("replaces Canvas's points for our letter, but keeps an edit, under %s", async (_, grades, points, expected) => {
  const runs = new ClassRuns()
  const grade = (scores, cells) => {
    const rows = scores.map((_, i) => `Student ${i},${i},A,${cells[i] ?? ''}\n`)
    runs.setRoster(`Student,ID,Section,Letter grade (9)\nPoints Possible,,,10\n${rows.join('')}`)
    writeFiles(runs.path(''), { 'talks.csv': `id,grade\n${[...scores.entries()].join('\n')}` })
    return runs.gradeFile(talk(100).replace('F: 0', 'D: 60, F: 0'))
  }
  await grade(grades, [])
  await grade(Array(grades.length).fill(92), points)
  expect(runs.column('letters-canvas.csv', 'Letter grade (9)').slice(1)).toEqual(expected)
})

it.each([5, 9])('replaces an edit to %d with the grade that uses a late day', async (edit) => {
  const header = 'Student,ID,Section,Gossip (1),Term grade (2)\nPoints Possible,,,100,100'
  const runs = new ClassRuns(`${header}\nAnn,ann,A,${edit},50`)
  const times = 'id,handed_in\nann,2026-02-03 10:00'
  writeFiles(runs.path(''), { 'week/ann/gossip.ts': gossipWith('deliver'), 'times.csv': times })
  await runs.gradeFile(`roster: roster.csv
late: { rate: 10%/day, freeDays: 1 }
columns: { 03-gossip: Gossip (1), grade: Term grade (2) }
assignments:
  week: { labs: 03-gossip, due: 2026-02-02, submissions: week, roster: times.csv }`)
  expect(runs.byId('week')).toEqual({ ann: `${edit}` })
  const replaced = await runs.gradeFile(undefined, { replaceGrades: true })
  expect(changesIn(replaced).slice(0, 2)).toEqual([`Ann (ann): ${edit} → 10`, 'Ann (ann): 50 → 10'])
})

it('lists the places that still use two swapped IDs, and takes them as they are once they are confirmed', async () => {
  const runs = new ClassRuns('id,name\n1,Ann Ash\n2,Bob Birch')
  writeFiles(runs.path(''), {
    'week/1/gossip.ts': gossipWith('deliver'),
    'week/2/gossip.ts': gossipWith('spread'),
    'times.csv': 'id,handed_in\n1,2026-11-01T10:00Z\n2,2026-11-02T10:00Z',
    'talks.csv': 'id,grade\n1,10\n2,20',
  })
  await runs.gradeFile(`${talk(20)}
  week: { labs: 03-gossip, due: 2026-11-02, submissions: week, roster: times.csv, extensions: { 1: 2 days } }`)
  runs.setRoster('id,name,formerly\n2,Ann Ash,1\n1,Bob Birch,2')
  const { exitCode, output } = await runs.gradeFile()
  expect({ exitCode, grades: runs.byId('grade') }).toEqual({ exitCode: 1, grades: { 1: '', 2: '' } })
  expect(output).toContain(`     Ann Ash (2): formerly 1, check their entries in
       talks.csv (grade)
       ${runs.path('class.yaml')}, line 5 or times.csv (extension)
       times.csv (submission time)
       if these are right, change their "formerly" cell in the roster to "1 confirmed"`)

  runs.setRoster('id,name,formerly\n2,Ann Ash,1 confirmed\n1,Bob Birch,2 confirmed')
  expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
  expect({ talk: runs.byId('talk'), week: runs.byId('week') }).toEqual({
    talk: { 1: '50', 2: '100' },
    week: { 1: '15', 2: '10' },
  })
})

it('asks when two students swap logins that other files use, and leaves their uploads with them', async () => {
  const runs = new ClassRuns('id,name,login\n1,Ann Ash,s1\n2,Bob Birch,s2')
  writeFiles(runs.path(''), {
    'week/s1/gossip.ts': gossipWith('deliver'),
    'week/s2/gossip.ts': gossipWith('spread'),
    'talks.csv': 'id,grade\ns1,10\ns2,20',
  })
  await runs.gradeFile(`${talk(20)}\n  week: { labs: 03-gossip, submissions: week }`)
  const before = { talk: runs.byId('talk'), week: runs.byId('week') }
  for (const [ann, bob] of [
    ['', ''],
    ['1', '2'],
  ]) {
    runs.setRoster(`id,name,login,formerly\n1,Ann Ash,s2,${ann}\n2,Bob Birch,s1,${bob}`)
    const { exitCode } = await runs.gradeFile()
    expect({ exitCode, grades: runs.byId('grade') }).toEqual({ exitCode: 1, grades: { 1: '', 2: '' } })
  }
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\ns2,10\ns1,20' })
  for (const _run of ['answered', 'repeated']) {
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
    expect({ talk: runs.byId('talk'), week: runs.byId('week') }).toEqual(before)
  }
})

it("asks until it knows that two students resubmitted each other's code, and then counts their best versions", async () => {
  const runs = new ClassRuns('id\nann\nbob')
  const submit = (day: number, tasks: Record<string, string>): void => {
    for (const [id, task] of Object.entries(tasks)) {
      const date = new Date(Date.UTC(2026, 10, day))
      writeFiles(runs.path('week'), { [`${id}/gossip.ts`]: gossipWith(task) })
      utimesSync(runs.path(`week/${id}/gossip.ts`), date, date)
    }
  }
  submit(1, { ann: 'deliver', bob: 'spread' })
  await runs.gradeFile(`roster: roster.csv
late: { rate: 50%/day }
assignments:
  week: { labs: 03-gossip, due: 2026-11-02, submissions: week, anyway: true }`)
  submit(9, { ann: 'spread', bob: 'deliver' })
  for (const _run of ['first', 'repeated']) {
    const { exitCode, output } = await runs.gradeFile()
    expect({ exitCode, grades: runs.byId('grade') }).toEqual({ exitCode: 1, grades: { ann: '', bob: '' } })
    expect(questionsIn(output)).toEqual([
      { heading: expect.stringContaining("each other's earlier code"), items: ['ann: 03-gossip', 'bob: 03-gossip'] },
    ])
  }
  for (const roster of ['id,submission\nann,ann\nbob,bob', 'id\nann\nbob']) {
    runs.setRoster(roster)
    // Ann's better version is only late by its file date.
    for (const id of questionIds((await runs.gradeFile()).output)) await runs.answer(id)
    const { exitCode } = await runs.gradeFile()
    expect({ exitCode, grades: runs.byId('week') }).toEqual({ exitCode: 0, grades: { ann: '10', bob: '15' } })
  }
})
