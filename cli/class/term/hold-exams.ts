import { join } from 'node:path'
import type { Context } from '../../shared/context.ts'
import { exitCodes } from '../../shared/failure.ts'
import { printableSheets } from '../exam/exam-files.ts'
import { examPaths } from '../exam/exam-paths.ts'
import { gradeExam, type ExamResults } from '../exam/grade-exam.ts'
import type { Candidate } from '../exam/make-sheet.ts'
import { prepareExam } from '../exam/prepare-exam.ts'
import type { ClassState } from '../history/state.ts'
import { storedGrades } from '../history/stored-class.ts'
import type { GradingPlan } from '../plan-grading.ts'
import { listStudents } from '../roster/student.ts'
import { labAssignments, type Assignment, type Score, type ScoredAssignment, type StoredTerm } from './assignment.ts'

/**
 * Makes the missing sheets for each exam whose labs have been graded, and stores the scores of each exam that has
 * answers. Returns lines for the instructor, and sets the exit code to 1 if they have to correct an exam or its answers.
 */
export async function holdExams(
  context: Context,
  plan: GradingPlan,
  state: ClassState,
  signal: AbortSignal,
): Promise<string[]> {
  const { term, out, key, jobs } = plan
  const notes: string[] = []
  const graded = new Map<Assignment, Assignment>()
  for (const exam of term.assignments) {
    if (exam.kind !== 'exam') continue
    const { name } = exam
    const answers = plan.answers.get(name)
    const awaited = findAwaited(exam, term)
    // A sheet never changes, so it must not be made before the student's code is in.
    if (awaited.length > 0 && exam.scores === null) {
      notes.push(`${name}: Waiting for ${awaited.join(', ')} before making the sheets.`)
      continue
    }
    await prepareExam(context, { out, name, candidates: findCandidates(exam, term, state), key, jobs, signal, answers })
    if (signal.aborted) return notes
    if (printableSheets({ out, name }, listStudents(term.terms)).length === 0) {
      notes.push(
        `${name}: Couldn't make any sheets for ${exam.labs.join(', ')}, so the exam wasn't graded. Labs 01 to 08 work best on paper.`,
      )
      process.exitCode ??= exitCodes.checksFailed
      continue
    }
    const results = answers === undefined ? undefined : gradeExam({ out, name }, listStudents(term.terms), answers)
    if (results === undefined || results.scores.size + results.problems.length === 0) {
      notes.push(`${name}: To print the sheets, open ${join(out, examPaths(name).sheets)}`)
      graded.set(exam, { ...exam, scores: null })
      continue
    }
    graded.set(exam, { ...exam, scores: toScores(results, exam.max) })
    notes.push(...results.notes, ...results.problems.map(({ message }) => message))
    if (results.problems.length > 0) process.exitCode ??= exitCodes.checksFailed
  }
  if (graded.size > 0) state.store({ ...term, assignments: term.assignments.map((each) => graded.get(each) ?? each) })
  return notes
}

/** Returns the assignments that the exam covers but that have no download yet, and the labs that no assignment has. */
function findAwaited({ labs }: ScoredAssignment, term: StoredTerm): string[] {
  const declared = labAssignments(term).filter(({ isOmitted }) => isOmitted !== true)
  const names = labs
    .filter((lab) => !term.terms.labs.includes(lab))
    .map((lab) => declared.find((each) => each.labs.includes(lab))?.name ?? `an assignment with ${lab}`)
  return [...new Set(names)]
}

function findCandidates({ labs }: ScoredAssignment, term: StoredTerm, state: ClassState): Candidate[] {
  const examined = term.labSubmissions.filter(({ lab, missing }) => labs.includes(lab) && missing === undefined)
  return storedGrades(state, term).all.map(({ student, sources }) => ({
    student,
    labs,
    work: examined.filter(({ submission, lab }) => sources[term.terms.labs.indexOf(lab)] === submission),
  }))
}

/** Scales the scores to `outOf`, because only some students may have had the oral question. */
function toScores({ scores, absent, problems }: ExamResults, outOf: number): Score[] {
  const present = [...scores].map(([student, { points, max }]) => ({
    student,
    points: (outOf * points) / max,
    remarks: [`${points} of ${max} points on the sheet`],
  }))
  // A row that matches no student may belong to one who seems absent.
  if (problems.some(({ student }) => student === undefined)) return present
  return [...present, ...absent.map((student) => ({ student, points: 0, isAbsent: true, remarks: ['no answers'] }))]
}
