import { askAboutAnswers } from '../exam/doubtful-answers.ts'
import type { ClassGrades, GradeInputs } from '../grades/compute-grades.ts'
import type { GradeRow, LabGrade } from '../grades/student-grade.ts'
import { askAboutKeyChange } from '../history/grade-changes.ts'
import type { ExportedGrades } from '../history/history.ts'
import { renameQuestions } from '../history/rename-questions.ts'
import { listUploadRows, type UploadRow } from '../history/upload-rows.ts'
import { withoutSettled } from '../messages/answers.ts'
import { isQuestion, type Message } from '../messages/message.ts'
import { makeImport, type ImportFile } from '../outputs/import-file.ts'
import { PlatformExport, type ReplaceLabs } from '../outputs/platform-export.ts'
import { termGradeName } from '../roster/named-columns.ts'
import { labAssignments, scoredAssignments, type StoredTerm } from './assignment.ts'
import { describeResults } from './describe-term.ts'
import { askAboutExtensions } from './disputed-extensions.ts'
import { compareWithFiles } from './files-alone.ts'
import { withFindings } from './grade-differences.ts'
import { findGroupMessages } from './group-messages.ts'
import { codeReportFinder, combineGrades, gradeAssignments, type GradedAssignment } from './lab-grades.ts'
import { describeOldWorksheets } from './old-worksheets.ts'
import type { ScoredAssignment, ScoredOutcome } from './scored-assignment.ts'
import { findScoredMessages, gradeScored, noteMissedExam, type GradedScores } from './scored-grades.ts'
import type { SettleGrade } from './spend-late-days.ts'
import type { TermResults } from './term-results.ts'
import { weighGrades } from './weigh-grades.ts'
import { findWithheld, withheldRemark, withholdLabs, withholdTerm, type WithheldGrades } from './withhold.ts'

interface Grades {
  readonly assignments: readonly GradedAssignment[]
  /** The grades for all labs together. */
  readonly grades: ClassGrades
  readonly term: TermResults
  /** The scores that the next run compares its own with. */
  readonly rows: readonly GradeRow[]
}

export interface FinalGrades extends Grades {
  /** The exams and imported assignments that have grades. */
  readonly scored: readonly GradedScores[]
  /** The open questions, and the notes. */
  readonly messages: readonly Message[]
  readonly imports: readonly ImportFile[]
  /** What we've written for the platform, including those imports, by student ID. */
  readonly exported: ReadonlyMap<string, readonly ExportedGrades[]>
  readonly uploadRows: readonly UploadRow[]
}

/**
 * Computes every grade, finds the questions about them, and withholds those in doubt. Only then does it make the files to
 * import, so that none of them can have such a grade.
 *
 * @param isCurrent whether the term is from the files that are on disk now. If not, there are no imports.
 */
export function finalGrades(
  stored: StoredTerm,
  report: GradeInputs['report'],
  replaceLabs?: ReplaceLabs,
  isCurrent = true,
): FinalGrades {
  const platform = new PlatformExport(stored, replaceLabs)
  // An edit to an exam or an imported grade can change the best use of late days, so those come first.
  const edited = withOutcomes(stored, (assignment) =>
    platform.addScores({ assignment, grades: gradeScored(assignment, stored) }),
  )
  const full = gradeLabs(edited, report, platform)
  platform.addLostExports()
  const found = [
    ...(stored.settings.messages ?? []),
    ...renameQuestions(stored),
    ...askAboutKeyChange(stored, full.rows),
    ...full.grades.messages,
    ...full.assignments.flatMap((each) => [...askAboutExtensions(each), ...findGroupMessages(stored, each)]),
    ...findScoredMessages(edited),
    ...askAboutAnswers(scoredAssignments(stored), full.rows),
    ...platform.messages.splice(0),
  ]
  const aboutGrades = withoutSettled(found, stored, full.rows)
  const edits = full.term.hasTermGrade
    ? platform.addTerm(withholdTerm(full.term, findWithheld(aboutGrades, full.term)))
    : undefined
  const open = [...aboutGrades, ...withoutSettled(platform.messages, stored, full.rows)]

  const withheld = findWithheld(open, full.term)
  const { final, scored } = withhold(edited, full, withheld)
  const { exported } = platform
  const isWithheld = (student: string, grade: string): boolean => withheld.get(student)?.has(grade) === true
  const hasOldWorksheets = describeOldWorksheets(stored) !== undefined
  const imports = platform.sheets.map((read) => {
    const isOld = read.sheet.isRemembered || (read.directory === undefined && hasOldWorksheets)
    return makeImport(read, { exported, isWithheld, canImport: isCurrent && !isOld, zone: stored.settings.timeZone })
  })
  const results = open.some(isQuestion) ? [] : describeResults(final.term, stored.settings.asOf)
  const messages = [...open, ...scored.flatMap(noteMissedExam), ...imports.flatMap(({ notes }) => notes), ...results]
  const reportOn = codeReportFinder(stored, report)
  const uploadRows = full.assignments.flatMap((each) => listUploadRows(stored, each, reportOn))
  const students = final.term.students.map((each) => ({
    ...each,
    ...(each.grade !== null && edits?.get(each.student.id)),
  }))
  const rows = final.rows.map((row, i) => (edits === undefined ? row : { ...row, score: students[i]!.grade }))
  return { ...final, term: { ...final.term, students }, rows, scored, messages, imports, exported, uploadRows }
}

