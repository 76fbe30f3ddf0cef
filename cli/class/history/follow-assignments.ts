/** Moves manual grades, grade history, and exam sheets to the new names of exams and imported assignments. */
import { listLabIds } from '../../grading/lab/manifest.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { findFreeName, FrozenSheets, listExamDirectories } from '../exam/frozen-sheets.ts'
import { isSameScore } from '../grades/points.ts'
import type { ManualGrade } from '../grades/student-grade.ts'
import { note } from '../messages/message.ts'
import { studentFileName } from '../outputs/file-names.ts'
import { formerRows } from '../roster/identity.ts'
import { formerGradeName } from '../roster/named-columns.ts'
import type { Student } from '../roster/student.ts'
import { scoredAssignments, type StoredTerm } from '../term/assignment.ts'
import type { Declaration } from '../term/declaration.ts'
import type { RemovedAssignment, Score, ScoredAssignment } from '../term/scored-assignment.ts'
import { listRecords } from './follow-students.ts'
import type { StudentHistory } from './history.ts'
import { hasNewFormerName, matchAssignments, type KnownAssignment } from './match-assignments.ts'

export interface FollowOptions {
  /** The results directory. */
  readonly out: string
  readonly students: readonly Student[]
  /** Reads the assignment's files as if they were the stored one's. Returns undefined if none of them exists. */
  readonly readScores: (declared: ScoredAssignment, stored: ScoredAssignment) => readonly Score[] | undefined
}

export interface FollowedAssignments extends Pick<Declaration, 'earlier' | 'messages'> {
  /** The declared assignments, in order, with their sheets and the scores of the last run. */
  readonly assignments: readonly ScoredAssignment[]
}

/** What an assignment's records are stored under from now on, and its maximum. */
interface Successor {
  readonly key: string
  /** Absent if the assignment has been removed. */
  readonly max?: number
}

/** Throws if an assignment's `formerly` names nothing that the stored class has. */
export function followAssignments(
  earlier: StoredTerm | undefined,
  declared: readonly ScoredAssignment[],
  { out, students, readScores }: FollowOptions,
): FollowedAssignments {
  const known = listKnownAssignments(earlier, out)
  const shareOf = (assignment: ScoredAssignment, stored: ScoredAssignment): number | undefined => {
    const scores = assignment.kind === stored.kind && stored.scores ? readScores(assignment, stored) : undefined
    return scores && repeatedShare({ ...assignment, scores }, stored, students)
  }
  const { pairs, unclear } = matchAssignments(declared, known, (assignment, stored) => {
    const share = shareOf(assignment, stored)
    if (share === undefined) return undefined
    if (share === 1 || share < 0.5) return share === 1
    // The file may have been corrected, so half of the scores are enough, unless both sides have an exact match.
    return (
      known.every((each) => shareOf(assignment, each) !== 1) || declared.every((each) => shareOf(each, stored) !== 1)
    )
  })
  const lost = declared.find((each) => hasNewFormerName(each, declared, known) && !pairs.has(each))
  if (lost !== undefined && earlier !== undefined) throw unknownNameError(lost, known)

  const directories = new Set(known.flatMap(({ sheets }) => sheets ?? []))
  const assignments = declared.map((assignment): ScoredAssignment => {
    const stored = pairs.get(assignment)
    const candidates = unclear.get(assignment)
    if (stored !== undefined) return { ...continueAssignment(stored, assignment), heldInputs: stored.heldInputs }
    const fresh = { ...assignment, scores: null, ...(candidates && { mightBe: candidates.map(({ name }) => name) }) }
    if (assignment.kind !== 'exam') return fresh
    return { ...fresh, sheets: claimName(studentFileName(assignment.name), directories) }
  })

  const keys = new Set(declared.map(({ name }) => name))
  const successors = new Map<string, Successor>(
    [...pairs].map(([{ name, max }, stored]) => [stored.gradesKey, { key: name, max }]),
  )
  const gone = known.filter(({ gradesKey, hasRecords }) => hasRecords && !successors.has(gradesKey))
  const removed = gone.map((each) => {
    const { isRecent: _isRecent, offeredTo: _offeredTo, hasRecords: _hasRecords, sheet: _sheet, ...assignment } = each
    const { name, gradesKey } = assignment
    // The class file doesn't allow parentheses in a name.
    const key = claimName(keys.has(gradesKey) ? `${name} (removed)` : gradesKey, keys)
    successors.set(gradesKey, { key })
    return { ...assignment, gradesKey: key }
  })
  const candidates = [...unclear.values()].flat()
  return {
    earlier: earlier && renameRecords(earlier, successors, removed),
    assignments,
    messages: [
      ...[...pairs].flatMap(([{ name }, stored]) => (name === stored.name ? [] : describeRename(name, stored))),
      ...gone.flatMap((each) => (candidates.includes(each) ? [] : describeRemoval(each, earlier?.manualGrades ?? []))),
    ].map((text) => note(text)),
  }
}

