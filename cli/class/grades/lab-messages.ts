/** Finds the questions and notes about one student's labs: about their files, their times, and code that never ran. */
import { formatNumber } from '../../shared/format.ts'
import { describeFailure, whyNotRun, type LabReport } from '../../grading/report.ts'
import { uploadId } from '../history/upload-ids.ts'
import { ask, note, skip, type Message, type Topic } from '../messages/message.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import type { ClassSettings } from './class-settings.ts'
import type { CountedWork, StudentInputs, VersionScore } from './counted-work.ts'
import { mayLackMovedHelper } from './lab-program.ts'
import type { LabGrade, StudentGrade } from './student-grade.ts'
import { askAboutUploads } from './unclear-uploads.ts'

/** Its `labSubmissions` include the earlier versions. */
interface LabInputs extends StudentInputs {
  readonly report: (submission: string, lab: string) => LabReport | undefined
  readonly settings: Pick<ClassSettings, 'labs' | 'timeZone' | 'anyway'>
  readonly assess: (work: LabSubmission) => VersionScore
  /** Returns what a version would earn with full points. */
  readonly assessBest: (work: LabSubmission) => number
}

const timeTopic: Omit<Topic, 'kind'> = {
  text: 'A late penalty depends on a time that may be wrong.',
  fix: 'If a time is wrong, correct it as described. Put quotes around a TIME that has spaces.',
  keep: 'If the times are right',
}

const fileDateWording = {
  text: 'A late penalty depends on a file date.',
  fix: 'Record the submission times in a "handed_in" column of the assignment\'s roster, and grade again.',
}

export const ungradedTopic: Topic = {
  kind: 'ungraded',
  text: "This work hasn't been graded.",
  fix: 'Grade the class again, on a machine that can run it.',
}

const helperTopic: Topic = {
  kind: 'moved helper',
  text: "An overwritten upload didn't load, but one of its helpers may only be in the wrong place.",
  fix: 'List the download that had it under "submissions", and grade again.',
  keep: 'To leave that upload at 0',
}

export function findLabMessages({ parts, labs }: StudentGrade, inputs: LabInputs): Message[] {
  return parts.flatMap((grade, i) => {
    const work = inputs.work[i]!
    const messages = noteChallenge(labs[i], work, inputs)
    if (grade.byHand !== undefined) return [...messages, ...noteManualGrade(grade, work, inputs)]
    // Until the student's deadline or identity is settled, there's nothing to ask.
    if (grade.points === null && !grade.isGraded) return messages
    const { student, settings } = inputs
    const unclear = askAboutUploads(work, inputs, (grade.points ?? grade.max) === grade.max, settings.timeZone)
    messages.push(...(settings.anyway ? unclear.map(skip) : unclear))
    if (grade.points === null) return [...messages, ask(ungradedTopic, { student, grades: [grade.lab], facts: '' })]
    return [...messages, ...askAboutTimes(grade, work, inputs), ...noteFailures(grade, work, inputs)]
  })
}

function askAboutTimes({ lab, score }: LabGrade, work: CountedWork, inputs: LabInputs): Message[] {
  const about = { student: inputs.student, grades: [lab] }
  const { timeDoubts = [], versions = [] } = work
  const unloaded = versions.filter((each) => {
    const report = each.isOverwritten ? inputs.report(each.submission, lab) : undefined
    return report && whyNotRun(report) !== undefined && inputs.assessBest(each) > score! && mayLackMovedHelper(each)
  })
  return [
    ...timeDoubts.map(({ kind, facts, details }) =>
      ask({ ...timeTopic, ...(kind === 'undated' && fileDateWording), kind }, { ...about, facts, details }),
    ),
    ...unloaded.map((each) =>
      ask(helperTopic, { ...about, facts: uploadId(each), details: [`upload ${uploadId(each)}`] }),
    ),
  ]
}

function noteFailures(
  { lab, score }: LabGrade,
  { labSubmission: counted, isWork }: CountedWork,
  inputs: LabInputs,
): Message[] {
  const { student } = inputs
  if (!isWork) return []
  const failure = describeRun(inputs.report(counted!.submission, lab)!)
  const chooser = counted!.owners?.find(({ submission }) => submission !== '')
  const better = inputs.labSubmissions.filter(
    (each) => each.lab === lab && each.missing === undefined && (inputs.assess(each).score ?? 0) > score!,
  )
  return [
    ...(failure === undefined
      ? []
      : [note("This code didn't get to earn its points:", { student, details: [`${lab}: ${failure}`] })]),
    ...(chooser === undefined ? [] : better).map((each) =>
      note('The roster\'s "submission" cell rules out an upload that earns more. To count it, clear that cell.', {
        student,
        details: [`"${each.submission}" earns ${inputs.assess(each).score} points for ${lab}`],
      }),
    ),
  ]
}

function noteManualGrade(
  { lab, score }: LabGrade,
  { labSubmission, isWork }: CountedWork,
  inputs: LabInputs,
): Message[] {
  const earned = isWork ? (inputs.assess(labSubmission!).score ?? 0) : 0
  if (earned <= score!) return []
  const details = [`${formatNumber(score!)} points for ${lab} instead of ${formatNumber(earned)}`]
  return [note('A manual grade is lower than what the work earns:', { student: inputs.student, details })]
}

function describeRun(report: LabReport): string | undefined {
  const reason = whyNotRun(report)
  if (reason !== undefined) return `the code didn't load or run: ${reason}`
  const otherSeed = report.tasks.find(({ details }) => details?.rule === 'incident/assigned-seed')
  return otherSeed && `the diagnosis is for another seed: ${describeFailure(otherSeed)}`
}

function noteChallenge(report: LabReport | null | undefined, work: CountedWork, { student }: LabInputs): Message[] {
  if (report?.challenge === undefined || report.challenge.medal === 'gold') return []
  const { lab, notRun } = report.challenge
  const skipped = work.challengeAttempt?.challenge?.skipped ?? []
  const details = [...(notRun === undefined ? [] : [`the code didn't load or run: ${notRun}`]), ...skipped]
  return details.length === 0 ? [] : [note(`The medal for ${lab} may be too low:`, { student, details })]
}
