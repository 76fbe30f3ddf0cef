/** Implements `--reset-times` and `--set-time`, which change the times of stored uploads but never their code. */
import { safeLine } from '../../../shared/safe-text.ts'
import { toLabId } from '../../grading/lab/manifest.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { findStudent } from '../edit-class.ts'
import type { GradingRequest } from '../grade-options.ts'
import { formatDuration } from '../grades/lateness.ts'
import { note, type Message } from '../messages/message.ts'
import { parseDateOption } from '../parse-options.ts'
import { parsePrintedTime } from '../roster/printed-time.ts'
import { listStudents } from '../roster/student.ts'
import { minuteMs, type DateOptions } from '../roster/timestamps.ts'
import { spellingFor } from '../spell-option.ts'
import type { LabSubmission, SubmissionTime } from '../submissions/lab-submission.ts'
import { isGiven, isInDoubt, timeOf, unknownTime } from '../submissions/upload.ts'
import type { DeclaredLabs, GradingDeclaration } from '../term/declaration.ts'
import { describeTime } from '../term/format-time.ts'
import { findUploads, setTimeOption } from './upload-ids.ts'
import { findListedTime, isSetAside } from './upload-states.ts'

export interface TimeEdit {
  /** Returns undefined if the edit isn't about this upload. `own` has all of its student's uploads of the lab. */
  readonly apply: (upload: LabSubmission, own: readonly LabSubmission[]) => LabSubmission | undefined
  /** Tells the instructor about the uploads that it changed, as they were. Throws if it had to change one, but didn't. */
  readonly describe: (changed: readonly LabSubmission[]) => Message
}

export function parseTimeEdits(request: GradingRequest, declaration: GradingDeclaration): TimeEdit[] {
  const { settings, dateOrder } = declaration
  const dates = { zone: settings.timeZone, order: dateOrder, spell: spellingFor(settings) }
  const resets = request.resetTimes?.split('\n').map((text) => parseReset(text, declaration)) ?? []
  const times = request.setTime?.split('\n').map((text) => parseSetTime(text, dates)) ?? []
  return [...resets, ...times]
}

/** Applies a run's edits, and keeps track of the submissions that each one changes. */
export class TimeEditor {
  readonly #changed: ReadonlyMap<TimeEdit, LabSubmission[]>

  constructor(edits: readonly TimeEdit[]) {
    this.#changed = new Map(edits.map((edit) => [edit, []]))
  }

  /** @param own one student's uploads of one lab */
  apply(own: readonly LabSubmission[]): LabSubmission[] {
    return own.map((upload) => {
      let result = upload
      for (const [edit, changed] of this.#changed) {
        const edited = edit.apply(upload, own)
        if (edited === undefined) continue
        changed.push(upload)
        result = edited
      }
      return result
    })
  }

