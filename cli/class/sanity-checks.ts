import { Temporal } from 'temporal-polyfill'
import { inputRequiredError, type CliError } from '../shared/failure.ts'
import { formatCount, formatNumber } from '../shared/format.ts'
import { fullLine, safeLine } from '../../shared/safe-text.ts'
import type { ClassOverview } from './class-overview.ts'
import { formatNames } from '../shared/format-names.ts'
import { gradeTargets } from './roster/lab-columns.ts'
import { isBlank } from './roster/cells.ts'
import { contentHash } from './submissions/lab-submission.ts'

const anywayHint = 'To continue anyway, use --anyway.'

/** Returns the errors that stop a run if the input looks so wrong that many grades would be meaningless. */
export function listSanityFailures(overview: ClassOverview): CliError[] {
  return [
    checkUnmatched,
    checkNoWork,
    checkUncommonLabs,
    checkSharedColumn,
    checkGroupsAreTeams,
    checkTimeZone,
    checkLateFlags,
  ].flatMap((check) => check(overview) ?? [])
}

function checkUnmatched({ roster, grades, submissions, spell }: ClassOverview): CliError | undefined {
  const { unmatched } = grades
  if (roster === null || unmatched.length <= submissions.length / 2) return undefined
  const ids = roster.map(({ id }) => id)
  const names = unmatched.map(({ name }) => name)
  return inputRequiredError(
    `${formatNumber(submissions.length - unmatched.length)} of ${formatCount(submissions.length, 'submissions')} ` +
      `match a student. Unmatched names include ${formatNames(names, 2)}, but the roster lists ${formatNames(ids, 2)}.`,
    `Add a "submission" column to the roster, or map an existing one, as in ${spell('columns', { submission: 'Folder' })}. ${anywayHint}`,
  )
}

function checkNoWork({ labs, labSubmissions, spell }: ClassOverview): CliError | undefined {
  if (labSubmissions.some(({ trouble, challenge }) => trouble === undefined || challenge !== undefined))
    return undefined
  const [first] = labSubmissions.toSorted(
    (a, b) => Number(b.missing === 'untouched') - Number(a.missing === 'untouched'),
  )
  return inputRequiredError(
    `No submission contains work for ${labs.join(', ')} (${fullLine(first!.submission)}: ${fullLine(first!.trouble!)}).`,
    `List the labs that students submitted, as in ${spell('labs', ['hello', 'gossip'])}. ${anywayHint}`,
  )
}

function checkUncommonLabs({ counted: { studentCounts, unclear } }: ClassOverview): CliError | undefined {
  if (unclear.length === 0) return undefined
  const common = [...studentCounts.keys()].filter((lab) => !unclear.includes(lab))
  const uncommon = unclear.map((lab) => `${lab} (${formatCount(studentCounts.get(lab)!, 'students')})`)
  return inputRequiredError(
    `Only some students submitted work for ${uncommon.join(', ')}. Which labs should be graded?`,
    `List the labs to grade, as in --labs ${(common.length > 0 ? common : unclear).join(',')}. To grade all of them, use --anyway.`,
  )
}

/** This assignment's column on the platform would also get the points of a lab from an earlier download. */
function checkSharedColumn({
  sheet,
  labs,
  labsSpecified,
  labSubmissions,
  earlierLabs = [],
}: ClassOverview): CliError | undefined {
  if (sheet === undefined || labsSpecified) return undefined
  const isCurrent = (lab: string): boolean =>
    labSubmissions.some((each) => each.lab === lab && each.missing === undefined) && !earlierLabs.includes(lab)
  const shared = gradeTargets(sheet, labs).find(
    (each) => !each.isNew && each.labs.some(isCurrent) && !each.labs.every(isCurrent),
  )
  if (shared === undefined) return undefined
  const current = shared.labs.filter(isCurrent)
  const earlier = shared.labs.filter((lab) => !isCurrent(lab))
  return inputRequiredError(
    `The column "${safeLine(shared.column.name)}" would also get the points for ${earlier.join(', ')}, from an earlier download.`,
    `To leave them out, use --labs ${current.join(',')}. To add them, use --labs ${labs.join(',')}.`,
  )
}

/**
 * If members of most groups submitted different work, the groups are probably class sections rather than teams.
 * Identical submissions don't count as evidence, because Moodle gives every team member a copy of the team's
 * submission.
 */
function checkGroupsAreTeams({ roster, owners = [], labSubmissions, spell }: ClassOverview): CliError | undefined {
  const groupOf = new Map((roster ?? []).map(({ id, group, soloMark }) => [id, soloMark ?? group]))
  const individual = owners.filter(([, ids]) => ids.length === 1 && groupOf.get(ids[0]!))
  const countVersions = (submissions: typeof individual): number => {
    const names = new Set(submissions.map(([name]) => name))
    return new Set(
      labSubmissions.flatMap((each) => (names.has(each.submission) ? [`${each.lab} ${contentHash(each)}`] : [])),
    ).size
  }
  const groups = Map.groupBy(individual, ([, ids]) => groupOf.get(ids[0]!)!)
  const divided = [...groups].flatMap(([group, groupSubmissions]) => {
    const members = new Set(groupSubmissions.map(([, ids]) => ids[0])).size
    return members > 1 && countVersions(groupSubmissions) > countVersions(groupSubmissions.slice(0, 1)) ? [group] : []
  })
  const groupNames = new Set([...groupOf.values()].filter((group) => group !== ''))
  // A student who's marked as working alone suggests that the groups are teams, and never that they aren't.
  const suspects = divided.filter((group) => !isBlank(group))
  if (suspects.length <= groupNames.size - divided.length) return undefined
  return inputRequiredError(
    `In most groups, such as "${safeLine(suspects[0]!, 60)}", members submitted different work, but only the best submission would count.`,
    `Correct the groups. If they're the roster's and aren't teams, ignore them with ${spell('columns', { group: '' })}. ${anywayHint}`,
  )
}

function checkTimeZone({ late, lacksZone, spell }: ClassOverview): CliError | undefined {
  if (late === null || !lacksZone) return undefined
  return inputRequiredError(
    "Late penalties depend on the platform's submission times, but those times have no time zone.",
    `Specify the platform's time zone, as in ${spell('timeZone', Temporal.Now.timeZoneId())}. ${anywayHint}`,
  )
}

/** Canvas flags late submissions but omits their timestamps, and file dates can make a late submission look on time. */
function checkLateFlags({ late, grades, flaggedLate = [], spell }: ClassOverview): CliError | undefined {
  const unpenalized = grades.all.filter(
    ({ submission, handedInFrom, late: lateMs, student }) =>
      flaggedLate.includes(submission ?? '') &&
      handedInFrom === 'files' &&
      lateMs === 0 &&
      student.extension === undefined,
  )
  if (late === null || unpenalized.length === 0) return undefined
  return inputRequiredError(
    `The platform flags these submissions as late but doesn't say how late: ${formatNames(unpenalized.map(({ submission }) => submission!))}.`,
    `Add their times in a "handed_in" column in the roster, or use ${spell('late', 'none')} and deduct points on the platform. ${anywayHint}`,
  )
}
