import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { FrozenSheets } from '../../../../cli/class/exam/frozen-sheets.ts'
import { oralSheets, saveOralSheet } from '../../../../cli/class/exam/oral-exams.ts'
import { prepareExam } from '../../../../cli/class/exam/prepare-exam.ts'
import { answerKey } from '../../../../cli/class/exam/sheet.ts'
import type { Message } from '../../../../cli/class/messages/message.ts'
import { studentWithId } from '../../../../cli/class/roster/student.ts'
import { readKey } from '../../../../cli/grading/key.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { captureOutput } from '../../support/class.ts'
import { codeFromHints, sampleSheet } from '../../support/sample-sheets.ts'
import { releaseTest } from '../../../support/sample.ts'

const lab = '03-gossip'
const gossip = codeFromHints(lab)

function prepare(runs: ClassRuns, code: Readonly<Record<string, string>>): Promise<Message[]> {
  const candidates = Object.entries(code).map(([id, text]) => ({
    student: studentWithId(id),
    labs: [lab],
    work: [{ submission: id, lab, files: [{ path: 'gossip.ts', text }] }],
  }))
  const { signal } = new AbortController()
  return prepareExam(captureOutput().context, {
    out: runs.out,
    name: 'midterm',
    candidates,
    key: readKey(runs.writeKey()),
    jobs: 1,
    signal,
  })
}

releaseTest(
  'a resubmission changes no sheet, and a late joiner whose code hangs gets the provided listing',
  async () => {
    const runs = new ClassRuns()
    const store = new FrozenSheets({ out: runs.out, name: 'midterm' })
    await prepare(runs, { bob: gossip })
    const printed = store.find('bob')!
    expect(printed.parts).toMatchObject([{ isProvided: false }])
    const notes = await prepare(runs, { ann: 'export class Gossip { onStart() { for (;;); } }', bob: `\n${gossip}` })
    expect(store.find('bob')).toEqual(printed)
    expect(store.find('ann')!.parts).toMatchObject([{ isProvided: true }])
    expect(notes).toMatchObject([
      { text: "These students' sheets include a reference solution: ann." },
      { text: expect.stringContaining("Kept these students' sheets"), student: { id: 'bob' } },
    ])
  },
)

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
