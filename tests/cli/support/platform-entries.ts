/** Checks what a random term makes of the entries that Canvas and the instructor put in its gradebook. */
import assert from 'node:assert/strict'
import { answerAll, checkRun } from './open-questions.ts'
import { letterScales } from './random-term.ts'

const raising = ['150.00', 'EX', 'N/A']

/** Answers every question, and then throws if an automatic zero or an unknown entry changes a term grade, or if a lower number raises one. */
export async function checkEntries(run, { entries, replacesEntries }): Promise<void> {
  const { model, directory, canvas } = run
  const readGrades = async (): Promise<(string | undefined)[]> => {
    checkRun(run, await directory.grade())
    await answerAll(run, replacesEntries ? 'replace' : 'keep')
    canvas.checkImports(directory.readImports())
    const rows = directory.readCsv('gradebook.csv')
    return model.students.map(({ id }) => rows.find((row) => row.id === id)?.grade)
  }
  canvas.importFiles(directory.readImports(), letterScales[model.rules.letters])
  const before = await readGrades()
  const columns = canvas.columns.filter(({ header, isOthers }) => !isOthers && !/grade\)? \(/.test(header))
  // A student who is still waiting for a lab's grade has a term grade without it, which a zero can lower.
  const rows = directory.readCsv('gradebook.csv')
  const isWaiting = (student: number): boolean =>
    model.listed.some(({ name }) => rows.find(({ id }) => id === model.students[student].id)[name] === '')
  for (const { cells } of columns.slice(0, 3)) for (const student of model.enrolled) cells[student] ??= '0.00'
  for (const { column, student, entry } of entries) {
    columns[column % columns.length].cells[student] = entry
    model.tell({ student, what: `has "${entry}" in ${columns[column % columns.length].header}` })
  }
  const after = await readGrades()
  for (const student of model.enrolled.filter((each) => before[each])) {
    const own = entries.filter((each) => each.student === student).map(({ entry }) => entry)
    if (own.some((entry) => raising.includes(entry))) continue
    const mayFall = own.includes('0.00') || isWaiting(student)
    const isRight = mayFall ? Number(after[student]) <= Number(before[student]) : after[student] === before[student]
    assert(isRight, `${model.nameInStory(student)}'s term grade went from ${before[student]} to ${after[student]}.`)
  }
}
