import { safeLine } from '../../../shared/safe-text.ts'
import type { ClassTerms } from './class-terms.ts'
import type { Student } from '../roster/student.ts'
import type { HandIn } from '../submissions/hand-in.ts'
import type { CountedWork } from './counted-work.ts'
import type { UploadOrder } from './hand-in-times.ts'
import { labRuleOf, type DeadlineTerms } from './lateness.ts'
import type { Stranger } from './ownership.ts'
import { aboutOrder, aboutStatus } from './unclear-uploads.ts'
import { listOf } from '../../shared/list-of.ts'

/** Why a student has no mark yet. */
export interface OpenMark {
  /** There is time until then, in ms since 1970. */
  readonly until?: number
  /** The labs that have no grade yet. */
  readonly labs: readonly string[]
  /** What only the instructor can sort out: a sentence without its full stop. */
  readonly question?: string
}

interface Own {
  readonly terms: DeadlineTerms & Pick<ClassTerms, 'asOf' | 'anyway'>
  readonly student: Student
  /** Of all submissions that may count, the newest first. */
  readonly handIns: readonly HandIn[]
  readonly order: UploadOrder
  readonly strangers: readonly Stranger[]
}

/** Undefined where the mark is that of the work, or 0 because there is none for sure. */
export function openMark(work: readonly CountedWork[], own: Own): OpenMark | undefined {
  const waiting = work.flatMap(({ lab }) => {
    const until = timeLeft(lab, work, own)
    return until === undefined ? [] : [{ lab, until }]
  })
  const due = work.filter(({ lab }) => !waiting.some((each) => each.lab === lab))
  const question =
    own.terms.anyway === true || due.length === 0
      ? undefined
      : (aboutWork(work, own) ??
        aboutOrder(due, own.handIns, own.order) ??
        aboutStrangers(work, own) ??
        aboutStatus(own.student, own.handIns))
  if (question !== undefined) return { question, labs: work.map(({ lab }) => lab) }
  if (waiting.length === 0) return undefined
  return { until: Math.max(...waiting.map(({ until }) => until)), labs: waiting.map(({ lab }) => lab) }
}

/** During an extension, even submitted work gets no grade, because the report would tell the student what to fix. */
function timeLeft(lab: string, work: readonly CountedWork[], { student, terms }: Own): number | undefined {
  const { deadline, isExtended } = labRuleOf(student, lab, terms)
  if (terms.asOf === undefined || deadline === null || deadline <= terms.asOf) return undefined
  const dueTogether = work.filter((each) => labRuleOf(student, each.lab, terms).deadline === deadline)
  return isExtended || !hasWork(dueTogether) ? deadline : undefined
}

function hasWork(work: readonly CountedWork[]): boolean {
  return work.some(({ isWork }) => isWork)
}

/** Something was handed in, and nobody knows what of it counts. Who lacks one lab of several has done the others. */
function aboutWork(work: readonly CountedWork[], { handIns }: Own): string | undefined {
  const starters = new Set(handIns.flatMap(({ submission, missing }) => (missing === 'untouched' ? submission : [])))
  const unfound = handIns.filter(({ submission, missing }) => missing === 'absent' && !starters.has(submission))
  const unclear = work.find(({ handIn }) => handIn?.missing === 'unclear')?.handIn
  const handIn = unclear ?? (hasWork(work) ? undefined : unfound[0])
  return handIn === undefined ? undefined : `${handIn.lab}: ${handIn.trouble}`
}

/** Nothing was found, but there is something that may be theirs. */
function aboutStrangers(work: readonly CountedWork[], { student, handIns, strangers }: Own): string | undefined {
  if (hasWork(work)) return undefined
  if (handIns.length === 0 && student.submission !== '') {
    return `the roster says that "${safeLine(student.submission, 100)}" is theirs, but it was not found`
  }
  const theirs = strangers.filter(({ perhaps }) => perhaps.length === 0 || perhaps.includes(student))
  if (theirs.length === 0) return undefined
  return `nothing was found, but it is not clear whose this is: ${listOf(theirs.map(({ name }) => name))}`
}
