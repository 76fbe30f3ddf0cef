import { ask, type Message, type Topic } from '../messages/message.ts'
import { termGradeName } from '../roster/named-columns.ts'
import { displayName, type Identity, type Student } from '../roster/student.ts'
import { scoredAssignments, type StoredTerm } from '../term/assignment.ts'
import { countedLabSubmissions } from '../term/lab-grades.ts'
import type { ScoredAssignment } from '../term/scored-assignment.ts'
import { uploadId } from './upload-ids.ts'

const topics = {
  student: {
    kind: 'renamed student',
    text: "The roster has changed, and Peerlab can't tell who these students are, so they and their groups have no grades.",
    fix:
      'Add a "formerly" column to the roster. Enter each one\'s previous ID, even if it\'s the same, or "none" for a new student. ' +
      'If an ID, email address, or name now means another student, also update your other files that use it. Then grade again.',
  },
  handover: {
    kind: 'handover',
    text: 'An ID, email address, or name has passed to another student, but not in your other files, so these students and their groups have no grades.',
    fix: 'Update those entries to the IDs, addresses, and names in the current roster. Then grade again.',
  },
  swap: {
    kind: 'swapped uploads',
    text: "These students' uploads now have each other's earlier code, so they and their groups have no grades.",
    fix:
      'If they resubmitted, put the name of each one\'s upload in the roster\'s "submission" column, and the best version counts. ' +
      'If the earlier uploads were misnamed, withdraw them. Then grade again.',
  },
} satisfies Record<string, Topic>

/** Asks about each student, assignment, and upload that could be either renamed or new. Their grades are already empty. */
export function renameQuestions(term: StoredTerm): Message[] {
  const roster = term.settings.roster ?? []
  return [
    ...roster.flatMap(studentQuestion),
    ...scoredAssignments(term).flatMap(assignmentQuestion),
    ...swapQuestions(term),
  ]
}

function swapQuestions(term: StoredTerm): Message[] {
  return countedLabSubmissions(term)
    .filter(({ state }) => state === 'disputed')
    .map((upload) => {
      const { lab, owners: [student] = [] } = upload
      const id = uploadId(upload)
      return ask(topics.swap, { student, grades: [termGradeName], facts: id, details: [lab], withdraw: { lab, id } })
    })
}

function studentQuestion(student: Student): Message[] {
  const { mightBe, hold } = student
  if (mightBe === undefined) return []
  const about = { student, grades: [termGradeName], facts: student.id }
  if (hold === undefined) {
    const describe = (each: Identity): string => [displayName(each), each.email].filter(Boolean).join(', ')
    const current = student.email === '' ? '' : `has ${student.email}, and `
    return [
      ask(topics.student, { ...about, details: [`${current}might have been ${mightBe.map(describe).join(' or ')}`] }),
    ]
  }
  const { formerId, changes } = hold
  const past = formerId === undefined ? 'a new student' : `formerly ${formerId}`
  const confirm = `if these are right, change their "formerly" cell in the roster to "${formerId ?? 'none'} confirmed"`
  const details =
    changes.length === 0
      ? [`${past}, waiting for the others`]
      : [`${past}, check their entries in`, ...changes, confirm]
  return [ask(topics.handover, { ...about, details })]
}

function assignmentQuestion({ name, mightBe }: ScoredAssignment): Message[] {
  if (mightBe === undefined) return []
  const candidates = mightBe.map((candidate) => `"${candidate}"`).join(' or ')
  const topic = {
    kind: 'renamed assignment',
    text: `Peerlab can't tell whether this assignment is new or was called ${candidates}, so it has no grades.`,
    fix: `In the class file, add "formerly: ${mightBe[0]}" to keep that one's manual grades and exam sheets, or "formerly: none" if it's new.`,
  }
  return [ask(topic, { subject: name, facts: mightBe })]
}
