import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { foldCase, nameKey, nameRotations } from '../roster/name-keys.ts'
import type { Student } from '../roster/student.ts'
import { printableSheets } from './exam-files.ts'
import { normalizeAnswer, readAnswers, type AnswerRow } from './read-answers.ts'
import { answerKey, maxWhyPoints, type ExamLocation, type Sheet } from './sheet.ts'

export interface ExamScore {
  readonly points: number
  /** One point per question, plus the why question's points if the examiner graded it. */
  readonly max: number
  readonly answers: readonly { readonly given: string; readonly expected: string; readonly isCorrect: boolean }[]
  readonly why?: number
}

export interface ExamResults {
  /** Keyed by student ID. */
  readonly scores: Map<string, ExamScore>
  /** The IDs of the students who have a sheet but no row, or only an empty one. */
  readonly absent: string[]
  /** Rows that the instructor has to correct. A student who has a problem has no score. */
  readonly problems: { readonly student?: string; readonly message: string }[]
  readonly notes: string[]
}

/** Grades a CSV file against the frozen keys. Throws a `UsageError` if the file or its header is unusable. */
export function gradeExam(exam: ExamLocation, students: readonly Student[], file: string): ExamResults {
  const sheets = new Map(printableSheets(exam, students).map((sheet) => [sheet.student.id, sheet]))
  const { rows, unusedColumns } = readAnswers(file)
  const filled = rows.filter(({ answers, why }) => [...answers, why].some((cell) => cell !== ''))
  const matched = filled.map((row) => ({ ...row, owners: findOwners(row, students, sheets) }))
  const results: ExamResults = { scores: new Map(), absent: [], problems: [], notes: [] }
  for (const { line, identifiers, sheet } of matched.filter(({ owners }) => owners.length === 0)) {
    const label = safeLine(identifiers.join(', ') || sheet)
    results.problems.push({
      message: `${file}, line ${line}: No student matches "${label}". Use an ID from the roster.`,
    })
  }
  for (const { id } of students) {
    const [row, ...repeats] = matched.filter(({ owners }) => owners.includes(id))
    if (row === undefined) {
      if (sheets.has(id)) results.absent.push(id)
      continue
    }
    const place = `${file}, line ${row.line}`
    const problem = findProblem(row, repeats, sheets.get(id))
    if (problem === undefined) {
      const score = scoreRow(row, sheets.get(id)!)
      results.scores.set(id, score)
      results.notes.push(...invalidAnswers(score).map((note) => `${place}: ${note}`))
    } else {
      results.problems.push({ student: id, message: `${place}: ${problem}` })
    }
  }
  const withoutSheet = students.map(({ id }) => id).filter((id) => !sheets.has(id))
  if (withoutSheet.length > 0) {
    results.notes.push(`${exam.name}: There's no sheet, and so no grade, for ${formatNames(withoutSheet)}.`)
  }
  const withoutWhy = [...results.scores].filter(([, { why }]) => why === undefined).map(([id]) => id)
  if (withoutWhy.length > 0 && withoutWhy.length < results.scores.size) {
    results.notes.push(`${file} has no "why" points for ${formatNames(withoutWhy)}, so only their other answers count.`)
  }
  if (unusedColumns.length > 0) results.notes.push(`Ignored these columns in ${file}: ${formatNames(unusedColumns)}.`)
  return results
}

interface MatchedRow extends AnswerRow {
  /** The IDs of the students whose row it could be. */
  readonly owners: readonly string[]
}

/** Returns the students whom all of the row's cells agree on or, if the cells disagree, everyone they name. */
function findOwners(row: AnswerRow, students: readonly Student[], sheets: ReadonlyMap<string, Sheet>): string[] {
  const byCode = students.filter(({ id }) => sheets.get(id)?.code === row.sheet.toUpperCase())
  const claims = [...row.identifiers.map((cell) => findStudents(cell, students)), byCode].filter(
    ({ length }) => length > 0,
  )
  const named = [...new Set(claims.flat())]
  const agreed = named.filter((student) => claims.every((claim) => claim.includes(student)))
  return (agreed.length > 0 ? agreed : named).map(({ id }) => id)
}

function findStudents(cell: string, students: readonly Student[]): Student[] {
  const exact = students.filter(({ id, email, name }) => [id, email, name].map(foldCase).includes(foldCase(cell)))
  const key = nameKey(cell)
  if (exact.length > 0 || key === '') return exact
  return students.filter(({ id, name, also = [] }) => [id, ...also, ...nameRotations(name)].map(nameKey).includes(key))
}

function findProblem(row: MatchedRow, repeats: readonly AnswerRow[], sheet: Sheet | undefined): string | undefined {
  const names = formatNames(row.owners)
  if (row.owners.length > 1) return `This row matches several students: ${names}. Correct its ID, name, or sheet code.`
  if (sheet === undefined) return `There's no sheet for ${names}, so these answers have no key. Check the ID.`
  const content = ({ answers, why }: AnswerRow): string => [...answers, why].map(normalizeAnswer).join('\n')
  const conflict = repeats.find((other) => content(other) !== content(row))
  if (conflict !== undefined) return `Line ${conflict.line} has different answers for ${names}. Delete one of the rows.`
  if (row.sheet !== '' && row.sheet.toUpperCase() !== sheet.code) {
    return (
      `The answers are for sheet "${safeLine(row.sheet)}", but the sheet for ${names} is ${sheet.code}. ` +
      'Correct the code, or restore the frozen-sheets directory that you printed from.'
    )
  }
  const why = Number(normalizeAnswer(row.why))
  if (why >= 0 && why <= maxWhyPoints) return undefined
  return `The "why" column has "${safeLine(row.why, 40)}". Enter the points from 0 to ${maxWhyPoints}, or leave it empty.`
}

function scoreRow(row: AnswerRow, sheet: Sheet): ExamScore {
  const answers = answerKey(sheet).map((expected, i) => {
    const given = normalizeAnswer(row.answers[i]!)
    return { given, expected, isCorrect: given === expected }
  })
  const points = answers.filter(({ isCorrect }) => isCorrect).length
  const why = normalizeAnswer(row.why)
  if (why === '') return { points, max: answers.length, answers }
  return { points: points + Number(why), max: answers.length + maxWhyPoints, answers, why: Number(why) }
}

/** An answer of the wrong kind may be what the student wrote, but it may also have been typed in the wrong column. */
function invalidAnswers({ answers }: ExamScore): string[] {
  return answers.flatMap(({ given, expected }, i) => {
    const isNumeric = /^\d+$/.test(expected)
    if (given === '' || (isNumeric ? /^\d+$/ : /^[A-E]$/).test(given)) return []
    return `Question ${i + 1} needs ${isNumeric ? 'a whole number' : 'a letter from A to E'}, so "${safeLine(given, 40)}" counts as wrong.`
  })
}
