/** Compares the people whom each upload names with the students who get it. It never changes a match. */
import { fullLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { nameKey } from '../roster/name-keys.ts'
import type { Roster } from '../roster/roster.ts'
import { displayName, type Student } from '../roster/student.ts'
import { matchPeople, type Submission } from './find-submissions.ts'
import { hasName, type Matches } from './match-students.ts'
import { isCanvasName, type Owner } from './platform-names.ts'

/** Returns at most one line for each kind of disagreement. */
export function describeDisputedOwners(submissions: readonly Submission[], matches: Matches, roster: Roster): string[] {
  const { students } = roster
  const groups = [...new Set(students.map(({ group }) => group))].filter((group) => group !== '')
  const findPartner = partnerFinder(submissions, roster)
  const regrouped: string[] = []
  const leftOut: string[] = []
  for (const submission of submissions) {
    const { name, owners: named } = submission
    const owners = students.filter(({ id }) => matches.owners.get(name)?.includes(id))
    if (owners.length === 0) continue
    const getsIt = (student: Student): boolean => owners.some((owner) => areTeammates(owner, student))
    const shown = `"${fullLine(name)}"`
    // A "submission" cell overrides the names, but one partner's cell also takes the upload from the others.
    const isAssigned = matches.files.has(name)
    if (named.length > 1) {
      const missed = named.filter((person) => {
        const ids = findPartner(person)
        if (ids === undefined) return !isAssigned
        return students.some((student) => ids.includes(student.id) && student.submission === '' && !getsIt(student))
      })
      if (missed.length > 0) leftOut.push(`${formatNames(missed.map(describePerson))} in ${shown}`)
    }
    const conflict = groups.length === 0 || isAssigned ? undefined : findConflict(submission, owners, students, groups)
    if (conflict !== undefined) regrouped.push(`${shown} ${conflict}`)
  }
  const line = (problem: string, items: readonly string[], fix: string): string[] =>
    items.length === 0 ? [] : [`${problem}: ${items.join('; ')}. ${fix}`]
  return [
    ...line(
      'These uploads disagree with your groups',
      regrouped,
      "If the groups have changed, correct this assignment's.",
    ),
    ...line(
      "These submitters don't get their upload",
      leftOut,
      'Give the assignment a roster with the columns "id" and "submission", and a row for every partner whom the upload counts for.',
    ),
  ]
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

/** Says how an upload contradicts the groups, as the end of a sentence that starts with its name. */
function findConflict(
  submission: Submission,
  owners: readonly Student[],
  students: readonly Student[],
  groups: readonly string[],
): string | undefined {
  const first = owners[0]!
  if (!owners.every((owner) => areTeammates(owner, first))) return `is from ${owners.map(describeMember).join(' and ')}`
  if (namesOtherGroup(submission, first, groups)) return `is from ${describeMember(first)}`
  // Canvas names a group's upload after the group, with one member's user ID. On Moodle, that ID is the group's.
  if (first.number === undefined || !submission.paths?.some(isCanvasName)) return undefined
  const user = students.find(({ number }) => number === submission.owners[0]?.number)
  if (user === undefined) return first.group === '' ? undefined : "has a user ID that isn't in the roster"
  return areTeammates(user, first) ? undefined : `has the user ID of ${describeMember(user)}`
}

/** Brightspace and older Moodle versions put the group before the submitter's name. */
function namesOtherGroup({ owners }: Submission, student: Student, groups: readonly string[]): boolean {
  const person = owners[0]?.person
  if (person === undefined || hasName(student, person)) return false
  const key = nameKey(person)
  const isPrefix = (group: string): boolean => key === nameKey(`${group} ${student.name}`)
  return !isPrefix(student.group) && groups.some(isPrefix)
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
