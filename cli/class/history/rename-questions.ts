import { safeLine } from '../../../shared/safe-text.ts'
import { withdrawCommand } from '../outputs/review-list.ts'
import { displayName, type Identity, type Student } from '../roster/student.ts'
import { scoredAssignments, type StoredTerm } from '../term/assignment.ts'
import { countedLabSubmissions } from '../term/lab-grades.ts'
import type { ScoredAssignment } from '../term/scored-assignment.ts'
import { uploadId } from './upload-ids.ts'

/** Returns lines that ask about each student, assignment, and upload that could be either renamed or new. */
export function renameQuestions(term: StoredTerm, out: string): string[] {
  const roster = term.settings.roster ?? []
  const assignments = scoredAssignments(term).flatMap(assignmentQuestion)
  return [...studentQuestions(roster), ...holdQuestions(roster), ...assignments, ...swapQuestions(term, out)]
}

function swapQuestions(term: StoredTerm, out: string): string[] {
  const disputed = countedLabSubmissions(term).filter(({ state }) => state === 'disputed')
  const items = disputed.flatMap(({ lab, owners = [] }) =>
    owners.map((each) => `  ${lab}: ${safeLine(displayName(each), 150)}`),
  )
  if (items.length === 0) return []
  const commands = disputed.flatMap((upload) => {
    const owner = upload.owners?.[0]
    return owner ? `  ${withdrawCommand(owner, upload.lab, uploadId(upload), out)}` : []
  })
  return [
    "These students' uploads now have each other's earlier code, so they and their groups have no grades:",
    ...new Set(items),
    'If they resubmitted, put the name of each one\'s upload in the roster\'s "submission" column, and the best version counts.',
    'If the earlier uploads were misnamed, withdraw them with these commands, which make a backup, and grade again:',
    ...new Set(commands),
  ]
}

function holdQuestions(roster: readonly Student[]): string[] {
  const items = roster.flatMap(({ hold, ...student }) => {
    if (hold === undefined) return []
    const { formerId, changes } = hold
    const past = formerId === undefined ? 'a new student' : `formerly ${formerId}`
    const heading = `  ${safeLine(`${displayName(student)}, ${past}`, 150)}`
    if (changes.length === 0) return `${heading}: waiting for the others`
    return [
      `${heading}: check their entries in`,
      ...changes.map((change) => `    ${safeLine(change, 300)}`),
      `    If these are right, change their "formerly" cell in the roster to "${safeLine(formerId ?? 'none')} confirmed".`,
    ]
  })
  if (items.length === 0) return []
  return [
    "An ID, email address, or name has passed to another student, and your other files no longer match what's stored.",
    'These students and their groups have no grades until that is resolved:',
    ...items,
    'Update those entries to the IDs, addresses, and names in the current roster. Then grade again.',
  ]
}

function studentQuestions(roster: readonly Student[]): string[] {
  const describe = (student: Identity): string =>
    safeLine([displayName(student), student.email].filter((text) => text !== '').join(', '), 150)
  const items = roster.flatMap(({ mightBe, ...student }) =>
    mightBe === undefined || student.hold !== undefined
      ? []
      : `  ${describe(student)} might have been ${mightBe.map(describe).join(' or ')}`,
  )
  if (items.length === 0) return []
  return [
    "The roster has changed, and Peerlab can't tell who these students are, so they and their groups have no grades:",
    ...items,
    'Add a "formerly" column to the roster. Enter each one\'s previous ID, even if it\'s the same, or "none" for a new student.',
    'If an ID, email address, or name now means another student, also update your other files that use it. Then grade again.',
  ]
}

function assignmentQuestion({ name, mightBe }: ScoredAssignment): string[] {
  if (mightBe === undefined) return []
  const candidates = mightBe.map((candidate) => `"${candidate}"`).join(' or ')
  return [
    `${name}: Peerlab can't tell whether this assignment is new or was called ${candidates}, so it has no grades.`,
    `In the class file, add "formerly: ${mightBe[0]}" to keep that one's manual grades and exam sheets, or "formerly: none" if it's new.`,
  ]
}
