/** Compares the people whom each upload names with the students who get it. It never changes a match. */
import { fullLine } from '../../../shared/safe-text.ts'
import { ask, type Message, type Topic } from '../messages/message.ts'
import { nameKey } from '../roster/name-keys.ts'
import type { Roster } from '../roster/roster.ts'
import { displayName, type Student } from '../roster/student.ts'
import { matchPeople, type Submission } from './find-submissions.ts'
import { hasName, type Matches } from './match-students.ts'
import { isCanvasName, type Owner } from './platform-names.ts'

const regrouped: Topic = {
  kind: 'upload and groups',
  text: 'These uploads disagree with your groups.',
  fix: "If the groups have changed, correct this assignment's, and grade again.",
  keep: 'If your groups are right',
}

const leftOut: Topic = {
  kind: 'submitter left out',
  text: "These submitters don't get their upload.",
  fix: 'Give the assignment a roster with the columns "id" and "submission", and a row for every partner whom the upload counts for.',
  keep: "If it shouldn't count for them",
}

/** @param grades the labs that the submissions are for */
export function askAboutOwners(
  submissions: readonly Submission[],
  matches: Matches,
  roster: Roster,
  grades: readonly string[],
): Message[] {
  const { students } = roster
  const groups = [...new Set(students.map(({ group }) => group))].filter((group) => group !== '')
  const findPartner = partnerFinder(submissions, roster)
  const messages: Message[] = []
  for (const submission of submissions) {
    const { name, owners: named } = submission
    const owners = students.filter(({ id }) => matches.owners.get(name)?.includes(id))
    if (owners.length === 0) continue
    const getsIt = (student: Student): boolean => owners.some((owner) => areTeammates(owner, student))
    const shown = `"${fullLine(name)}"`
    // A "submission" cell overrides the names, but one partner's cell also takes the upload from the others.
    const isAssigned = matches.files.has(name)
    for (const person of named.length > 1 ? named : []) {
      const ids = findPartner(person)
      const about = { facts: [name, person.identifiers], details: [`${describePerson(person)} in ${shown}`] }
      if (ids === undefined && !isAssigned) messages.push(ask(leftOut, about))
      const missed = students.filter(
        (student) => ids?.includes(student.id) && student.submission === '' && !getsIt(student),
      )
      messages.push(...missed.map((student) => ask(leftOut, { ...about, student, grades, details: [shown] })))
    }
    const conflict = groups.length === 0 || isAssigned ? undefined : findConflict(submission, owners, students, groups)
    if (conflict === undefined) continue
    const affected = students.filter((student) =>
      [...owners, ...conflict.others].some((each) => areTeammates(each, student)),
    )
    const details = [`${shown} ${conflict.text}`]
    messages.push(
      ...affected.map((student) => ask(regrouped, { student, grades, facts: [name, student.group], details })),
    )
  }
  return messages
}

/** Returns a function that matches one of an upload's submitters, whatever the "submission" column says. */
function partnerFinder(
  submissions: readonly Submission[],
  roster: Roster,
): (person: Owner) => readonly string[] | undefined {
  const partners = submissions.flatMap(({ owners }) => (owners.length > 1 ? owners : []))
  const claims = partners.map((person, i) => ({ name: String(i), owners: [person] }))
  const students = roster.students.map((student) => ({ ...student, submission: '' }))
  const ids = claims.length === 0 ? undefined : matchPeople(claims, { ...roster, students }).owners
  return (person) => ids?.get(String(partners.indexOf(person)))
}

/**
 * Says how an upload contradicts the groups, as the end of a sentence that starts with its name, and whom it points to
 * besides its owners.
 */
function findConflict(
  submission: Submission,
  owners: readonly Student[],
  students: readonly Student[],
  groups: readonly string[],
): { text: string; others: readonly Student[] } | undefined {
  const first = owners[0]!
  if (!owners.every((owner) => areTeammates(owner, first)))
    return { text: `is from ${owners.map(describeMember).join(' and ')}`, others: [] }
  const named = findNamedGroup(submission, first, groups)
  if (named !== undefined)
    return { text: `is from ${describeMember(first)}`, others: students.filter(({ group }) => group === named) }
  // Canvas names a group's upload after the group, with one member's user ID. On Moodle, that ID is the group's.
  if (first.number === undefined || !submission.paths?.some(isCanvasName)) return undefined
  const user = students.find(({ number }) => number === submission.owners[0]?.number)
  if (user === undefined)
    return first.group === '' ? undefined : { text: "has a user ID that isn't in the roster", others: [] }
  return areTeammates(user, first) ? undefined : { text: `has the user ID of ${describeMember(user)}`, others: [user] }
}

/** Brightspace and older Moodle versions put the group before the submitter's name. */
function findNamedGroup({ owners }: Submission, student: Student, groups: readonly string[]): string | undefined {
  const person = owners[0]?.person
  if (person === undefined || hasName(student, person)) return undefined
  const key = nameKey(person)
  const isPrefix = (group: string): boolean => key === nameKey(`${group} ${student.name}`)
  return isPrefix(student.group) ? undefined : groups.find(isPrefix)
}

function areTeammates(a: Student, b: Student): boolean {
  return a === b || (a.group !== '' && a.group === b.group)
}

function describeMember(student: Student): string {
  return fullLine(`${displayName(student)} in ${student.group === '' ? 'no group' : `group ${student.group}`}`)
}

/** Gradescope lists the name last. */
function describePerson({ identifiers }: Owner): string {
  const [name = 'a submitter without a name', ...others] = identifiers.flat().reverse()
  return displayName({ name, id: others.join(', ') || name })
}
