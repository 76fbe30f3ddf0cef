/** Compares a random term's grades with those of the same files in an empty results directory. */
import assert from 'node:assert/strict'
import { readStoredClass } from '../../../cli/class/history/state.ts'
import { uploadId } from '../../../cli/class/history/upload-ids.ts'
import { checkCodeClaims } from './code-claims.ts'
import { readEntries } from './follow-advice.ts'

/** Throws unless the last run has named each student whose grade differs, and given them a step. */
export async function checkFilesAlone({ model, directory }, output: string): Promise<void> {
  const entries = readEntries(model, output)
  checkEntries(entries, output)
  const { settings, uploads } = readStoredClass(directory.at(directory.names.results))
  for (const entry of entries) checkCodeClaims(model, entry, uploads)
  // The files may still use a former name, which only the stored class can follow.
  if (settings.roster.some(({ earlierRows }) => earlierRows)) return
  const fresh = await directory.gradeAlone()
  if (fresh === undefined) return
  const actual = directory.readCsv('gradebook.csv')
  const weeks = model.listed.filter(({ work }) => work)
  const absentLine = settings.summary.find((line) => line.startsWith('Keeping earlier work')) ?? ''
  for (const student of model.enrolled) {
    const { id } = model.students[student]
    const team = weeks.flatMap((week) => model.teamOf(week, student)).map((each) => model.students[each].id)
    const own = uploads.filter(({ owners }) => owners.some((owner) => team.includes(owner.id)))
    const hasManualGrade = model.listed.some(({ manualGrades }) => student in manualGrades)
    if (hasManualGrade || own.some(({ firstSubmitted }) => firstSubmitted.setWhile)) continue
    const [cells, freshCells] = [actual, fresh].map((rows) =>
      weeks.map(({ name }) => Number(rows.find((row) => row.id === id)[name])).join(),
    )
    if (cells === freshCells || own.some(({ submission }) => absentLine.includes(submission))) continue
    const isListed = entries.some(
      (entry) => entry.student === student && (entry.isQuestion || entry.text.includes("today's files alone")),
    )
    assert(
      isListed || /^Listed for review earlier.*/m.exec(output)?.[0].includes(`(${id})`),
      `${model.nameInStory(student)} has ${cells}, but ${freshCells} from the files alone, and isn't named:\n${output}`,
    )
  }
}

function checkEntries(entries, output: string): void {
  const graded = entries.filter(({ status }) => status !== 'no grade yet')
  const grades = new Set(graded.map(({ student, status }) => `${student} ${status}`))
  assert(grades.size === graded.length, `A student has two entries for one lab:\n${output}`)
  for (const { text, isQuestion } of entries) {
    if (isQuestion) assert.doesNotMatch(text, /withdraw/)
    // An entry offers one withdrawal at a time.
    for (const [, id] of text.matchAll(/upload (\w+) is stored .* that code/g).take(1)) {
      const advice = isQuestion ? `upload ${id} needs no action unless it's the wrong file` : `--upload ${id}`
      assert(text.includes(advice), `The overwritten upload's entry lacks "${advice}":\n${text}`)
    }
    if (text.includes("today's files alone")) assert.match(text, /--upload|--set-time|--reset-times/)
  }
}

/** Grades the wrong code, puts the right code back, and then withdraws each upload that an entry offers to. */
export async function checkCodeSlip(run, slip): Promise<void> {
  const { model, directory } = run
  const putRight = model.assignments[slip.assignment].work.mixUpCode(slip)
  if (putRight === undefined) return
  model.tell(slip)
  model.showUploads()
  await directory.grade()
  putRight()
  model.showUploads()
  const readIds = (): string[] =>
    readStoredClass(directory.at(directory.names.results))
      .uploads.filter(({ missing }) => missing !== 'absent')
      .map(uploadId)
  const readGrades = (): string[] => directory.readCsv('gradebook.csv').map(({ grade }) => grade)
  let { output } = await directory.grade()
  for (let runs = 0; runs < 30; runs++) {
    // That question names both students, and withholds their grades.
    if (!output.includes("each other's earlier code")) await checkFilesAlone(run, output)
    const stored = readIds()
    const withdrawn = directory.withdraw(output)
    if (withdrawn === undefined) return
    const others = stored.filter((id) => id !== withdrawn.upload)
    assert.deepEqual(readIds(), others)
    const grades = readGrades()
    output = (await directory.grade()).output
    assert.deepEqual(readGrades(), grades, `The withdrawal gave other grades than the next run:\n${output}`)
  }
  assert.fail('The review list never stops offering to withdraw.')
}
