import { sum } from '@peerlab/engine/measures'
import { maxPoints, readManifestsFor } from '../../grading/lab/manifest.ts'
import { withoutHiddenOutput } from '../../migrations/hidden-output.ts'
import type { LabReport } from '../../grading/report.ts'
import { computeGrades, type ClassGrades, type GradeInputs } from '../grades/compute-grades.ts'
import { listUnidentified } from '../grades/pending-grades.ts'
import { meanPenalty, totalPoints } from '../grades/points.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { withSubject } from '../messages/message.ts'
import { listStudents, type Student } from '../roster/student.ts'
import { codeKey, uploadName, workKey, type LabSubmission } from '../submissions/lab-submission.ts'
import { activeAssignments, type AssignmentSettings, type LabAssignment, type StoredTerm } from './assignment.ts'
import { spendLateDays, type SettleGrade } from './spend-late-days.ts'
import { noRules } from './term-rules.ts'

export interface GradedAssignment {
  readonly assignment: LabAssignment
  /** Every assignment has the same students, in the same order. */
  readonly grades: ClassGrades
}

/** Returns the stored work that counts toward grades, including earlier versions. */
export function countedLabSubmissions(
  term: StoredTerm,
  settings: Pick<AssignmentSettings, 'labs' | 'submissions'> = term.settings,
): LabSubmission[] {
  const submissions = new Set(settings.submissions)
  return term.labSubmissions.filter((work) => submissions.has(uploadName(work)) && settings.labs.includes(work.lab))
}

/** Has the grading results by their digests. */
export interface ResultCache {
  result(digest: string | undefined): LabReport | undefined
}

/** Returns a function that finds the report on a submission's work, and looks each one up only once. */
export function reportFinder({ labSubmissions, settings }: StoredTerm, cache: ResultCache): GradeInputs['report'] {
  const digests = new Map(labSubmissions.map((work) => [workKey(work), work.digest]))
  const reports = new Map<string | undefined, LabReport | undefined>()
  return (submission, lab) => {
    const digest = digests.get(workKey({ submission, lab }))
    return reports.getOrInsertComputed(digest, () => withoutHiddenOutput(cache.result(digest), settings))
  }
}

/** Returns a function that finds the report on any upload's code. It prefers its own, because seeds can be personal. */
export function codeReportFinder(
  term: StoredTerm,
  report: GradeInputs['report'],
): (upload: LabSubmission) => LabReport | undefined {
  const byCode = Map.groupBy(countedLabSubmissions(term), codeKey)
  return (upload) => {
    const copies = byCode.get(codeKey(upload)) ?? []
    const graded = copies.find((each) => uploadName(each) === uploadName(upload)) ?? copies[0]
    return graded && report(graded.submission, graded.lab)
  }
}

/** Returns the grades for all labs, without those that the instructor entered on the platform. */
export function gradeLabs(term: StoredTerm, cache: ResultCache): ClassGrades {
  return combineGrades(term, gradeAssignments(term, reportFinder(term, cache)))
}

/** Computes the grades of each lab assignment. Only the late days that it gets depend on the other assignments. */
export function gradeAssignments(
  term: StoredTerm,
  report: GradeInputs['report'],
  settle: SettleGrade = (_, grade) => grade,
): GradedAssignment[] {
  const { rules = noRules } = term.settings
  const inputs = listInputs(term, report)
  const findLateDays = rules.freeDays === 0 ? undefined : spendLateDays(term, { rules, inputs, settle })
  return [...inputs].map(([assignment, own]) => {
    const grades = computeGrades(own, (student) => findLateDays?.(assignment, student))
    return { assignment, grades: { ...grades, messages: withSubject(assignment.name, grades.messages) } }
  })
}

/** A grade that's missing in one assignment would move the student's late days, so all their labs have to wait. */
export function findUnidentified(term: StoredTerm): string[] {
  const disputed = countedLabSubmissions(term).flatMap(({ state, owners = [] }) => (state === 'disputed' ? owners : []))
  return [term, ...activeAssignments(term)].flatMap(({ settings }) => listUnidentified(settings.roster, disputed))
}

