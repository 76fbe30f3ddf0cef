import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { FrozenSheets } from '../../../../cli/class/exam/frozen-sheets.ts'
import { Examiner } from '../../../../cli/class/exam/examiner.ts'
import { makeSheet } from '../../../../cli/class/exam/make-sheet.ts'
import { answerKey, type Sheet } from '../../../../cli/class/exam/sheet.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { studentOf } from '../../support/class-data.ts'
import { ClassRuns, questionsIn, type RunResult } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'

const lab = '06a-multiaddr'
const classFile = `roster: roster.csv
assignments:
  week: { labs: [${lab}], submissions: week, anyway: true }
  midterm: { exam: [${lab}], answers: midterm.csv }`
const needsKey = expect.stringContaining('midterm: New exam sheets need a key')

/** Ann's lab earns 10 points. */
function createClass(roster = 'id\nann\n'): ClassRuns {
  const runs = new ClassRuns(roster)
  writeFiles(runs.path(''), { 'class.yaml': classFile, 'week/ann/multiaddr.ts': 'varint' })
  return runs
}

function sheetsOf({ out }: ClassRuns): Sheet[] {
  return new FrozenSheets({ out, name: 'midterm' }).all()
}

async function mergeShards(runs: ClassRuns, grade: (options: object) => Promise<unknown>): Promise<RunResult> {
  const folders = [runs.path('shard-1'), runs.path('shard-2')]
  for (const [i, out] of folders.entries()) await grade({ out, shard: `${i + 1}/2` })
  return runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
}

it('gives a student other answers under another key', async () => {
  const one = createClass()
  const two = createClass()
  one.writeKey('the key of one class')
  two.writeKey('the key of another class')
  for (const runs of [one, two]) await runs.gradeFile(`key: key\n${classFile}`)
  expect(answerKey(sheetsOf(one)[0]!)).not.toEqual(answerKey(sheetsOf(two)[0]!))
})

describe('without a key', () => {
  it.each([{}, { anyway: true }, { dryRun: true }])(
    'asks for one instead of making sheets, with %j',
    async (options) => {
      const runs = createClass()
      const { exitCode, output } = await runs.gradeFile(undefined, options)
      expect({ exitCode, sheets: sheetsOf(runs) }).toEqual({ exitCode: 1, sheets: [] })
      expect(questionsIn(output)).toMatchObject([{ heading: needsKey }])
    },
  )

  it('still writes the other grades', async () => {
    const runs = createClass()
    await runs.gradeFile()
    expect(runs.byId('grade')).toEqual({ ann: '10' })
  })

  it('only has a note while the exam waits for its lab', async () => {
    const runs = createClass()
    const result = await runs.gradeFile(classFile.replace(`exam: [${lab}]`, 'exam: [03-gossip]'))
    expect(result).toEqual({ exitCode: 0, output: needsKey })
  })

  it('makes no oral sheets', async () => {
    const runs = new ClassRuns('id\nann\n')
    const result = await runs.grade('in', { 'ann/multiaddr.ts': 'varint' }, { labs: lab, oralExams: true })
    expect(result).toEqual({ exitCode: 0, output: expect.not.stringMatching(/oral exam/i) })
    expect(existsSync(join(runs.out, 'frozen-sheets'))).toBe(false)
  })

  it("doesn't miss the oral sheets when it merges shards", async () => {
    const runs = new ClassRuns('id\nann\n')
    const grade = (options: object) =>
      runs.grade('in', { 'ann/multiaddr.ts': 'varint' }, { labs: lab, oralExams: true, ...options })
    expect(await mergeShards(runs, grade)).toMatchObject({ exitCode: 0 })
  })
})

describe('a class that printed its sheets without a key', () => {
  const header = 'id,sheet,q1,q2,q3,q4,q5,q6'

  function createPrinted(roster?: string): ClassRuns {
    const runs = createClass(roster)
    freezeSheets({ out: runs.out, name: 'midterm' }, sheetOf(studentOf('ann'), 'AAAAAA'))
    writeFiles(runs.path(''), { 'midterm.csv': `${header}\nann,,A,A,A,B,B,B` })
    return runs
  }

  it('grades the answers without a question', async () => {
    const runs = createPrinted()
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
    expect(runs.byId('midterm')).toEqual({ ann: '50' })
  })

  it('merges shards without a question', async () => {
    const runs = createPrinted()
    writeFiles(runs.path(''), { 'midterm.csv': header })
    await runs.gradeFile()
    expect(await mergeShards(runs, (options) => runs.gradeFile(undefined, options))).toMatchObject({ exitCode: 0 })
  })

  it("withholds only a late joiner's grade, and makes no sheet for them", async () => {
    const runs = createPrinted('id\nann\nbob\n')
    const { output } = await runs.gradeFile()
    expect(questionsIn(output)).toEqual([{ heading: needsKey, items: ['bob'] }])
    expect(runs.byId('grade')).toEqual({ ann: '30', bob: '' })
    expect(sheetsOf(runs)).toHaveLength(1)
  })

  it("doesn't ask about a late joiner who is excused", async () => {
    const runs = createPrinted('id\nann\nbob\n')
    expect(await runs.gradeFile(classFile.replace('midterm.csv', '$&, excused: [bob]'))).toMatchObject({ exitCode: 0 })
  })

  it('keeps its sheets when it gets a key', async () => {
    const runs = createPrinted()
    const printed = sheetsOf(runs)
    runs.writeKey()
    await runs.gradeFile(`key: key\n${classFile}`)
    expect(sheetsOf(runs)).toEqual(printed)
  })

  it('recovers a lost sheet from the code on the paper', async () => {
    const runs = createClass('id\nann\nbob\n')
    const examiner = new Examiner()
    const options = { examiner, name: 'midterm', key: undefined, signal: new AbortController().signal }
    const printed = await makeSheet({ student: studentOf('bob'), labs: [lab], work: [] }, options)
    await examiner.close()
    writeFiles(runs.path(''), { 'midterm.csv': `${header}\nbob,${printed.code},${answerKey(printed).join()}` })
    await runs.gradeFile()
    expect(runs.byId('midterm')).toEqual({ ann: '', bob: '100' })
  })
})
