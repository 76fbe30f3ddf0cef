import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { FrozenSheets } from '../../../../cli/class/exam/frozen-sheets.ts'
import { answerKey } from '../../../../cli/class/exam/sheet.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'

it("makes an exam's sheets once its lab is graded, and then weighs the answers into the grade", async () => {
  const runs = new ClassRuns('id\nann\nbob\n')
  const sheets = join(runs.out, 'exams/midterm/sheets.html')
  await runs.gradeFile(`roster: roster.csv
assignments:
  week-3: { labs: [03-gossip], submissions: week-3, weight: 1 }
  midterm: { exam: [03-gossip], answers: midterm.csv, weight: 3 }`)
  expect(existsSync(sheets)).toBe(false)

  writeFiles(runs.path('week-3'), { 'ann/gossip.ts': gossipWith('deliver'), 'bob/gossip.ts': gossipWith('spread') })
  await runs.gradeFile()
  expect(existsSync(sheets)).toBe(true)
  expect(runs.byId('grade')).toEqual({ ann: '10', bob: '15' })

  const key = answerKey(new FrozenSheets({ out: runs.out, name: 'midterm' }).find('ann')!)
  writeFiles(runs.path(''), { 'midterm.csv': `id,q1,q2,q3,q4,q5,q6\nann,${key.slice(0, 5).join()},` })
  expect((await runs.gradeFile()).output).toContain('class set bob midterm POINTS')
  expect(runs.byId('grade')).toEqual({ ann: '65', bob: '3.75' })
})

it('says so if an exam has no questions that work on paper, and leaves it out of the grade', async () => {
  const runs = new ClassRuns('id\nann\nbob\n')
  writeFiles(runs.path('week'), { 'ann/gossip.ts': gossipWith('deliver'), 'bob/gossip.ts': gossipWith('spread') })
  const classFile = `roster: roster.csv
assignments:
  week: { labs: [03-gossip, 08b-scoring], submissions: week, weight: 1 }`
  await runs.gradeFile(classFile)
  const before = runs.byId('grade')

  writeFiles(runs.path(''), { 'final.csv': 'id,q1,q2,q3,q4,q5,q6\nann,A,1,B,C,2,D' })
  const { output, exitCode } = await runs.gradeFile(`${classFile}
  final: { exam: [08b-scoring], answers: final.csv, weight: 3 }`)
  expect(output).toContain("final: Couldn't make any sheets for 08b-scoring")
  expect(exitCode).toBe(1)
  expect(runs.byId('grade')).toEqual(before)
})