/** The class's sheet for the platform takes the term grade. If there's none, it takes all the labs instead. */
function gradeLabs(term: StoredTerm, report: GradeInputs['report'], platform: PlatformExport): Grades {
  const settle: SettleGrade = ({ settings }, grade) => platform.preview(settings.sheet, grade)
  const { hasTermGrade, sheet, rules } = term.settings
  const graded = gradeAssignments(term, report, settle)
  const findings = compareWithFiles(term, graded, report, settle)
  const assignments = graded.map((each, i) => {
    const { assignment, grades } = withFindings(each, findings)
    if (!hasTermGrade) return { assignment, grades }
    const mayLoseDays =
      Boolean(rules?.freeDays) && grades.all.some((grade) => grade.penalty > 0 && settle(assignment, grade) !== grade)
    const settleOthers: SettleGrade = (other, grade) => (other === assignment ? grade : settle(other, grade))
    const unedited = mayLoseDays ? gradeAssignments(term, report, settleOthers)[i]!.grades : grades
    return { assignment, grades: platform.addLabs(assignment.settings.sheet, grades, assignment, unedited) }
  })
  for (const each of labAssignments(term))
    if (hasTermGrade && each.settings.labs.length === 0) platform.addUngraded(each)
  const grades = platform.addLabs(hasTermGrade ? undefined : sheet, combineGrades(term, assignments))
  return weigh(term, assignments, grades, new Map())
}

function withhold(term: StoredTerm, full: Grades, withheld: WithheldGrades): { final: Grades; scored: GradedScores[] } {
  const reduced = withOutcomes(term, ({ name, outcomes = [] }) => {
    const ids = [...withheld].flatMap(([id, grades]) => (grades.has(name) ? id : []))
    return new Map([...outcomes, ...ids.map((id) => [id, { score: null, remarks: [withheldRemark] }] as const)])
  })
  const reduce = (grades: ClassGrades): ClassGrades => ({
    ...grades,
    all: grades.all.map((each) => withholdLabs(each, withheld)),
  })
  const assignments = full.assignments.map(({ assignment, grades }) => ({ assignment, grades: reduce(grades) }))
  const scored = scoredAssignments(reduced)
    .map((assignment) => ({ assignment, grades: gradeScored(assignment, reduced) }))
    .filter(({ assignment, grades }) => assignment.scores !== null || grades.some(({ score }) => score !== null))
  return { final: withheld.size === 0 ? full : weigh(reduced, assignments, reduce(full.grades), withheld), scored }
}

function weigh(
  stored: StoredTerm,
  assignments: readonly GradedAssignment[],
  grades: ClassGrades,
  withheld: WithheldGrades,
): Grades {
  const term = withholdTerm(weighGrades(stored, grades.all, assignments), withheld)
  const manualGrades = Map.groupBy(stored.manualGrades, ({ student }) => student)
  const rows = grades.all.map(({ student, score, parts }, i): GradeRow => {
    const { grade, assignments: own } = term.students[i]!
    const isWithheld = (name: string): boolean => withheld.get(student.id)?.has(name) === true
    // This lets the questions and the history treat an exam or an imported grade like a lab.
    const scored = scoredAssignments(stored).map(({ name: lab, outcomes }): LabGrade => {
      const { score: points, max } = own.find(({ name }) => name === lab)!
      const byHand = manualGrades.get(student.id)?.find((each) => each.lab === lab)
      const source = isWithheld(lab)
        ? { isWithheld: true as const }
        : outcomes?.has(student.id) && { isFromPlatform: true as const }
      return { lab, points, score: points, max, isGraded: points !== null, byHand, ...source }
    })
    const total = term.hasTermGrade ? grade : score
    const isTotalWithheld = term.hasTermGrade
      ? isWithheld(termGradeName)
      : parts.some((part) => part.isWithheld && !part.isExtra)
    return { student, score: total, parts: [...parts, ...scored], isWithheld: isTotalWithheld }
  })
  return { assignments, grades, term, rows }
}

function withOutcomes(
  term: StoredTerm,
  find: (assignment: ScoredAssignment) => ReadonlyMap<string, ScoredOutcome>,
): StoredTerm {
  const assignments = term.assignments.map((each) => (each.kind === 'labs' ? each : { ...each, outcomes: find(each) }))
  return { ...term, assignments }
}
