import { describe, expect, it } from 'vitest'
import { studentOf } from '../../support/class-data.ts'
import { ClassRuns, questionIds, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'

const names = { s1: 'Ann Ash', s2: 'Robert Birch', s3: 'Cem Cedar' }

describe.each([
  ['grades', 'grades: rows.csv, outOf: 6', 'grade', '6', ''],
  ['answers', 'exam: [03-gossip], answers: rows.csv', 'q1,q2,q3,q4,q5,q6', 'A,A,A,A,A,A', '0'],
])('a row of %s', (_, entry, header, fullPoints, withoutRow) => {
  async function grade(...rows: string[]) {
    const runs = new ClassRuns(['id,name', ...Object.entries(names)].join('\n'))
    const sheets = Object.entries(names).map(([id, name]) => sheetOf(studentOf(id, { name }), 'AAAAAA'))
    freezeSheets({ out: runs.out, name: 'test' }, ...sheets)
    writeFiles(runs.path(''), {
      'week/s1/gossip.ts': 'deliver',
      'rows.csv': [`id,name,${header}`, ...rows.map((row) => `${row},${fullPoints}`)].join('\n'),
    })
    const { output } = await runs.gradeFile(
      `roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], submissions: week }\n  test: { ${entry} }`,
    )
    return { runs, output }
  }

  it("withholds both students if it has one's ID and the other's surname, until the ID is confirmed", async () => {
    const { runs, output } = await grade('s1,Bob Birch', 's3,Cem Cedar')
    const found = 'rows.csv, line 2 has "Bob Birch" with the ID of Ann Ash (s1)'
    expect(questionsIn(output)).toMatchObject([
      { items: [expect.stringContaining(found), expect.stringContaining(found)] },
    ])
    expect(runs.byId('test')).toEqual({ s1: '', s2: '', s3: '100' })
    await runs.answer(questionIds(output)[0])
    expect(runs.byId('test')).toEqual({ s1: '100', s2: withoutRow, s3: '100' })
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
  })

  it("doesn't withhold the other student if they have a row of their own", async () => {
    const { runs } = await grade('s1,Bob Birch', 's2,Bob Birch', 's3,Cem Cedar')
    expect(runs.byId('test')).toEqual({ s1: '', s2: '100', s3: '100' })
  })

  it('counts with a nickname, or a name that is as much like its own student', async () => {
    const { runs } = await grade('s1,Ann Birch', 's2,Bobby', 's3,Cedar')
    expect(runs.byId('test')).toEqual({ s1: '100', s2: '100', s3: '100' })
  })
})
