import type { ClassSettings } from '../grades/class-settings.ts'
import type { ManualGrade } from '../grades/student-grade.ts'
import { identityKey } from '../roster/identity.ts'
import { listStudents, studentWithId, type Identity, type Student } from '../roster/student.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { ClassHistory, StudentRecord } from './history.ts'

/** How the list of students changed since the previous run. */
export interface StudentMoves {
  readonly renamed: readonly { readonly before: Student; readonly after: Student }[]
  readonly departed: readonly StudentRecord[]
}

/**
 * Returns a function that maps a student from any earlier roster of the class to their row in the new roster.
 *
 * @param roster as `identifyStudents` returns it
 */
export function studentFinder(roster: readonly Student[]): (student: Identity) => Student | undefined {
  const rows = new Map([
    ...roster.flatMap((row) => (row.earlierRows ?? []).map((identity) => [identityKey(identity), row] as const)),
    ...roster.map((row) => [identityKey(row), row] as const),
  ])
  return (student) => rows.get(identityKey(student))
}

/** Returns a function that finds the roster's rows for a submission's owners. */
export function ownerFinder(roster: readonly Student[]): (work: Pick<LabSubmission, 'owners'>) => Student[] {
  const findStudent = studentFinder(roster)
  return ({ owners = [] }) => owners.flatMap((owner) => findStudent(owner) ?? [])
}

/** Returns the records of the former students, and then those of the current ones. */
export function listRecords({ settings, manualGrades, history }: StoredTerm): StudentRecord[] {
  const histories = new Map(history.students)
  const grades = Map.groupBy(manualGrades, ({ student }) => student)
  const rows = new Map(listStudents(settings).map((student) => [student.id, student]))
  const current = [...new Set([...rows.keys(), ...grades.keys()])].map((id) => ({
    student: rows.get(id) ?? studentWithId(id),
    manualGrades: grades.get(id) ?? [],
    history: histories.get(id),
  }))
  return [...history.formerStudents, ...current]
}

/** Moves manual grades and grade history to the students' new IDs. */
export function moveRecords(
  earlier: StoredTerm | undefined,
  settings: Pick<ClassSettings, 'roster' | 'submissions' | 'owners'>,
): StudentMoves & Pick<StoredTerm, 'manualGrades'> & Pick<ClassHistory, 'students' | 'formerStudents'> {
  if (earlier === undefined) return { renamed: [], departed: [], manualGrades: [], students: [], formerStudents: [] }
  const students = listStudents(settings)
  const findRow = studentFinder(settings.roster ?? [])
  // Even if their row is unchanged, a student who is in question has to stay on record until the question is settled.
  const findInRoster = (student: Student): Student | undefined => {
    const row = findRow(student)
    return row?.mightBe !== undefined && student.mightBe === undefined ? undefined : row
  }
  const owners = new Map(settings.owners)
  const withIds = (ids: readonly string[] = []): Student | undefined => {
    const [only, ...others] = students.filter(({ id }) => ids.includes(id))
    return others.length === 0 ? only : undefined
  }
  // Without a roster, a student's ID is the name of their submission, so the submission links the two runs.
  const find = (student: Student): Student | undefined => {
    if (settings.roster !== null)
      return (earlier.settings.roster === null ? withIds(owners.get(student.id)) : undefined) ?? findInRoster(student)
    const own = earlier.labSubmissions.filter((work) => work.owners?.map(identityKey).includes(identityKey(student)))
    return withIds(own.length > 0 ? own.map(({ submission }) => submission) : [student.id])
  }

  const moves = listRecords(earlier).map((record) => ({ record, after: find(record.student) }))
  // A row has no grades while its identity is in question, so its history must not replace the student's real one.
  const found = moves
    .flatMap(({ record, after }) => (after === undefined ? [] : [{ ...record, after }]))
    .sort((a, b) => Number(a.student.mightBe === undefined) - Number(b.student.mightBe === undefined))
  const candidates = new Set(students.flatMap(({ mightBe = [] }) => mightBe.map(identityKey)))
  const hasJustLeft = (record: StudentRecord): boolean =>
    record.student.mightBe === undefined &&
    !candidates.has(identityKey(record.student)) &&
    !earlier.history.formerStudents.includes(record)
  const gone = moves.filter(({ after }) => after === undefined).map(({ record }) => record)
  return {
    renamed: found
      .filter(({ student, after }) => student.id !== after.id)
      .map(({ student, after }) => ({ before: student, after })),
    departed: gone.filter(hasJustLeft),
    manualGrades: latestManualGrades(
      found.flatMap(({ manualGrades, after }) => manualGrades.map((grade) => ({ ...grade, student: after.id }))),
    ),
    students: [
      ...new Map(found.flatMap(({ history, after }) => (history === undefined ? [] : [[after.id, history] as const]))),
    ],
    formerStudents: gone.map((record) => ({ ...record, student: withoutClearedCell(record.student, students) })),
  }
}

/** Once a `formerly` cell has been cleared, the same value is a new answer. */
function withoutClearedCell(student: Student, roster: readonly Student[]): Student {
  const { formerly, isConfirmed: _isConfirmed, ...rest } = student
  return roster.some((row) => row.formerly === formerly) ? student : rest
}

/** Keeps only the most recent manual grade for each student and lab. */
export function latestManualGrades(grades: readonly ManualGrade[]): ManualGrade[] {
  const oldestFirst = grades.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at))
  return [...new Map(oldestFirst.map((grade) => [JSON.stringify([grade.student, grade.lab]), grade])).values()]
}