function listKnownAssignments(earlier: StoredTerm | undefined, out: string): KnownAssignment[] {
  const previous = scoredAssignments(earlier)
  const findAskers = (name: string): string[] =>
    previous.filter(({ mightBe }) => mightBe?.includes(name)).map((each) => each.name)
  const recent = previous
    .filter(({ mightBe }) => mightBe === undefined)
    .map((each) => ({ ...each, gradesKey: each.name }))
  const stored = [...recent, ...(earlier?.history.removedAssignments ?? [])].map((each) =>
    each.kind === 'exam' ? { sheets: studentFileName(each.name), ...each } : each,
  )
  const records = earlier === undefined ? [] : listRecords(earlier)
  const graded = new Set(records.flatMap(({ manualGrades }) => manualGrades.map(({ lab }) => lab)))
  const unlisted = [...graded].filter((name) => !previous.some((each) => each.name === name))
  const directories = listExamDirectories(out)
  return [...stored, ...findLeftovers(stored, unlisted, out)].map((each, i) => ({
    ...each,
    // A value that the last class file didn't have is a new answer, even if it was given once before.
    ...(!previous.some(({ formerly }) => formerly === each.formerly) && { formerly: undefined }),
    isRecent: i < recent.length || findAskers(each.name).length > 0,
    offeredTo: i < recent.length ? [] : findAskers(each.name),
    hasRecords: graded.has(each.gradesKey) || directories.includes(each.sheets ?? ''),
  }))
}

/** The class state may have an assignment's sheets and manual grades without the assignment. Sheets can be copied in too. */
function findLeftovers(stored: readonly RemovedAssignment[], gradeKeys: string[], out: string): RemovedAssignment[] {
  const used = [...listLabIds(), ...stored.map(({ gradesKey }) => gradesKey)]
  const names = gradeKeys.filter((key) => !used.includes(key))
  const common = { max: 100, scores: null }
  const exams = listExamDirectories(out)
    .filter((directory) => !stored.some(({ sheets }) => sheets === directory))
    .map((sheets): RemovedAssignment => {
      const name = names.find((each) => studentFileName(each) === sheets) ?? sheets
      const { labs } = new FrozenSheets({ out, name, sheets }).all()[0]!
      return { ...common, kind: 'exam', name, labs, sheets, gradesKey: used.includes(name) ? `${name} (sheets)` : name }
    })
  const imported = names.filter((key) => !exams.some(({ name }) => name === key))
  return [
    ...exams,
    ...imported.map((name): RemovedAssignment => ({ ...common, kind: 'imported', name, labs: [], gradesKey: name })),
  ]
}

/** Returns the fraction of the stored scores that still match. We skip zeros, because unrelated files share them. */
function repeatedShare(declared: ScoredAssignment, stored: ScoredAssignment, students: readonly Student[]): number {
  const idsOf = new Map(students.map((each) => [each.id, [each, ...formerRows(each)].map(({ id }) => id)]))
  const earned = stored.scores!.filter(({ points }) => points > 0)
  const repeated = earned.filter((before) => {
    const scaled = (before.points * declared.max) / stored.max
    const own = declared.scores!.filter(({ student }) => idsOf.get(student)?.includes(before.student))
    return own.some(({ points }) => points === before.points || isSameScore(points, scaled))
  })
  return repeated.length / Math.max(1, earned.length)
}

