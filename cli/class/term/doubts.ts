/** Lists what a run assumed about a whole assignment. Unlike the summary, these lines come again in every run. */
import { fullLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import type { Doubt } from '../grades/class-settings.ts'
import type { CountedWork } from '../grades/counted-work.ts'
import { haveSameProgram } from '../grades/lab-program.ts'
import { describeUnmatched } from '../grades/ownership.ts'
import { displayName, type Student } from '../roster/student.ts'
import { isGradable, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { activeAssignments, type LabAssignment, type StoredTerm } from './assignment.ts'
import { countedLabSubmissions, gradeAssignments, type GradedAssignment } from './lab-grades.ts'

/** @param graded empty in a dry run, which can't tell whose upload counts */
export function listDoubts(term: StoredTerm, graded: readonly GradedAssignment[]): Doubt[] {
  const shared = graded.flatMap((each) => findLostUploads(term, each))
  return [
    ...(term.settings.doubts ?? []),
    ...activeAssignments(term).flatMap(findUnlikelyGroups),
    ...findSkippedQuestions(term),
    ...shared,
  ]
}

/** Marks a question that would have stopped the run, or left a grade empty. */
export function markSkipped(question: string): string {
  return `Not asking, because of "anyway": ${question}`
}

function findSkippedQuestions(term: StoredTerm): Doubt[] {
  const assignments = activeAssignments(term)
    .filter(({ settings }) => settings.anyway)
    .map((each) => ({ ...each, settings: { ...each.settings, anyway: false } }))
  if (assignments.length === 0) return []
  return gradeAssignments({ ...term, assignments }, () => undefined).flatMap(({ assignment, grades }) => {
    const questioned = grades.all.filter(({ question }) => question !== undefined)
    const questions = [
      ...grades.unmatched.map(describeUnmatched),
      ...Array.from(
        Map.groupBy(questioned, ({ question }) => question!),
        ([question, all]) => `${listNames(all.map(({ student }) => student))}: ${fullLine(question)}`,
      ),
    ]
    return questions.map((question) => ({ assignment: assignment.name, text: markSkipped(`${question}.`) }))
  })
}

/** Other ways to write "no group" than a blank cell. A real team could have such a name, so we don't act on it. */
const noGroup =
  /^(?:\p{P}+|(?:solo|alone|individual(?:ly)?|none|no ?(?:group|team)|ungrouped|unassigned|tbd|n\.?a)\.?)$/iu

function findUnlikelyGroups({ name, settings }: LabAssignment): Doubt[] {
  const groups = Map.groupBy(settings.roster ?? [], ({ group }) => group)
  return [...groups]
    .filter(([group, members]) => noGroup.test(group) && members.length > 1)
    .map(([group, members]) => ({
      assignment: name,
      text: `"${fullLine(group)}" counts as a group, so ${listNames(members)} share their uploads. If they work alone, give them no group.`,
    }))
}

/** Teammates may well upload different code, but it's also the only sign that a group is wrong. */
function findLostUploads(term: StoredTerm, { assignment, grades }: GradedAssignment): Doubt[] {
  const owners = new Map(assignment.settings.owners)
  const uploads = countedLabSubmissions(term, assignment.settings).filter(({ missing }) => missing !== 'absent')
  const owned = uploads.flatMap((work) => (owners.get(uploadName(work)) ?? []).map((id) => ({ id, work })))
  const byOwner = Map.groupBy(owned, ({ id }) => id)
  const losers = grades.all.filter(({ student, parts }) => {
    const all = byOwner.get(student.id)?.map(({ work }) => work) ?? []
    // If teammates split the labs, each one's upload has the other's lab as starter code.
    const own = all.some(isGradable) ? all.filter(isGradable) : all
    const counted = grades.work!.get(student.id)!
    return parts.some(({ score, byHand }, i) => score !== null && byHand === undefined && hasLost(own, counted[i]!))
  })
  if (losers.length === 0) return []
  const names = losers.map(({ student }) => displayName(student) + (student.group && ` in group ${student.group}`))
  const text = `A teammate's different code counts instead of their own upload for ${formatNames(names, Infinity)}. Check that their groups are right.`
  return [{ assignment: assignment.name, text }]
}

function hasLost(own: readonly LabSubmission[], { lab, labSubmission: counted, isWork }: CountedWork): boolean {
  const versions = own.filter((each) => each.lab === lab)
  return isWork && versions.length > 0 && !versions.some((each) => each === counted || haveSameProgram(each, counted!))
}

function listNames(students: readonly Student[]): string {
  return formatNames(students.map(displayName), Infinity)
}
