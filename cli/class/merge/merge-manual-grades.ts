/**
 * Merges manual grades like a multi-value register: a directory's grade supersedes another's only if it has seen all of
 * that one's changes. Clocks never decide, and a removal is a change like any other.
 */
import { safeLine } from '../../../shared/safe-text.ts'
import { inputRequiredError, type CliError } from '../../shared/failure.ts'
import { formatCount, formatNumber } from '../../shared/format.ts'
import { onScale, type ManualGrade } from '../grades/student-grade.ts'
import { listRecords, studentFinder } from '../history/follow-students.ts'
import { applyManualEdit, listEdits, setGradeCommand } from '../history/manual-edits.ts'
import { displayName, listStudents, type Student } from '../roster/student.ts'
import { listGraded, scoredAssignments, type StoredTerm } from '../term/assignment.ts'

export interface MergeSource {
  /** As the instructor typed it. */
  readonly folder: string
  readonly stored: StoredTerm
}

/** What one directory says about one manual grade, under that directory's student ID and assignment name. */
interface Version {
  readonly source: MergeSource
  readonly student: Student
  readonly lab: string
  readonly grade: ManualGrade | undefined
  readonly edits: ReadonlySet<string>
  /** Whether the class state has the grade without its list of edits. Removing such a grade left no trace. */
  readonly isUntracked: boolean
}

/**
 * Returns the term with the sources' manual grades. Throws if they conflict, or if the term has no place for one.
 *
 * @param sources including the term's own directory, if it has results
 */
export function mergeManualGrades(term: StoredTerm, sources: readonly MergeSource[]): StoredTerm {
  const findRow = studentFinder(listStudents(term.settings))
  const seen = new Set(listVersions({ folder: '', stored: term }).flatMap(({ edits }) => [...edits]))
  const placed = sources.flatMap(listVersions).flatMap((version) => {
    const student = findRow(version.student)
    const lab = findName(version, term)
    const isNewlyInQuestion = student?.mightBe !== undefined && version.student.mightBe === undefined
    const isIdentified = student !== undefined && !isNewlyInQuestion
    if (isIdentified && lab !== undefined) return { version, student: student.id, lab }
    const hasLeft = version.source.stored.history.formerStudents.some((each) => each.student === version.student)
    if (!hasLeft && !seen.isSupersetOf(version.edits)) throw unplacedError(version, isIdentified)
    return []
  })

  let merged = withFormerStudents(term, sources)
  const conflicts: Version[][] = []
  for (const group of Map.groupBy(placed, ({ student, lab }) => JSON.stringify([student, lab])).values()) {
    const versions = group.map(({ version }) => version)
    const times = versions.flatMap(({ edits }) => [...edits])
    if (times.length === 0) continue
    const latest = findLatest(versions)
    if (new Set(latest.map(shareOf)).size > 1) conflicts.push(latest)
    const { student, lab } = group[0]!
    const grade = latest.flatMap((each) => each.grade ?? []).sort((a, b) => b.at.localeCompare(a.at))[0]
    merged = applyManualEdit(merged, { student, lab, grade: grade && { ...grade, student, lab }, times })
  }
  if (conflicts.length === 0) return merged
  throw inputRequiredError(
    `The directories disagree on ${formatCount(conflicts.length, 'manual grades')}, so nothing was merged.`,
    [...conflicts.flatMap(describeConflict), 'Make one choice for each grade, and then merge again.'].join('\n'),
  )
}

/** Two directories can have the same grade on different scales. */
function shareOf({ grade }: Version): number | undefined {
  return grade && onScale(grade, 100).points
}

/** Lists a version for each recorded change and, except in a shard, an empty one for every other grade. */
function listVersions(source: MergeSource): Version[] {
  const graded = isWholeClass(source) ? listGraded(source.stored) : []
  return listRecords(source.stored).flatMap(({ student, manualGrades, history }) => {
    const labs = new Set([...graded, ...manualGrades.map(({ lab }) => lab), ...Object.keys(history?.manualEdits ?? {})])
    return [...labs].map((lab): Version => {
      const grade = manualGrades.find((each) => each.lab === lab)
      const isUntracked = grade !== undefined && listEdits(lab, undefined, history).length === 0
      return { source, student, lab, grade, edits: new Set(listEdits(lab, grade, history)), isUntracked }
    })
  })
}

export function isWholeClass({ stored }: MergeSource): boolean {
  return stored.settings.shard === '1/1'
}

/** Returns the term's name for the lab or assignment, or undefined if it counts in the source but not in the term. */
function findName({ source, lab }: Version, term: StoredTerm): string | undefined {
  const knowsRename = (name: string): boolean =>
    scoredAssignments(source.stored).some((each) => each.name === name && each.earlierNames?.includes(lab))
  const renamed = scoredAssignments(term).find(
    ({ name, earlierNames }) => earlierNames?.includes(lab) && !knowsRename(name),
  )
  // A shard in a new directory has the current names, although it remembers no renames.
  if (renamed !== undefined && isWholeClass(source)) return renamed.name
  return listGraded(term).includes(lab) || !listGraded(source.stored).includes(lab) ? lab : undefined
}

/** Returns the versions that no other supersedes. */
function findLatest(versions: readonly Version[]): Version[] {
  const supersedes = (later: Version, earlier: Version): boolean => {
    const mayBeRemoved = earlier.edits.size === 0 && later.isUntracked && isWholeClass(later.source)
    return !mayBeRemoved && later.edits.isSupersetOf(earlier.edits) && later.edits.size > earlier.edits.size
  }
  return versions.filter((version) => !versions.some((other) => supersedes(other, version)))
}

/** Keeps the manual grades of the students who have left, in case they return. */
function withFormerStudents(term: StoredTerm, sources: readonly MergeSource[]): StoredTerm {
  const findRow = studentFinder(listRecords(term).map(({ student }) => student))
  const unknown = sources
    .flatMap(({ stored }) => stored.history.formerStudents)
    .filter(({ student, manualGrades }) => manualGrades.length > 0 && findRow(student) === undefined)
  return { ...term, history: { ...term.history, formerStudents: [...term.history.formerStudents, ...unknown] } }
}

function unplacedError({ source, student, lab }: Version, hasStudent: boolean): CliError {
  return inputRequiredError(
    `${source.folder} has a manual ${lab} grade for ${safeLine(displayName(student))}, ` +
      `but the merged results wouldn't have that ${hasStudent ? 'assignment' : 'student'}.`,
    'Grade each directory with the same class file and roster, and then merge again.',
  )
}

function describeConflict(versions: readonly Version[]): string[] {
  const { student, lab } = versions[0]!
  const choices = [...Map.groupBy(versions, shareOf)].flatMap(([share, agreeing]) => [
    ...agreeing.map((version) => `  ${version.source.folder}: ${describeVersion(version)}`),
    '    To keep this, run:',
    ...versions
      .filter((version) => shareOf(version) !== share)
      .map(({ source, student: { id }, lab }) =>
        setGradeCommand(source, { student: id, lab, grade: agreeing[0]!.grade }),
      )
      .map((command) => `      ${command}`),
  ])
  return [`${safeLine(displayName(student))}, ${lab}:`, ...choices]
}

function describeVersion({ grade, edits }: Version): string {
  if (grade !== undefined) return `${formatNumber(grade.points)} points (${safeLine(grade.why)})`
  return edits.size > 0 ? 'removed with "none"' : 'none, which an earlier version of Peerlab may have removed'
}
