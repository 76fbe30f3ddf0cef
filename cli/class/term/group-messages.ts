/** Finds the groups that may not be teams, and the members whose grades differ from their teammates'. */
import { formatNumber } from '../../shared/format.ts'
import type { CountedWork } from '../grades/counted-work.ts'
import { haveSameProgram } from '../grades/lab-program.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { ask, note, withSubject, type Message } from '../messages/message.ts'
import { displayName } from '../roster/student.ts'
import { isGradable, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import type { StoredTerm } from './assignment.ts'
import { countedLabSubmissions, type GradedAssignment } from './lab-grades.ts'

/** Other ways to write "no group" than a blank cell. A real team could have such a name, so we ask. */
const noGroup =
  /^(?:\p{P}+|(?:solo|alone|individual(?:ly)?|self|none|no ?(?:group|team)|ungrouped|unassigned|tb[ad]|n\.?a)\.?)$/iu

export function findGroupMessages(term: StoredTerm, graded: GradedAssignment): Message[] {
  const groups = [...Map.groupBy(graded.grades.all, ({ student }) => student.group)].filter(
    ([group, members]) => group !== '' && members.length > 1,
  )
  // Partners on Gradescope share an upload without being a group.
  const teams = Map.groupBy(graded.grades.all, (each) => each.student.group || (each.submission ?? each))
  return withSubject(graded.assignment.name, [
    ...groups.flatMap(([group, members]) => (noGroup.test(group) ? askAboutGroup(group, members) : [])),
    ...[...teams.values()].flatMap(noteDifferences),
    ...noteLostUploads(term, graded),
  ])
}

function askAboutGroup(group: string, members: readonly StudentGrade[]): Message[] {
  const topic = {
    kind: 'placeholder group',
    text: `These students share their uploads, because their group is "${group}", but that may mean no group.`,
    fix: 'If they work alone, clear their group, and grade again.',
    keep: 'If they are a team',
  }
  return members.flatMap(({ student, parts, submission }) =>
    submission === null ? [] : ask(topic, { student, grades: parts.map(({ lab }) => lab), facts: group }),
  )
}

/** Each member spends their own late days, so that difference isn't worth a note. */
function noteDifferences(members: readonly StudentGrade[]): Message[] {
  return members.flatMap(({ student, parts }) =>
    parts.flatMap(({ lab, score, lateDays = 0 }, i) => {
      const better = members
        .filter((mate) => (mate.parts[i]!.score ?? 0) > (score ?? Infinity))
        .find((mate) => (mate.parts[i]!.lateDays ?? 0) <= lateDays || (mate.student.extension && !student.extension))
      if (better === undefined) return []
      const theirs = `${displayName(better.student)} has ${formatNumber(better.parts[i]!.score!)}`
      return note('An extension or a grade that you set gives a teammate more points:', {
        student,
        details: [`${formatNumber(score!)} for ${lab}, but ${theirs}`],
      })
    }),
  )
}

function noteLostUploads(term: StoredTerm, { assignment, grades }: GradedAssignment): Message[] {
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
  return losers.map(({ student }) =>
    note("A teammate's different code counts instead of their own upload:", { student }),
  )
}

function hasLost(own: readonly LabSubmission[], { lab, labSubmission: counted, isWork }: CountedWork): boolean {
  const versions = own.filter((each) => each.lab === lab)
  return isWork && versions.length > 0 && !versions.some((each) => each === counted || haveSameProgram(each, counted!))
}