function continueAssignment(stored: ScoredAssignment, declared: ScoredAssignment): ScoredAssignment {
  const { sheets, scores } = stored
  const earlierNames = [...new Set([stored.name, ...(stored.earlierNames ?? [])])].filter(
    (name) => name !== declared.name,
  )
  return { ...declared, scores, ...(sheets && { sheets }), ...(earlierNames.length > 0 && { earlierNames }) }
}

function claimName(preferred: string, taken: Set<string>): string {
  const name = findFreeName(preferred, (each) => !taken.has(each))
  taken.add(name)
  return name
}

function renameRecords(
  earlier: StoredTerm,
  successors: ReadonlyMap<string, Successor>,
  removedAssignments: readonly RemovedAssignment[],
): StoredTerm {
  const newKey = (key: string): string => successors.get(key)?.key ?? key
  const replaced = new Set([...successors.keys()].map(newKey))
  const isKept = (key: string): boolean => successors.has(key) || !replaced.has(key)
  const renameGrades = (grades: readonly ManualGrade[]): ManualGrade[] =>
    grades.map((grade) => ({ ...grade, lab: newKey(grade.lab), outOf: grade.outOf ?? successors.get(grade.lab)?.max }))
  const rename = <Value>(byKey: Record<string, Value>): Record<string, Value> =>
    Object.fromEntries(
      Object.entries(byKey)
        .filter(([key]) => isKept(key))
        .map(([key, value]) => [newKey(key), value]),
    )
  const renameHistory = (history: StudentHistory): StudentHistory => ({
    ...history,
    labScores: rename(history.labScores),
    ...(history.maxima && { maxima: rename(history.maxima) }),
    answers: history.answers
      ?.filter(({ grade }) => isKept(grade))
      .map((each) => ({ ...each, grade: newKey(each.grade) })),
    ...(history.manualEdits && { manualEdits: rename(history.manualEdits) }),
    exported: history.exported.map((each) => ({
      ...each,
      labs: each.labs.map((key) => (isKept(key) ? newKey(key) : formerGradeName)),
    })),
  })
  const { students, formerStudents } = earlier.history
  return {
    ...earlier,
    manualGrades: renameGrades(earlier.manualGrades),
    history: {
      ...earlier.history,
      removedAssignments,
      students: students.map(([id, history]) => [id, renameHistory(history)]),
      formerStudents: formerStudents.map(({ student, manualGrades, history }) => ({
        student,
        manualGrades: renameGrades(manualGrades),
        history: history && renameHistory(history),
      })),
    },
  }
}

function describeRename(name: string, stored: KnownAssignment): string[] {
  if (!stored.hasRecords) return []
  const records = stored.kind === 'exam' ? 'sheets and manual grades' : 'manual grades'
  return [
    `${name}: Keeping the ${records} of "${stored.name}". If this is a new assignment, add "formerly: none" to it.`,
  ]
}

function describeRemoval({ name, gradesKey }: KnownAssignment, manualGrades: readonly ManualGrade[]): string[] {
  const grades = manualGrades.filter(({ lab }) => lab === gradesKey)
  if (grades.length === 0) return []
  const students = formatNames(grades.map(({ student, points }) => `${student} (${points})`))
  return [`The class file no longer has "${name}", so its manual grades don't count: ${students}.`]
}

function unknownNameError({ name, kind, formerly }: ScoredAssignment, known: readonly KnownAssignment[]): UsageError {
  const names = known.filter((each) => each.kind === kind).map((each) => each.name)
  return new UsageError(
    `"${name}" has "formerly: ${formerly}", but the results have no such assignment.`,
    names.length === 0 ? 'Remove "formerly".' : `Use one of ${formatNames(names)}, or "none" if it's new.`,
  )
}
