import type { LabReport } from '../../grading/report.ts'
import type { ClassTerms } from './class-terms.ts'
import { studentsOf, type Student } from '../roster/student.ts'
import { enteredIn, type Entered } from '../roster/lab-columns.ts'
import type { HandIn, HandInTime } from '../submissions/hand-in.ts'
import { countedWork, type CountedWork } from './counted-work.ts'
import { compareNames, handInTimes, labTimes, uploadOrder, type UploadOrder } from './hand-in-times.ts'
import { fixedMarks } from './fixed-marks.ts'
import { labLatenessOf, labRuleOf, type Lateness } from './lateness.ts'
import type { LabMark, Mark, SetMark } from './mark.ts'
import { openMark } from './open-marks.ts'
import { ownershipOf, type Stranger } from './ownership.ts'
import { remarksOn } from './remarks.ts'

/** Everybody's marks. */
export interface Marks {
  /** In the order of the roster; without one in that of the submissions. */
  readonly all: readonly Mark[]
  /** Submissions that belong to no student of the roster for sure. */
  readonly strangers: readonly Stranger[]
  /** Submissions that count for somebody: each once, however many are in its group. */
  readonly counted: readonly string[]
}

export interface Judged {
  readonly terms: Omit<ClassTerms, 'shard' | 'judgedBy'>
  readonly handIns: readonly HandIn[]
  readonly setMarks?: readonly SetMark[]
  report(submission: string, lab: string): LabReport | undefined
  /** The points of a lab, for those who handed nothing in. */
  maxOf(lab: string): number
}

const unknownTime: HandInTime = { at: null, from: '' }

/** Gives each submission to its students, and each student the marks of what counts. */
export function marksOf(judged: Judged): Marks {
  const { terms, handIns } = judged
  const names = [...new Set(handIns.map(({ submission }) => submission))].sort()
  const students = studentsOf({ roster: terms.roster, submissions: names })
  const ownership = ownershipOf(terms, names, students)
  const times = handInTimes(handIns, ownership)
  const labTime = labTimes(handIns, ownership)
  const order = uploadOrder(handIns, ownership)
  const entered = terms.sheet === undefined ? undefined : enteredIn(terms.sheet, terms.labs)
  const bySubmission = Map.groupBy(handIns, ({ submission }) => submission)
  const { owned, strangers } = ownership
  const all = students.map((student) => {
    const timeOf = (name: string): number => times.get(name)?.at ?? 0
    const newest = (owned.get(student.id) ?? []).toSorted(
      (a, b) => order(b, a) || timeOf(b) - timeOf(a) || compareNames(b, a),
    )
    const own = newest.flatMap((name) => bySubmission.get(name)!)
    return markOf(judged, { student, handIns: own, labTime, order, strangers, entered: entered?.get(student.id) ?? [] })
  })
  const counted = new Set(all.flatMap(({ submission }) => submission ?? []))
  return { all, strangers, counted: names.filter((name) => counted.has(name)) }
}

/** What a student's mark rests on. */
interface Own {
  readonly student: Student
  /** Of all submissions that may count, the newest first. */
  readonly handIns: readonly HandIn[]
  readonly labTime: (handIn: HandIn) => HandInTime
  readonly order: UploadOrder
  readonly strangers: readonly Stranger[]
  /** What the platform has for the student already. */
  readonly entered: readonly Entered[]
}

function markOf({ terms, report, maxOf, setMarks = [] }: Judged, own: Own): Mark {
  const { student, handIns, entered } = own
  const work = terms.labs.map((lab) => countedWork(lab, handIns, terms.anyway))
  const submission = countedSubmission(work, handIns)
  const labs = work.map(({ handIn }) => (handIn && report(handIn.submission, handIn.lab)) ?? null)
  const lateness = work.map(({ lab, handIn, isWork }) =>
    labLatenessOf(labRuleOf(student, lab, terms), isWork ? own.labTime(handIn!) : unknownTime),
  )
  const time = lateness.reduce((a, { time: b }) => ((b.at ?? 0) > (a.at ?? 0) ? b : a), unknownTime)
  const fixed = fixedMarks({ student, work, setMarks, entered })
  const isAllFixed = terms.labs.every((lab) => fixed.has(lab))
  const open = isAllFixed ? undefined : openMark(work, { ...own, terms })
  const markOfLab = ({ lab, isWork }: CountedWork, i: number): Omit<LabMark, 'lab' | 'max'> => {
    if (fixed.has(lab)) return fixed.get(lab)!
    if (open?.labs.includes(lab) === true) return { points: null, score: null, isGraded: false }
    if (!isWork) return { points: 0, score: 0, isGraded: false }
    const points = labs[i]?.score ?? null
    return { points, score: points === null ? null : hundredths(points * (1 - lateness[i]!.penalty)), isGraded: true }
  }
  const parts = work.map((each, i) => ({ lab: each.lab, max: maxOf(each.lab), ...markOfLab(each, i) }))
  return {
    student,
    submission,
    sources: handIns.length === 0 ? [] : work.map(({ handIn }) => handIn?.submission ?? ''),
    labs,
    parts,
    handedIn: time.at,
    handedInFrom: time.from,
    late: Math.max(0, ...lateness.map(({ late }) => late)),
    penalty: meanPenalty(
      parts,
      lateness.map(({ penalty }, i) => (work[i]!.isWork ? penalty : undefined)),
    ),
    ...totalOf(parts, lateness),
    max: parts.reduce((sum, { max }) => sum + max, 0),
    ...(open?.question === undefined ? {} : { question: open.question }),
    remarks: remarksOn({ terms, handIns, submission, work, labs, parts, lateness, open }),
  }
}

/** @param penalties one for each part, undefined where there's no work */
function meanPenalty(parts: readonly LabMark[], penalties: readonly (number | undefined)[]): number {
  const own = penalties.flatMap((penalty, i) =>
    penalty === undefined ? [] : [{ penalty, points: parts[i]!.points ?? 0 }],
  )
  const highest = Math.max(0, ...own.map(({ penalty }) => penalty))
  const total = own.reduce((sum, { points }) => sum + points, 0)
  if (total === 0 || own.every(({ penalty }) => penalty === highest)) return highest
  return Number((own.reduce((sum, { penalty, points }) => sum + penalty * points, 0) / total).toFixed(4))
}

/** The newest with work; without any, the newest that is more than the starter as it was. */
function countedSubmission(work: readonly CountedWork[], handIns: readonly HandIn[]): string | null {
  const own = work.flatMap(({ handIn, isWork }) => (isWork ? handIn!.submission : []))
  const others = work.flatMap(({ handIn }) => (handIn && handIn.missing !== 'untouched' ? handIn.submission : []))
  const counted = own.length > 0 ? own : others
  return handIns.find(({ submission }) => counted.includes(submission))?.submission ?? null
}

function totalOf(parts: readonly LabMark[], lateness: readonly Lateness[]): Pick<Mark, 'points' | 'score'> {
  if (parts.some(({ points }) => points === null)) return { points: null, score: null }
  const sum = (keptOf: (part: LabMark, i: number) => number): number =>
    parts.reduce((total, part, i) => total + part.points! * keptOf(part, i), 0)
  const score = sum(({ byHand }, i) => (byHand === undefined ? 1 - lateness[i]!.penalty : 1))
  return { points: sum(() => 1), score: hundredths(score) }
}

function hundredths(points: number): number {
  return Math.round(points * 100) / 100
}
