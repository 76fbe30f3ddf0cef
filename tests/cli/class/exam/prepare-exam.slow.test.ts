import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { FrozenSheets } from '../../../../cli/class/exam/frozen-sheets.ts'
import { oralSheets, saveOralSheet } from '../../../../cli/class/exam/oral-exams.ts'
import { prepareExam } from '../../../../cli/class/exam/prepare-exam.ts'
import { answerKey } from '../../../../cli/class/exam/sheet.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { studentWithId } from '../../../../cli/class/roster/student.ts'
import { withdraw } from '../../../../cli/class/withdraw.ts'
import { codeFromHints, sampleSheet } from '../../../../tools/bench/exam/sample-sheets.ts'
import { ClassRuns, type RunResult } from '../../support/class-runs.ts'

const lab = '03-gossip'
const gossip = codeFromHints(lab)

function prepare(runs: ClassRuns, code: Readonly<Record<string, string>>): Promise<RunResult> {
  const candidates = Object.entries(code).map(([id, text]) => ({
    student: studentWithId(id),
    labs: [lab],
    work: [{ submission: id, lab, files: [{ path: 'gossip.ts', text }] }],
  }))
  const { signal } = new AbortController()
  return runs.run((context) =>
    prepareExam(context, { out: runs.out, name: 'midterm', candidates, key: undefined, jobs: 1, signal }),
  )
}

test('a resubmission changes no sheet, and a late joiner whose code hangs gets the provided listing', async () => {
  const runs = new ClassRuns()
  const store = new FrozenSheets({ out: runs.out, name: 'midterm' })
  await prepare(runs, { bob: gossip })
  const printed = store.find('bob')!
  expect(printed.parts).toMatchObject([{ isProvided: false }])
  const { output } = await prepare(runs, { ann: 'export class Gossip { onStart() { for (;;); } }', bob: `\n${gossip}` })
  expect(store.find('bob')).toEqual(printed)
  expect(store.find('ann')!.parts).toMatchObject([{ isProvided: true }])
  expect(output).toContain('Kept the exam sheets for bob,')
})

test('with flags, sheets follow the work through shards, a merge, and a withdrawal', async () => {
  const runs = new ClassRuns('id\nann\nbob\neve\n')
  const folders = [runs.path('1'), runs.path('2')]
  const files = { 'ann/gossip.ts': gossip, 'bob/gossip.ts': gossip }
  for (const [i, out] of folders.entries()) await runs.grade('in', files, { shard: `${i + 1}/2`, out, oralExams: true })
  expect(folders.map((folder) => oralSheets(folder).all().length)).toEqual([2, 1])
  await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
  expect(runs.read('oral-exams.html').match(/(?:Your|Provided) code:/g)).toEqual([
    'Your code:',
    'Your code:',
    'Provided code:',
  ])
  expect(runs.read('index.html')).toContain('href="oral-answers/bob.html"')

  await runs.run((context) => withdraw(context, { student: 'bob', out: runs.out }))
  expect(['ann', 'bob'].filter((id) => existsSync(join(runs.out, `oral-exams/${id}.html`)))).toEqual(['ann'])

  rmSync(oralSheets(folders[1]!).directory, { recursive: true })
  const { output, exitCode } = await runs.run((context) => mergeClasses(context, { folders, out: runs.path('again') }))
  expect(output.match(/The shard in .*/g)).toEqual([`The shard in ${folders[1]} didn't finish the oral exams for ann.`])
  expect(exitCode).toBe(3)
})

test("with flags, a sheet on newer labs keeps the earlier sheet's key", async () => {
  const { out } = new ClassRuns()
  const first = await sampleSheet('ann', { [lab]: gossip })
  saveOralSheet(out, first)
  saveOralSheet(out, { ...first, code: 'same labs' })
  saveOralSheet(out, { ...first, code: 'next lab', labs: ['04-partitions'], parts: [] })
  expect(oralSheets(out).all()).toMatchObject([
    { code: 'next lab', earlier: [{ code: first.code, answers: answerKey(first) }] },
  ])
})

test("the previous release's answers survive an upgrade", async () => {
  const runs = new ClassRuns()
  const page = '<title>Oral exam answers</title>'
  await runs.grade('in', { 'ann/gossip.ts': gossip })
  writeFileSync(join(runs.out, 'oral-answers.html'), page)
  await runs.grade('in')
  expect(runs.read('earlier-oral-answers.html')).toBe(page)
})
