import type { ClassTerms } from '../grades/class-terms.ts'
import type { ManualGrade } from '../grades/student-grade.ts'
import { listStudents, studentWithId, type Student } from '../roster/student.ts'
import type { ClassHistory, FormerStudent, StoredClass } from './history.ts'
import { matchRosters } from './match-rosters.ts'

/** How the list of students changed since the previous run. */
export interface StudentMoves {
  readonly renamed: readonly { readonly before: Student; readonly after: Student }[]
  readonly departed: readonly FormerStudent[]
}

/** Returns a function that maps a student from any earlier roster of the class to their row in the new roster. */
export function studentFinder(
  earlier: StoredClass | undefined,
  roster: readonly Student[],
): (student: Student) => Student | undefined {
  const previous = matchRosters(earlier?.terms.roster ?? [], roster)
  const taken = new Set(previous.values())
  const returned = matchRosters(
    earlier?.history.formerStudents.map(({ student }) => student) ?? [],
    roster.filter((student) => !taken.has(student)),
  )
  const pairs = new Map([...returned, ...previous].map(([before, after]) => [keyOf(before), after]))
  return (student) => pairs.get(keyOf(student))
}

/**
 * Moves manual grades and grade history to the students' new IDs.
 *
 * @param owners the students of each submission, according to the new roster
 */
export function moveRecords(
  earlier: StoredClass | undefined,
  terms: Pick<ClassTerms, 'roster' | 'submissions'>,
  owners: ReadonlyMap<string, readonly Student[]>,
): StudentMoves & Pick<StoredClass, 'manualGrades'> & Pick<ClassHistory, 'students' | 'formerStudents'> {
  if (earlier === undefined) return { renamed: [], departed: [], manualGrades: [], students: [], formerStudents: [] }
  const students = listStudents(terms)
  const findInRoster = studentFinder(earlier, terms.roster ?? [])
  // Without a roster, a student's ID is the name of their submission, so the submission links the two runs.
  const find = (student: Student): Student | undefined => {
    if (terms.roster !== null) {
      return earlier.terms.roster === null
        ? (only(owners.get(student.id) ?? []) ?? findInRoster(student))
        : findInRoster(student)
    }
    const ownOrigins = earlier.history.origins.filter((origin) =>
      origin.owners.some((each) => keyOf(each) === keyOf(student)),
    )
    const names = ownOrigins.length > 0 ? ownOrigins.map(({ submission }) => submission) : [student.id]
    return only(students.filter(({ id }) => names.includes(id)))
  }

  const histories = new Map(earlier.history.students)
  const gradesByStudent = Map.groupBy(earlier.manualGrades, ({ student }) => student)
  const recordOf = (student: Student): FormerStudent => ({
    student,
    setMarks: gradesByStudent.get(student.id) ?? [],
    history: histories.get(student.id),
  })
  const previous = listStudents(earlier.terms)
  // Earlier releases left manual grades under IDs that the roster no longer used.
  const orphans = [...gradesByStudent.keys()]
    .filter((id) => !previous.some((each) => each.id === id))
    .map(studentWithId)
  const orphanMatches = matchRosters(orphans, students)
  const moves = [
    ...earlier.history.formerStudents.map((record) => ({ record, after: find(record.student), wasListed: false })),
    ...orphans.map((student) => ({ record: recordOf(student), after: orphanMatches.get(student), wasListed: false })),
    ...previous.map((student) => ({ record: recordOf(student), after: find(student), wasListed: true })),
  ]
  const found = moves.flatMap(({ record, after }) => (after === undefined ? [] : [{ ...record, after }]))
  const gone = moves.filter(({ after }) => after === undefined)
  return {
    renamed: found
      .filter(({ student, after }) => student.id !== after.id)
      .map(({ student, after }) => ({ before: student, after })),
    departed: gone.flatMap(({ record, wasListed }) => (wasListed ? [record] : [])),
    manualGrades: latestManualGrades(
      found.flatMap(({ setMarks, after }) => setMarks.map((grade) => ({ ...grade, student: after.id }))),
    ),
    students: [
      ...new Map(found.flatMap(({ history, after }) => (history === undefined ? [] : [[after.id, history] as const]))),
    ],
    formerStudents: gone.map(({ record }) => record),
  }
}

/** Keeps only the most recent manual grade for each student and lab. */
export function latestManualGrades(grades: readonly ManualGrade[]): ManualGrade[] {
  const oldestFirst = grades.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at))
  return [...new Map(oldestFirst.map((grade) => [JSON.stringify([grade.student, grade.lab]), grade])).values()]
}

function keyOf({ id, name, email }: Student): string {
  return JSON.stringify([id, name, email])
}

function only<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined
}
