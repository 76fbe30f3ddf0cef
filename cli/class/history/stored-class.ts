import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { LabReport } from '../../grading/report.ts'
import type { ClassTerms } from '../grades/class-terms.ts'
import type { ClassGrades, GradeInputs } from '../grades/compute-grades.ts'
import { findOwnership } from '../grades/ownership.ts'
import { listStudents } from '../roster/student.ts'
import { legacyExports } from './platform-grades.ts'
import { ClassState, stateFile } from './state.ts'
import type { StoredTerm } from '../term/assignment.ts'
import { combineGrades, gradeAssignments } from '../term/lab-grades.ts'
import { scoresOf } from './grade-changes.ts'
import { emptyHistory, type ClassHistory, type Origin } from './history.ts'
import { migrateAssignments } from '../../compat/migrate-assignments.ts'

/** Returns undefined if no class has been graded into this directory. */
export function readStoredClass(directory: string): StoredTerm | undefined {
  const path = join(directory, stateFile)
  if (!existsSync(path)) return undefined
  const state = ClassState.open(path)
  try {
    return storedClassIn(state)
  } finally {
    state.close()
  }
}

/** Returns undefined if the database is still empty. */
export function storedClassIn(state: ClassState): StoredTerm | undefined {
  const { terms, assignments, labSubmissions, manualGrades, history } = state
  if (terms === undefined) return undefined
  const stored = {
    terms,
    labSubmissions,
    manualGrades,
    history: history ?? { ...emptyHistory, origins: reconstructOrigins(terms) },
  }
  const term = assignments === undefined ? migrateAssignments(stored) : { ...stored, assignments }
  return history === undefined ? { ...term, history: reconstructHistory(state, term) } : term
}

/** Returns a function that looks up stored reports, and parses each one only once. */
export function storedReports(state: ClassState): GradeInputs['report'] {
  const reports = new Map<string, LabReport | undefined>()
  return (submission, lab) => {
    const key = JSON.stringify([submission, lab])
    if (!reports.has(key)) reports.set(key, state.result(submission, lab)?.report)
    return reports.get(key)
  }
}

/** Returns the grades for all labs, without those that the instructor entered on the platform. */
export function storedGrades(state: ClassState, term: StoredTerm): ClassGrades {
  return combineGrades(term, gradeAssignments(term, storedReports(state)))
}

function reconstructOrigins(terms: ClassTerms): Origin[] {
  const { roster, submissions, asked } = terms
  const owners = roster === null ? undefined : findOwnership(terms, submissions, listStudents(terms)).owners
  const returns = new Map(terms.returns)
  return submissions.map((submission) => ({
    submission,
    download: asked?.submissions,
    owners: owners?.get(submission) ?? [],
    returnTo: returns.get(submission),
  }))
}

/** Earlier releases kept no history, but we can recompute the gradebooks that they last wrote from their database. */
function reconstructHistory(state: ClassState, term: StoredTerm): ClassHistory {
  const { sheet } = term.terms
  const published = state.written.length === 0 ? [] : storedGrades(state, term).all
  return {
    ...term.history,
    students: published.map((grade) => [grade.student.id, { ...scoresOf(grade), ...legacyExports(sheet, grade) }]),
  }
}
