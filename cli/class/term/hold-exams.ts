import { join } from 'node:path'
import type { Context } from '../../shared/context.ts'
import { exitCodes } from '../../shared/failure.ts'
import { printableSheets } from '../exam/exam-files.ts'
import { examPaths } from '../exam/exam-paths.ts'
import { FrozenSheets } from '../exam/frozen-sheets.ts'
import { findAnswered, gradeExam, toScores } from '../exam/grade-exam.ts'
import type { Candidate } from '../exam/make-sheet.ts'
import { prepareExam } from '../exam/prepare-exam.ts'
import type { AnswersSource } from '../exam/read-answers.ts'
import { warnAboutAbsences } from '../exam/release-exams.ts'
import { findBetterSheets } from '../exam/wrong-sheets.ts'
import type { ClassState } from '../history/state.ts'
import type { GradingPlan } from '../plan-grading.ts'
import { listStudents } from '../roster/student.ts'
import { labAssignments, scoredAssignments, type Assignment, type StoredTerm } from './assignment.ts'
import { gradeLabs } from './lab-grades.ts'
import type { ScoredAssignment } from './scored-assignment.ts'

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
    if (exam.kind !== 'exam' || exam.mightBe !== undefined) continue
    const { name, sheets } = exam
    const answers = plan.answers.get(name)
    const awaited = findAwaited(exam, term)
    // A sheet never changes, so it must not be made before the student's code is in.
    if (awaited.length > 0 && exam.scores === null) {
      notes.push(`${name}: Waiting for ${awaited.join(', ')} before making the sheets.`)
      continue
    }
    const candidates = findCandidates(exam, term, state)
    await prepareExam(context, { out, name, sheets, candidates, key, jobs, signal, answers })
    if (signal.aborted) return notes
    const { notes: own, problems, ...outcome } = scoreExam(exam, plan, answers)
    const scored = { ...exam, ...outcome }
    graded.set(exam, scored)
    notes.push(...own, ...problems, ...warnAboutAbsences(scored, listStudents(term.settings), term.manualGrades))
    if (problems.length > 0) process.exitCode ??= exitCodes.checksFailed
  }
  if (graded.size > 0) state.store({ ...term, assignments: term.assignments.map((each) => graded.get(each) ?? each) })
  return notes
}

interface ExamOutcome extends Pick<ScoredAssignment, 'scores' | 'conflicts'> {
  readonly notes: readonly string[]
  /** Lines about what the instructor has to correct. */
  readonly problems: readonly string[]
}

function scoreExam(
  exam: ScoredAssignment,
  { term, out }: GradingPlan,
  answers: readonly AnswersSource[] = [],
): ExamOutcome {
  const { name, labs, sheets, max } = exam
  const location = { out, name, sheets }
  const students = listStudents(term.settings)
  const refuse = (...problems: string[]): ExamOutcome => ({ scores: null, notes: [], problems })
  for (const source of answers) {
    const betterSheets = findBetterSheets(location, students, source)
    if (betterSheets === undefined) continue
    const { directory } = new FrozenSheets({ ...location, sheets: betterSheets })
    const owner = scoredAssignments(term).find((each) => each.sheets === betterSheets)?.name ?? betterSheets
    return refuse(
      `${name}: The answers in ${source.file} fit the sheets in ${directory} rather than this exam's, so they weren't graded.`,
      `If those are its sheets, add "formerly: ${owner}" to it in the class file. ` +
        `Otherwise, correct the path of its answers, or add each printed sheet's code in a "sheet" column.`,
    )
  }
  const results = gradeExam(location, students, answers)
  const hasSheets = printableSheets(location, students).length > 0
  if (results.problems.length === 0 && findAnswered(students, answers).size === 0) {
    const note = `${name}: To print the sheets, open ${join(out, examPaths(name).sheets)}`
    if (hasSheets) return { scores: null, notes: [note], problems: [] }
    return refuse(
      `${name}: Couldn't make any sheets for ${labs.join(', ')}, so the exam wasn't graded. Labs 01 to 08 work best on paper.`,
    )
  }
  if (!hasSheets) {
    const files = answers.map(({ file }) => file).join(' or ')
    return refuse(
      `${name}: ${files} already has answers, but there are no sheets in ${new FrozenSheets(location).directory} to grade them against.`,
      'Restore that directory, or add each printed sheet\'s code in a "sheet" column. If the exam is still to come, remove the answers.',
    )
  }
  return {
    scores: toScores(results, max),
    conflicts: results.problems.flatMap(({ student, message }) => (student === undefined ? [] : { student, message })),
    notes: results.notes,
    problems: [...new Set(results.problems.map(({ message }) => message))],
  }
}

/** Returns the assignments that the exam covers but that have no download yet, and the labs that no assignment has. */
function findAwaited({ labs }: ScoredAssignment, term: StoredTerm): string[] {
  const declared = labAssignments(term).filter(({ isOmitted }) => isOmitted !== true)
  const names = labs
    .filter((lab) => !term.settings.labs.includes(lab))
    .map((lab) => declared.find((each) => each.labs.includes(lab))?.name ?? `an assignment with ${lab}`)
  return [...new Set(names)]
}

function findCandidates({ labs }: ScoredAssignment, term: StoredTerm, state: ClassState): Candidate[] {
  const examined = term.labSubmissions.filter(({ lab, missing }) => labs.includes(lab) && missing === undefined)
  return gradeLabs(term, state).all.map(({ student, sources }) => ({
    student,
    labs,
    work: examined.filter(({ submission, lab }) => sources[term.settings.labs.indexOf(lab)] === submission),
  }))
}
