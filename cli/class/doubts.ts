import { questionTo, type Failure } from '../shared/failure.ts'
import { formatCount, formatNumber } from '../shared/format.ts'
import { safeLine } from '../../shared/safe-text.ts'
import type { Facts } from './facts.ts'
import { listOf } from '../shared/list-of.ts'
import { targetsOf } from './roster/lab-columns.ts'
import { hashOf } from './submissions/hand-in.ts'

const anyway = 'To continue anyway: --anyway'

/** Why nearly all marks would mean nothing, and how to go on; undefined where nothing looks like it. */
export function doubtOf(facts: Facts): Failure | undefined {
  return [strangersIn, nothingIn, labsIn, sharedColumnIn, lessonsIn, lateIn, lateFlagsIn]
    .map((doubt) => doubt(facts))
    .find((each) => each !== undefined)
}

function strangersIn({ roster, marks, submissions }: Facts): Failure | undefined {
  const { strangers } = marks
  if (roster === null || strangers.length <= submissions.length / 2) return undefined
  const ids = roster.map(({ id }) => id)
  return questionTo(
    `${formatNumber(submissions.length - strangers.length)} of ${formatCount(submissions.length, 'submissions')} ` +
      `match a student. Their names are like ${listOf(
        strangers.map(({ name }) => name),
        2,
      )}; the roster has ${listOf(ids, 2)}.`,
    `Say which column of the roster has these names, with --columns "submission=Folder", or add a column "submission". ${anyway}`,
  )
}

function nothingIn({ labs, handIns }: Facts): Failure | undefined {
  if (handIns.some(({ trouble }) => trouble === undefined)) return undefined
  const [first] = handIns.toSorted((a, b) => Number(b.missing === 'untouched') - Number(a.missing === 'untouched'))
  return questionTo(
    `No submission has work for ${labs.join(', ')}. ${safeLine(first!.submission, 60)}: ${safeLine(first!.trouble!)}.`,
    `Say which labs were handed in: --labs hello,gossip. ${anyway}`,
  )
}

function labsIn({ counted: { workers, unclear } }: Facts): Failure | undefined {
  if (unclear.length === 0) return undefined
  const clear = [...workers.keys()].filter((lab) => !unclear.includes(lab))
  const few = unclear.map((lab) => `${lab} (${formatCount(workers.get(lab)!, 'students')})`)
  return questionTo(
    `Do these labs also count? Only some students have work for them: ${few.join(', ')}.`,
    `List all labs that count: --labs ${(clear.length > 0 ? clear : unclear).join(',')}. To count them all: --anyway`,
  )
}

/** This assignment's column on the platform would also get the points of a lab from an earlier download. */
function sharedColumnIn({ sheet, labs, isNamed, handIns, otherDeadlines = [] }: Facts): Failure | undefined {
  if (sheet === undefined || isNamed) return undefined
  const isCurrent = (lab: string): boolean =>
    handIns.some((each) => each.lab === lab && each.missing === undefined) &&
    !otherDeadlines.some((other) => other.labs.includes(lab))
  const shared = targetsOf(sheet, labs).find(
    (each) => !each.isNew && each.labs.some(isCurrent) && !each.labs.every(isCurrent),
  )
  if (shared === undefined) return undefined
  const current = shared.labs.filter(isCurrent)
  const earlier = shared.labs.filter((lab) => !isCurrent(lab))
  return questionTo(
    `The column "${safeLine(shared.column.name)}" would also get the points for ${earlier.join(', ')}, from an earlier download.`,
    `To leave them out, use --labs ${current.join(',')}. To add them, use --labs ${labs.join(',')}.`,
  )
}

/**
 * A group whose members hand in work of their own, where most groups are like that: they may be lessons, and no teams. Of a
 * team's submission Moodle gives each member a copy.
 */
function lessonsIn({ roster, owners = [], handIns }: Facts): Failure | undefined {
  const groupOf = new Map((roster ?? []).map(({ id, group }) => [id, group]))
  const alone = owners.filter(([, ids]) => ids.length === 1 && groupOf.get(ids[0]!))
  const worksOf = (submissions: typeof alone): number => {
    const names = new Set(submissions.map(([name]) => name))
    return new Set(handIns.flatMap((each) => (names.has(each.submission) ? [`${each.lab} ${hashOf(each)}`] : []))).size
  }
  const groups = Map.groupBy(alone, ([, ids]) => groupOf.get(ids[0]!)!)
  const divided = [...groups].flatMap(([group, own]) => {
    const members = new Set(own.map(([, ids]) => ids[0])).size
    return members > 1 && worksOf(own) > worksOf(own.slice(0, 1)) ? [group] : []
  })
  const all = new Set([...groupOf.values()].filter((group) => group !== ''))
  if (divided.length <= all.size / 2) return undefined
  return questionTo(
    `In most groups, several members have handed in work, and only the newest would count: in "${safeLine(divided[0]!, 60)}", for example.`,
    `If the groups in the roster are not teams: --columns "group=". ${anyway}`,
  )
}

function lateIn({ late, marks, lacksZone }: Facts): Failure | undefined {
  if (late === null) return undefined
  const having = marks.all.filter(({ submission }) => submission !== null)
  const lateByFiles = having.filter(({ handedInFrom, late: by }) => handedInFrom === 'files' && by > 0)
  if (lateByFiles.length > having.length / 2) {
    return questionTo(
      `${formatNumber(lateByFiles.length)} of ${formatCount(having.length, 'students')} would be late according to the dates of ` +
        'their files, but these dates change when files are downloaded or copied.',
      `Add a column "handed_in" to the roster, or deduct points for lateness on your platform. ${anyway}`,
    )
  }
  if (!lacksZone) return undefined
  return questionTo(
    'The hand-in times from the platform have no time zone, and late work loses points.',
    `Say which one it uses, for example: --time-zone ${new Intl.DateTimeFormat().resolvedOptions().timeZone}. ${anyway}`,
  )
}

/** Canvas flags late submissions without giving their times, and the file dates can make them look punctual. */
function lateFlagsIn({ late, marks, flaggedLate = [] }: Facts): Failure | undefined {
  const unpenalized = marks.all.filter(
    ({ submission, handedInFrom, late: by, student }) =>
      flaggedLate.includes(submission ?? '') && handedInFrom === 'files' && by === 0 && student.extension === undefined,
  )
  if (late === null || unpenalized.length === 0) return undefined
  return questionTo(
    `The platform flags these submissions as late but doesn't say how late: ${listOf(unpenalized.map(({ submission }) => submission!))}.`,
    `Add their times in a "handed_in" column in the roster, or use --late none and deduct points on the platform. ${anyway}`,
  )
}