  describe(): Message[] {
    return Array.from(this.#changed, ([edit, changed]) => edit.describe(changed))
  }
}

function parseReset(text: string, { assignments, earlier, settings }: GradingDeclaration): TimeEdit {
  const [name = '', who] = text.split(/:(.*)/)
  const all = assignments.filter((each): each is DeclaredLabs => each.kind === 'labs')
  const assignment = all.find((each) => each.name === name) ?? all.find((each) => each.labs.includes(toLabId(name)))
  if (assignment === undefined) {
    throw new UsageError(
      `Invalid --reset-times: "${safeLine(name)}" isn't one of the class's labs or lab assignments.`,
      `Use one of these: ${formatNames(all.map((each) => each.name))}.`,
    )
  }
  const labs = assignment.name === name ? assignment.labs : [toLabId(name)]
  const students = listStudents({ ...assignment.settings, submissions: earlier?.settings.submissions ?? [] })
  const student = who === undefined ? undefined : findStudent(who, students)
  const team = students.filter((each) => each === student || (each.group !== '' && each.group === student?.group))
  const isOwned = ({ owners, submission }: LabSubmission): boolean =>
    student === undefined || team.some(({ id }) => id === (owners?.[0]?.id ?? submission))
  return {
    apply: (upload, own) => (labs.includes(upload.lab) && isOwned(upload) ? resetTime(upload, own) : undefined),
    describe: (changed) =>
      changed.length > 0
        ? note(`${name}: Resetting the times of ${listNames(changed)}.`, {
            details: describeUndo(changed, settings.timeZone),
          })
        : note(
            `${safeLine(text)}: No times to reset. To change an overwritten upload's time, or to withdraw wrong code, see "Stored uploads" in index.html.`,
          ),
  }
}

/** A student may really have uploaded the same code twice, and nothing else records the earlier time. */
function describeUndo(uploads: readonly LabSubmission[], zone: string | undefined): string[] {
  return uploads.flatMap((upload) => {
    const { at } = timeOf(upload)
    return at === null
      ? []
      : `${listNames([upload])} (${upload.lab}): to go back, use ${setTimeOption(upload, at, zone)}`
  })
}

/** Leaves an overwritten version alone, because the files say nothing about when it was submitted. */
function resetTime(upload: LabSubmission, own: readonly LabSubmission[]): LabSubmission | undefined {
  const trusted = own.filter((each) => !isInDoubt(each))
  const time = findListedTime(upload, upload.isArchived ? trusted : [upload])
  if (time === undefined || isSetAside(upload)) return undefined
  const { at, former, isExported } = timeOf(upload)
  const remembersOtherExport = isExported && former !== undefined && !isInDoubt(upload)
  if (at === time.at && !remembersOtherExport) return undefined
  // A time without a source can't be mistaken for the listed upload's.
  return { ...upload, firstSubmitted: upload.isArchived ? { at: time.at, from: '' } : time }
}

function parseSetTime(text: string, dates: DateOptions): TimeEdit {
  const [id = '', date] = text.split(/=(.*)/)
  const at = parsePrintedTime(date ?? '', dates) ?? parseDateOption('--set-time', date, dates)
  if (at === null) {
    throw new UsageError(
      `Invalid --set-time: "${safeLine(text)}" needs both an upload's ID and a time.`,
      'Copy the ID from "Stored uploads" in index.html, as in --set-time 3f9a01c2=2027-02-08T17:58.',
    )
  }
  // Most messages leave out the seconds, so a time without them confirms the one that the upload has in that minute.
  const hasSeconds = at % minuteMs !== 0 || /\d:\d\d:\d\d/.test(date!)
  const timeFor = (upload: LabSubmission): number => {
    const known = hasSeconds ? [] : [upload.shownTime ?? unknownTime, timeOf(upload)].filter(isGiven)
    return known.find((each) => each.at >= at && each.at < at + minuteMs)?.at ?? at
  }
  return {
    apply: (upload, own) => (findUploads(id, own).includes(upload) ? setTime(upload, timeFor(upload), own) : undefined),
    describe: (changed) => {
      if (changed.length > 0) return note(describeSetTime(changed[0]!, timeFor(changed[0]!), dates.zone))
      throw new UsageError(
        `Invalid --set-time: no upload has the ID "${safeLine(id)}".`,
        'Copy the ID from "Stored uploads" in index.html.',
      )
    },
  }
}

function describeSetTime(upload: LabSubmission, at: number, zone: string | undefined): string {
  const { at: before } = timeOf(upload)
  const action = `Setting the time of ${listNames([upload])} (${upload.lab}) to ${describeTime(at, zone)}.`
  if (before === null) return `${action} It had none.`
  if (at === before) return `${action} It had that time, which is now confirmed.`
  const distance = `${formatDuration(Math.abs(at - before))} ${before < at ? 'earlier' : 'later'}`
  return `${action} It was ${describeTime(before, zone)}, ${distance}. To go back, use ${setTimeOption(upload, before, zone)}`
}

function setTime(upload: LabSubmission, at: number, own: readonly LabSubmission[]): LabSubmission {
  const setWhile = findListedTime(upload, own) === undefined ? 'gone' : 'listed'
  return { ...upload, firstSubmitted: { ...overruleTime(upload, at), setWhile } }
}

function overruleTime(upload: LabSubmission, at: number): SubmissionTime {
  const shown = upload.isArchived ? undefined : upload.shownTime
  if (shown === undefined || !isGiven(shown)) return { at, from: 'roster' }
  return at === shown.at ? shown : { at, from: 'roster', rejectedAt: shown.at }
}

function listNames(uploads: readonly LabSubmission[]): string {
  return formatNames([...new Set(uploads.map(({ submission }) => submission))])
}
