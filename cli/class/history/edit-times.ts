/** Implements `--reset-times` and `--set-time`, which change the times of stored uploads but never their code. */
import { safeLine } from '../../../shared/safe-text.ts'
import { toLabId } from '../../grading/lab/manifest.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { findStudent } from '../edit-class.ts'
import type { GradingRequest } from '../grade-options.ts'
import { uploadId } from '../grades/lab-code.ts'
import { findOwnership } from '../grades/ownership.ts'
import { parseDateOption } from '../parse-options.ts'
import { listStudents } from '../roster/student.ts'
import { isSameMinute, type DateOptions } from '../roster/timestamps.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import { isGiven, isInDoubt, timeOf } from '../submissions/upload.ts'
import { labAssignments, type StoredTerm } from '../term/assignment.ts'
import type { DeclaredLabs, GradingDeclaration } from '../term/declaration.ts'
import { describeTime } from '../term/format-time.ts'
import { findListedTime, isSetAside } from './upload-states.ts'

export interface TimeEdit {
  /** Returns undefined if the edit isn't about this upload. `own` has all of its student's uploads of the lab. */
  readonly apply: (upload: LabSubmission, own: readonly LabSubmission[]) => LabSubmission | undefined
  /** Tells the instructor which submissions it has changed. Throws if it had to change one, but didn't. */
  readonly describe: (changed: readonly string[]) => string
}

export function parseTimeEdits(request: GradingRequest, declaration: GradingDeclaration): TimeEdit[] {
  const dates = { zone: declaration.settings.timeZone, order: declaration.dateOrder }
  const resets = request.resetTimes?.split('\n').map((text) => parseReset(text, declaration)) ?? []
  const times = request.setTime?.split('\n').map((text) => parseSetTime(text, dates)) ?? []
  return [...resets, ...times]
}

/** A student's lab in which an edit has changed a time. */
export interface RetimedLab {
  readonly student: string
  readonly lab: string
}

/** Applies a run's edits, and keeps track of the submissions that each one changes. */
export class TimeEditor {
  readonly #changed: ReadonlyMap<TimeEdit, Set<string>>
  readonly #edited: LabSubmission[] = []

  constructor(edits: readonly TimeEdit[]) {
    this.#changed = new Map(edits.map((edit) => [edit, new Set()]))
  }

  /** @param own one student's uploads of one lab */
  apply(own: readonly LabSubmission[]): LabSubmission[] {
    return own.map((upload) => {
      let result = upload
      for (const [edit, names] of this.#changed) {
        const edited = edit.apply(upload, own)
        if (edited === undefined) continue
        names.add(upload.submission)
        this.#edited.push(edited)
        result = edited
      }
      return result
    })
  }

  /** Includes every member of an upload's group. */
  listRetimed(term: StoredTerm): RetimedLab[] {
    return labAssignments(term).flatMap(({ labs, settings }) => {
      const edited = this.#edited.filter(({ lab }) => labs.includes(lab))
      if (edited.length === 0) return []
      return [...findOwnership(settings).owned].flatMap(([student, names]) =>
        edited.filter(({ submission }) => names.includes(submission)).map(({ lab }) => ({ student, lab })),
      )
    })
  }

  describe(): string[] {
    return Array.from(this.#changed, ([edit, names]) => edit.describe([...names]))
  }
}

function parseReset(text: string, { assignments, earlier }: GradingDeclaration): TimeEdit {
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
        ? `${name}: Resetting the times of ${formatNames(changed)}.`
        : `${safeLine(text)}: No times to reset. For a version that has been overwritten, use --set-time.`,
  }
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
  const at = parseDateOption('--set-time', date, dates)
  if (at === null) {
    throw new UsageError(
      `Invalid --set-time: "${safeLine(text)}" needs both an upload's ID and a time.`,
      'Copy the ID from the review list, as in --set-time 3f9a01c2=2027-02-08T17:58.',
    )
  }
  return {
    apply: (upload) => (uploadId(upload) === id ? setTime(upload, at) : undefined),
    describe: (changed) => {
      if (changed.length > 0) return `Setting the time of ${formatNames(changed)} to ${describeTime(at, dates.zone)}.`
      throw new UsageError(
        `Invalid --set-time: no upload has the ID "${safeLine(id)}".`,
        'An ID changes with its time, so use it only once. To see the current IDs, grade without that option.',
      )
    },
  }
}

function setTime(upload: LabSubmission, at: number): LabSubmission {
  const shown = upload.isArchived ? undefined : upload.shownTime
  if (shown === undefined || !isGiven(shown)) return { ...upload, firstSubmitted: { at, from: 'roster' } }
  if (isSameMinute(at, shown.at)) return { ...upload, firstSubmitted: shown }
  return { ...upload, firstSubmitted: { at, from: 'roster', rejectedAt: shown.at } }
}
