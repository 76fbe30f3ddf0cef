import { existsSync, rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { FrozenSheets } from '../../../cli/class/exam/frozen-sheets.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { studentOf } from '../support/class-data.ts'
import { ClassRuns, type RunResult } from '../support/class-runs.ts'
import { writeFiles } from '../support/class.ts'
import { freezeSheets, sheetOf } from '../support/exam-sheets.ts'
import { gossipWith } from '../support/graded-class.ts'

const classFile = `roster: roster.csv
assignments:
  week: { labs: [03-gossip], submissions: week }
  talk: { grades: talks.csv, outOf: 20 }`

function createClass(): ClassRuns {
  const runs = new ClassRuns('id,name\nann,Ann Ash\nbob,Bob Birch')
  const work = { 'week/ann/gossip.ts': gossipWith('deliver'), 'week/bob/gossip.ts': gossipWith('spread') }
  writeFiles(runs.path(''), { ...work, 'talks.csv': 'id,grade\nann,18\nbob,10', 'class.yaml': classFile })
  return runs
}

function merge(runs: ClassRuns, ...folders: string[]): Promise<RunResult> {
  return runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
}

describe('merging copies of a class', () => {
  /** Both copies start with a manual grade of 50 for Ann's lab. */
  async function createCopies(): Promise<[ClassRuns, ClassRuns]> {
    const one = createClass()
    const two = new ClassRuns()
    await one.gradeFile()
    await one.set('ann', '50')
    copyDirectory(one.path(''), two.path(''))
    return [one, two]
  }

  it('refuses a removal that competes with a change, until the suggested command has been run', async () => {
    const [one, two] = await createCopies()
    await one.set('ann', 'none')
    await one.gradeFile()
    await two.set('ann', '66')
    await expect(merge(one, two.out)).rejects.toMatchObject({
      exitCode: 1,
      fix: expect.stringContaining(`npx peerlab class set ann 03-gossip none --out "${two.out}"`),
    })
    await two.set('ann', 'none')
    await merge(one, two.out)
    expect(one.byId('week')).toEqual({ ann: '10', bob: '15' })
  })

  it("adds an old copy's changes under the new names, and keeps the newer grades", async () => {
    const [one, two] = await createCopies()
    await two.set('bob', '20', 'talk')
    await two.gradeFile()
    await one.set('ann', '2', 'talk')
    await merge(two, one.out)
    await one.set('ann', 'none', 'talk')
    one.setRoster('id,name\nann,Ann Ash\ns2,Bob Birch')
    writeFiles(one.path(''), { 'talks.csv': 'id,grade\nann,19\ns2,10' })
    await one.gradeFile(classFile.replace('talk:', 'demo:'))
    await merge(one, two.out)
    expect(one.byId('demo')).toEqual({ ann: '95', s2: '100' })
  })

  it("continues in a new directory, with each copy's manual grades and exam sheets", async () => {
    const [one, two] = await createCopies()
    await two.set('bob', '70')
    freezeSheets({ out: one.out, name: 'exam' }, sheetOf(studentOf('ann', { name: 'Ann Ash' }), 'AAAAAA'))
    freezeSheets({ out: two.out, name: 'exam' }, sheetOf(studentOf('bob', { name: 'Bob Birch' }), 'BBBBBB'))
    const merged = createClass()
    await merge(merged, one.out, two.out)
    await merge(merged, one.out, two.out)
    expect(new FrozenSheets({ out: merged.out, name: 'exam' }).all()).toHaveLength(2)
    writeFiles(merged.path(''), { 'exam.csv': 'id,q1,q2,q3,q4,q5,q6\nann,A,A,A,A,A,A\nbob,B,B,B,A,A,A' })
    const { output } = await merged.gradeFile(`${classFile}\n  exam: { exam: [03-gossip], answers: exam.csv }`)
    expect(output).toMatch(/^Nothing new to grade/m)
    expect(merged.byId('week')).toEqual({ ann: '50', bob: '70' })
    expect(merged.byId('exam')).toEqual({ ann: '100', bob: '50' })
  })

  it('refuses different sheets for one student', async () => {
    const [one, two] = await createCopies()
    const sheet = sheetOf(studentOf('ann'), 'AAAAAA')
    freezeSheets({ out: one.out, name: 'exam' }, sheet)
    freezeSheets({ out: two.out, name: 'exam' }, { ...sheet, code: 'OTHER' })
    await expect(merge(one, two.out)).rejects.toThrow('ann has different exam sheets')
  })
})

it('refuses shards whose student IDs disagree, and writes nothing', async () => {
  const runs = createClass()
  rmSync(runs.path('talks.csv'))
  await runs.gradeFile(classFile, { out: runs.path('a'), shard: '1/2' })
  runs.setRoster('id,name\nbob,Ann Ash\nann,Bob Birch')
  await runs.gradeFile(classFile, { out: runs.path('b'), shard: '2/2', anyway: true })
  await expect(merge(runs, runs.path('a'), runs.path('b'))).rejects.toThrow('have different rosters')
  expect(existsSync(runs.out)).toBe(false)
})
