import { formatNumber } from '../../shared/format.ts'
import { cutText, safeLine, safeText } from '../../../shared/safe-text.ts'
import type { LabReport } from '../../grading/report.ts'
import type { ClassTerms } from './class-terms.ts'
import { listOf } from '../../shared/list-of.ts'
import { hashOf, type HandIn } from '../submissions/hand-in.ts'
import type { CountedWork } from './counted-work.ts'
import { latenessInWords, type LabLateness } from './lateness.ts'
import type { LabMark } from './mark.ts'
import type { OpenMark } from './open-marks.ts'

/** What is known of a student's mark. Lists are in the order of the class's labs. */
export interface Remarkable {
  readonly terms: Pick<ClassTerms, 'labs'>
  readonly handIns: readonly HandIn[]
  readonly submission: string | null
  readonly work: readonly CountedWork[]
  readonly labs: readonly (LabReport | null)[]
  readonly parts: readonly LabMark[]
  readonly lateness: readonly LabLateness[]
  readonly open: OpenMark | undefined
}

/** What a student and the instructor should know of a mark: sentences without their full stop. */
export function remarksOn(facts: Remarkable): string[] {
  const { terms, handIns, submission, work, labs, parts, open } = facts
  const own = new Set(work.flatMap(({ handIn }) => handIn?.submission ?? []))
  const judged = new Set(
    work.flatMap(({ handIn }) => (handIn === undefined ? [] : [`${handIn.lab} ${hashOf(handIn)}`])),
  )
  const others = new Set(
    handIns.flatMap((handIn) => {
      const isCopy = judged.has(`${handIn.lab} ${hashOf(handIn)}`)
      return own.has(handIn.submission) || isCopy ? [] : [handIn.submission]
    }),
  )
  const entered = new Set(parts.flatMap((part) => part.entered ?? []))
  return [
    ...[...entered].map(
      (entry) => `no mark from Peerlab: nothing handed in, and "${safeLine(entry, 60)}" is already entered`,
    ),
    ...(open?.until === undefined ? [] : [`no mark yet: work is due on ${new Date(open.until).toISOString()}`]),
    ...(open?.question === undefined ? [] : [`no mark yet: ${open.question}`]),
    ...(handIns.length === 0 && open === undefined && entered.size === 0 ? ['nothing handed in'] : []),
    ...parts.flatMap(({ lab, byHand }) =>
      byHand === undefined
        ? []
        : [`${lab}: ${formatNumber(byHand.points)} points, set by hand: ${safeLine(byHand.why, 500)}`],
    ),
    ...lateRemarks(facts),
    ...work.flatMap(({ handIn }) => (handIn === undefined ? [] : handInRemarks(handIn, submission, open))),
    ...labs.flatMap((lab, i) => {
      const isJudged = work[i]!.handIn?.trouble === undefined && parts[i]!.byHand === undefined
      return lab !== null && isJudged ? whyNothing(lab) : []
    }),
    ...(others.size === 0 ? [] : [`also handed in, but not counted: ${listOf([...others])}`]),
    ...terms.labs.flatMap((lab, i) =>
      work[i]!.isWork && labs[i] === null ? [`${lab}: not judged yet, so no mark`] : [],
    ),
  ]
}

function handInRemarks(handIn: HandIn, submission: string | null, open: OpenMark | undefined): string[] {
  const { submission: source, lab, trouble, remarks = [] } = handIn
  const isSaid = open?.question === `${lab}: ${trouble}`
  return [
    ...(source === submission || submission === null ? [] : [`handed in before, as ${safeLine(source, 100)}`]),
    ...(trouble === undefined || isSaid ? [] : [trouble]),
    ...remarks,
  ].map((text) => `${lab}: ${text}`)
}

/** Labs that are late in the same way share one remark, which names them unless it covers all graded work. */
function lateRemarks({ parts, lateness }: Remarkable): string[] {
  const graded = parts.flatMap((part, i) =>
    part.byHand === undefined && part.points ? [{ part, own: lateness[i]! }] : [],
  )
  const groups = [...Map.groupBy(graded, ({ own }) => latenessInWords(own, 0)).values()]
  return groups.flatMap((group) => {
    const { own } = group[0]!
    const points = group.reduce((sum, { part }) => sum + part.points!, 0)
    const labs = groups.length === 1 ? '' : `${group.map(({ part }) => part.lab).join(', ')}: `
    return own.penalty === 0 ? [] : `${labs}${latenessInWords(own, points)}`
  })
}

/** Where no task passed: what happened in the first, which may have happened in all of them. */
function whyNothing({ lab, tasks }: LabReport): string[] {
  const [first] = tasks
  if (first === undefined || tasks.some(({ status }) => status === 'passed')) return []
  const text = safeText(first.message ?? '')
  const why = /^happened\s+(.+)$/m.exec(text)?.[1] ?? text.split('\n', 1)[0]!
  const place = tasks.every(({ message }) => message === first.message) ? '' : `${first.id}: `
  return [`${lab}: no task passed; ${place}${cutText(why, 200) || first.status}`]
}