function listInputs(term: StoredTerm, report: GradeInputs['report']): Map<LabAssignment, GradeInputs> {
  const assignments = activeAssignments(term)
  const manifests = readManifestsFor(assignments.flatMap(({ settings }) => settings.labs))
  const maxima = new Map(manifests.map((manifest) => [manifest.id, maxPoints(manifest)]))
  const submitters = countedLabSubmissions(term).map(uploadName)
  const { asOf, timeZone, rules, extraLabs = [] } = term.settings
  const shared = {
    submitters,
    report,
    manualGrades: term.manualGrades,
    unidentified: findUnidentified(term),
    findMaxPoints: (lab: string): number => maxima.get(lab) ?? 0,
  }
  return new Map(
    assignments.map((assignment) => {
      const settings = { ...assignment.settings, timeZone, rules, extraLabs, ...(asOf !== undefined && { asOf }) }
      const labSubmissions = countedLabSubmissions(term, settings).sort(byName)
      return [assignment, { ...shared, settings, labSubmissions, excused: assignment.excused }]
    }),
  )
}

/** The order breaks ties between versions, so it must be the same for a term that's stored and one that's just been built. */
function byName(a: LabSubmission, b: LabSubmission): number {
  return (a.submission === b.submission ? a.lab < b.lab : a.submission < b.submission) ? -1 : 1
}

/** Adds up the lab assignments, with the labs in course order. */
export function combineGrades({ settings }: StoredTerm, graded: readonly GradedAssignment[]): ClassGrades {
  const all = graded.map(({ grades }) => grades)
  if (all.length === 1) return all[0]!
  const students = settings.roster ?? all[0]?.all.map(({ student }) => student) ?? listStudents(settings)
  const combined = students.map((student, i) => {
    const own = graded.map(({ assignment, grades }) => withLabeledRemarks(grades.all[i]!, assignment))
    return combineStudent(student, own)
  })
  return {
    all: combined,
    unmatched: all.flatMap(({ unmatched }) => unmatched),
    messages: all.flatMap(({ messages }) => messages),
  }
}

/** Says which assignment each remark is about, unless it starts with one of its labs already. */
function withLabeledRemarks(grade: StudentGrade, { name, labs }: LabAssignment): StudentGrade {
  const label = (remark: string): string => (labs.some((lab) => remark.startsWith(lab)) ? remark : `${name}: ${remark}`)
  return { ...grade, remarks: grade.remarks.map(label) }
}

function combineStudent(student: Student, grades: readonly StudentGrade[]): StudentGrade {
  const labs = grades
    .flatMap((grade) => grade.parts.map((part, i) => ({ part, report: grade.labs[i]!, source: grade.sources[i] })))
    .sort((a, b) => (a.part.lab < b.part.lab ? -1 : 1))
  const newest = grades
    .filter(({ submission }) => submission !== null)
    .sort((a, b) => (a.handedIn ?? 0) - (b.handedIn ?? 0))
    .at(-1)
  const required = grades.filter((grade) => !grade.isExcused)
  const isExcused = grades.length > 0 && required.length === 0
  const counted = isExcused ? grades : required
  return {
    student,
    submission: newest?.submission ?? null,
    sources: labs.some(({ source }) => source !== undefined) ? labs.map(({ source = '' }) => source) : [],
    labs: labs.map(({ report }) => report),
    parts: labs.map(({ part }) => part),
    handedIn: newest?.handedIn ?? null,
    handedInFrom: newest?.handedInFrom ?? '',
    late: Math.max(0, ...grades.map(({ late }) => late)),
    penalty: meanPenalty(grades),
    points: totalPoints(counted.map(({ points }) => points)),
    score: totalPoints(counted.map(({ score }) => score)),
    max: sum(counted.map(({ max }) => max)),
    isExcused: isExcused ? true : undefined,
    remarks: grades.flatMap(({ remarks }) => remarks),
  }
}
