/** Ann has done everything. Bob has done nothing, and a cell may say why. */
import { describe, expect, it } from 'vitest'
import { ClassState, stateFile } from '../../../../cli/class/history/state.ts'
import { digest } from '../../../../cli/class/messages/message.ts'
import { studentOf } from '../../support/class-data.ts'
import { ClassRuns, questionIds, type RunResult } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { answer, questionsIn } from '../../support/platform-class.ts'

const work = { 'ann/gossip.ts': gossipWith('deliver') }
const aboutBob = (cell: string) => [
  [expect.stringContaining('may be excused'), expect.stringContaining(`bob: "${cell}"`)],
]

function gradeWith(runs: ClassRuns, assignment: string, text: string): Promise<RunResult> {
  writeFiles(runs.path('work'), work)
  writeFiles(runs.path(''), { 'own.csv': text })
  return runs.gradeFile(`roster: roster.csv\nassignments:\n  ${assignment}`)
}

describe("an assignment's roster", () => {
  const week = 'week: { labs: [03-gossip], due: 2026-11-02, submissions: work, roster: own.csv }'

  it.each([
    ['excused', 'no', 'yes'],
    ['Exempt?', '', 'x'],
    ['notes', 'good', 'sick, has a note'],
    ['Bemerkung', '', 'entschuldigt'],
  ])('with the column %j, and the cells %j and %j, raises a question', async (header, ann, bob) => {
    const runs = new ClassRuns('id\nann\nbob')
    const result = await gradeWith(runs, week, `id,${header}\nann,${ann}\nbob,"${bob}"`)
    expect([questionsIn(result), runs.byId('week')]).toEqual([aboutBob(bob), { ann: '10', bob: '' }])
  })

  it('gives the 0 after "keep", and no grade once the class file excuses the student', async () => {
    const runs = new ClassRuns('id\nann\nbob')
    await answer(runs, await gradeWith(runs, week, 'id,excused\nbob,yes'), 'keep')
    expect(runs.byId('week').bob).toBe('0')
    const { exitCode } = await gradeWith(runs, week.replace(' }', ', excused: [bob] }'), 'id,excused\nbob,since May')
    expect([exitCode, runs.byId('week').bob]).toEqual([0, ''])
  })

  it('raises none for a remark about a student who has points', async () => {
    const runs = new ClassRuns('id\nann\nbob')
    expect((await gradeWith(runs, week, 'id,notes\nann,was sick\nbob,')).exitCode).toBe(0)
  })
})

it("asks about the class's roster, also without a class file", async () => {
  const runs = new ClassRuns('id,excused\nann,\nbob,yes')
  expect(questionsIn(await runs.grade('work', work))).toEqual(aboutBob('yes'))
})

it('applies "keep" to later labs without a class file, but only for a roster with the same name', async () => {
  const text = 'id,notes\nann,\nbob,sick'
  const runs = new ClassRuns(text)
  await answer(runs, await runs.grade('work', work), 'keep')
  const later = { 'ann/discovery.ts': 'export class Discovery {}' }
  expect(questionsIn(await runs.grade('later', later, { labs: '02-discovery' }))).toEqual([])
  writeFiles(runs.path(''), { 'later.csv': text })
  const result = await runs.grade('later', {}, { labs: '02-discovery', roster: runs.path('later.csv') })
  expect(questionsIn(result)).toEqual(aboutBob('sick'))
})

