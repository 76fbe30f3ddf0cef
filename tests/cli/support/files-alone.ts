/** Compares a random term's grades with those of the same files in an empty results directory. */
import assert from 'node:assert/strict'
import { readStoredClass } from '../../../cli/class/history/state.ts'
import { readEntries } from './follow-advice.ts'

/** Throws unless the last run has named each student whose grade differs. Returns those students. */
export async function checkFilesAlone({ model, directory }, output: string): Promise<number[]> {
  const { settings, uploads } = readStoredClass(directory.at(directory.names.results))
  // The files may still use a former name, which only the stored class can follow.
  if (settings.roster.some(({ earlierRows }) => earlierRows)) return []
  const fresh = await directory.gradeAlone()
  if (fresh === undefined) return []
  const actual = directory.readCsv('gradebook.csv')
  const weeks = model.listed.filter(({ work }) => work)
  const absentLine = settings.summary.find((line) => line.startsWith('Keeping earlier work')) ?? ''
  return model.enrolled.filter((student) => {
    const { id } = model.students[student]
    const team = weeks.flatMap((week) => model.teamOf(week, student)).map((each) => model.students[each].id)
    const own = uploads.filter(({ owners }) => owners.some((owner) => team.includes(owner.id)))
    const hasManualGrade = model.listed.some(({ manualGrades }) => student in manualGrades)
    if (hasManualGrade || own.some(({ firstSubmitted }) => firstSubmitted.setWhile)) return false
    const [cells, freshCells] = [actual, fresh].map((rows) =>
      weeks.map(({ name }) => Number(rows.find((row) => row.id === id)[name])).join(),
    )
    if (cells === freshCells || own.some(({ submission }) => absentLine.includes(submission))) return false
    const isListed = readEntries(model, output).some(
      (entry) => entry.student === student && (entry.isQuestion || entry.text.includes("today's files alone")),
    )
    assert(
      isListed || /^Listed for review earlier.*/m.exec(output)?.[0].includes(`(${id})`),
      `${model.nameInStory(student)} has ${cells}, but ${freshCells} from the files alone, and isn't named:\n${output}`,
    )
    return true
  })
}

/** Grades the wrong code, puts the right code back, and then takes the steps that should count only today's files. */
export async function checkCodeSlip(run, slip): Promise<void> {
  const { model, directory } = run
  const putRight = model.assignments[slip.assignment].work.mixUpCode(slip)
  if (putRight === undefined) return
  model.tell(slip)
  await directory.grade()
  putRight()
  let options = {}
  for (let runs = 0; runs < 12; runs++) {
    const { output } = await directory.grade([], [], options)
    // That question names both students, and withholds their grades.
    if (output.includes("each other's earlier code")) return
    if ((await checkFilesAlone(run, output)).length === 0) return
    const resets = Array.from(
      output.matchAll(/today's files, grade again with --reset-times (\S+)/g),
      ([, which]) => which,
    )
    const [, student, lab] = /^ +npx peerlab class withdraw (\S+) (\S+)/m.exec(output) ?? []
    if (student === undefined && resets.length === 0) return
    if (student) directory.withdraw(student, lab)
    options = resets.length > 0 ? { resetTimes: resets.join('\n') } : {}
    model.tell({ what: `== Grade after withdrawing ${student} ${lab}`, ...options })
  }
  assert.fail("The steps in the review list never give the grades of today's files.")
}