describe("the class's roster", () => {
  const talk = 'talk: { grades: own.csv, outOf: 20 }'
  const withBoard = `${talk}\n  board: { grades: own.csv, outOf: 20 }`
  const grade = (runs: ClassRuns, assignments = talk) => gradeWith(runs, assignments, 'id,grade\nann,20\nbob,0')
  const classWith = (header: string, bob: string) => new ClassRuns(`id,${header}\nann,\nbob,${bob}`)

  it.each([
    ['group', 'Mitigators'],
    ['program', 'Medical Informatics'],
    ['Studiengang', 'Krankenpflege'],
    ['Fee waiver', 'yes'],
    ['Tuition', 'waived'],
  ])('raises no question if the column %j has %j', async (header, cell) => {
    expect(questionsIn(await grade(classWith(header, cell)))).toEqual([])
  })

  it.each([
    ['program', 'excused'],
    ['notes', 'medical leave'],
    ['Waiver', 'yes'],
    ['Feedback', 'sick'],
    ['handed_in', 'excused'],
  ])('raises a question if the column %j has %j', async (header, cell) => {
    expect(questionsIn(await grade(classWith(header, cell)))).toEqual(aboutBob(cell))
  })

  const remark = 'was sick on the first day of the term, but has caught up with the class'

  async function keptClass(): Promise<{ runs: ClassRuns; id: string }> {
    const runs = classWith('notes,remarks', `"${remark}",`)
    const [id] = questionIds((await grade(runs)).output)
    await runs.answer(id)
    return { runs, id }
  }

  it('needs only one "keep" for later assignments too, until it is taken back', async () => {
    const { runs, id } = await keptClass()
    await grade(runs, withBoard)
    expect(runs.byId('board').bob).toBe('0')
    await runs.answer(id, 'none')
    expect(runs.byId('board').bob).toBe('')
  })

  it.each([
    ['the end of the cell changes', `"${remark}. Excused from the board",`],
    ['another cell may excuse the student', `"${remark}",excused`],
  ])('raises a new question after "keep" if %s', async (_, cells) => {
    const { runs } = await keptClass()
    runs.setRoster(`id,notes,remarks\nann,,\nbob,${cells}`)
    await grade(runs, withBoard)
    expect(runs.byId('board').bob).toBe('')
  })

  it('doesn\'t apply its "keep" to the same cell in an assignment\'s roster', async () => {
    const runs = classWith('notes', 'sick')
    await answer(runs, await grade(runs), 'keep')
    writeFiles(runs.path(''), { 'week.csv': 'id,notes\nbob,sick' })
    await grade(runs, `${talk}\n  week: { labs: [03-gossip], due: 2026-11-02, submissions: work, roster: week.csv }`)
    expect([runs.byId('talk').bob, runs.byId('week').bob]).toEqual(['0', ''])
  })

  it('applies a stored answer that names a grade to only that grade', async () => {
    const runs = classWith('notes', 'sick')
    await grade(runs)
    {
      using state = ClassState.open(runs.path(`grades/${stateFile}`))
      const term = state.read()
      const answers = [{ id: 'old', grade: 'talk', facts: digest(['excusal', '"sick" in "notes"']) }]
      const students = term.history.students.map(([id, history]) => [id, { ...history, answers }] as const)
      state.store({ ...term, history: { ...term.history, students } })
    }
    await grade(runs, withBoard)
    expect([runs.byId('talk').bob, runs.byId('board').bob]).toEqual(['0', ''])
  })
})

describe("an exam's row", () => {
  async function gradeExam(row: string) {
    const runs = new ClassRuns('id\nann\nbob')
    freezeSheets({ out: runs.out, name: 'exam' }, ...['ann', 'bob'].map((id) => sheetOf(studentOf(id), 'AAAAAA')))
    const text = `id,q1,q2,q3,q4,q5,q6,why,notes\nann,A,A,A,A,A,A,,good\nbob,${row}`
    const assignments =
      'week: { labs: [03-gossip], submissions: work }\n  exam: { exam: [03-gossip], answers: own.csv }'
    return [questionsIn(await gradeWith(runs, assignments, text)), runs.byId('exam').bob]
  }

  it.each([
    ['excused', 'excused'],
    ['away,away,away,away,away,away', 'away'],
    [',,,,,,,sick', 'sick'],
  ])('%j raises a question', async (row, cell) => {
    expect(await gradeExam(row)).toEqual([aboutBob(cell), ''])
  })

  it('of dashes still counts as absent', async () => {
    expect(await gradeExam('-,-,-,-,-,-')).toEqual([[], '0'])
  })

  it('raises a question if a decimal comma may have split its points for "why"', async () => {
    expect(await gradeExam('A,A,A,A,A,A,1,5')).toEqual([
      [[expect.stringContaining('decimal comma'), expect.stringContaining('has 1 for "why", or else 1,5')]],
      '',
    ])
  })

  it.each([
    ['2,14', 0],
    ['2,14,', 1],
    ['2,25', 1],
    ['2,67', 1],
  ])('that ends in %j raises %i questions about a decimal comma', async (end, count) => {
    const [questions] = await gradeExam(`A,A,A,A,A,A,${end}`)
    expect(questions).toHaveLength(count)
  })
})
