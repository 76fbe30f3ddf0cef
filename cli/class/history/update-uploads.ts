import { isSameMinute } from '../roster/timestamps.ts'
import { codeKey, type LabSubmission } from '../submissions/lab-submission.ts'
import { mayBeSameUpload, timeOf } from '../submissions/upload.ts'
import type { Declaration, DeclaredLabs, DeclaredSettings } from '../term/declaration.ts'
import { isInPlace } from './match-uploads.ts'
import { correctGoneUpload, recordUploads, type RecordOptions } from './record-uploads.ts'
import { withReceipts } from './upload-ids.ts'
import { UploadOwners } from './upload-owners.ts'
import { countedUploads, isSetAside, withStates, type StateInputs } from './upload-states.ts'

export interface AssignmentUploads {
  /** Every upload that we've ever been shown, with its state. */
  readonly uploads: readonly LabSubmission[]
  /** Those to grade: first the ones that only the database has, and then each download's. */
  readonly counted: readonly LabSubmission[]
}

export interface UploadSettings extends DeclaredSettings, Pick<Declaration, 'editTimes'> {
  /** In ms since 1970. */
  readonly lastRunAt?: number | undefined
}

/** One student's uploads of one lab. */
interface OwnUploads {
  readonly stored: readonly LabSubmission[]
  readonly listed: readonly LabSubmission[]
}

/** Adds an assignment's downloads to its stored uploads, and then decides which of them count. */
export function updateUploads(
  earlier: readonly LabSubmission[],
  declared: DeclaredLabs,
  { asOf: now = 0, timeZone, rules, lastRunAt = Infinity, editTimes, shard }: UploadSettings,
): AssignmentUploads {
  const { downloads, settings, isFromEarlierDownload = () => false } = declared
  const roster = settings.roster ?? []
  const listed = downloads.flatMap((all, downloadIndex) => all.map((work) => ({ downloadIndex, ...work })))
  const stored = markUnlisted(undoProvisional(earlier, listed), declared)
  const owners = new UploadOwners([...stored, ...listed], downloads.at(-1) ?? [], roster)
  const replaceable = stored.filter((work) => !isFromEarlierDownload(work))
  const reread = findRereadDownloads(replaceable, listed)
  const lastDownload = listed.at(-1)?.download

  const recordOptions: RecordOptions = {
    isElsewhere: (work) => isFromEarlierDownload(work) || work.state === 'unlisted',
    isInQuestion: (work) => owners.isInQuestion(work),
    isDraft: (work) => isDraft(work, lastRunAt, now, settings.due),
    now,
  }
  const stateInputs: StateInputs = {
    roster,
    stored,
    reread,
    acquired: findAcquired(stored, listed, owners),
    ownerOf: (work) => owners.keyOf(work),
    deadline: { ...settings, timeZone, freeDays: rules?.freeDays ?? 0 },
  }
  const byStudent = groupByOwnerAndLab(stored, listed, owners).map((own) => {
    let uploads = recordUploads(withReceipts(own.stored, Math.min(lastRunAt, now)), own.listed, recordOptions)
    const last = uploads.at(-1)
    const hasRosterRow = last !== undefined && last.download === lastDownload && reread.has(lastDownload)
    if (hasRosterRow) uploads = correctGoneUpload(uploads, owners.rowOf(last))
    uploads = uploads.map((work) => owners.update(shard === '1/1' ? { ...work, unrepaired: undefined } : work))
    uploads = withReceipts(uploads, now)
    uploads = editTimes?.(uploads) ?? uploads
    return withStates(uploads, stateInputs)
  })
  const counted = byStudent.flatMap(countedUploads)
  return { uploads: byStudent.flat(), counted: sortByDownload(counted, listed) }
}

/** Undoes what the last run recorded while an owner was in question, so that this run decides it again. */
function undoProvisional(stored: readonly LabSubmission[], listed: readonly LabSubmission[]): LabSubmission[] {
  return stored.flatMap(({ isProvisionallyArchived, ...work }) => {
    if (work.isProvisional && listed.some((each) => isInPlace(work, each) && mayBeSameUpload(work, each))) return []
    return isProvisionallyArchived ? { ...work, isArchived: undefined } : work
  })
}

/** A time that is still in the future belongs to a trial of the term, unless it's the deadline. */
function isDraft(work: LabSubmission, lastRunAt: number, now: number, due: number | null): boolean {
  const { at } = timeOf(work)
  return at !== null && lastRunAt < at && (at <= now || isSameMinute(at, due))
}

function markUnlisted(stored: readonly LabSubmission[], { isUnlisted }: DeclaredLabs): LabSubmission[] {
  return stored.map((work) => (isUnlisted?.(work) ? { ...work, state: 'unlisted' } : work))
}

function groupByOwnerAndLab(stored: LabSubmission[], listed: LabSubmission[], owners: UploadOwners): OwnUploads[] {
  const keyOf = (work: LabSubmission): string => `${work.lab} ${owners.keyOf(work)}`
  const storedByKey = Map.groupBy(stored, keyOf)
  const listedByKey = Map.groupBy(listed, keyOf)
  const keys = new Set([...storedByKey.keys(), ...listedByKey.keys()])
  return Array.from(keys, (key) => ({ stored: storedByKey.get(key) ?? [], listed: listedByKey.get(key) ?? [] }))
}

function sortByDownload(uploads: readonly LabSubmission[], listed: readonly LabSubmission[]): LabSubmission[] {
  const positions = new Map(listed.map(({ download }, i) => [download, i]))
  const position = (work: LabSubmission): number => (work.isArchived ? -1 : (positions.get(work.download) ?? -1))
  return uploads.toSorted((a, b) => position(a) - position(b))
}

/** We recognize a download by its path, or by some of its code. */
function findRereadDownloads(stored: readonly LabSubmission[], listed: LabSubmission[]): Set<string | undefined> {
  const paths = new Set(listed.map(({ download }) => download))
  const code = new Set(listed.filter(({ missing }) => missing === undefined).map(codeKey))
  const found = stored.filter((work) => paths.has(work.download) || code.has(codeKey(work)))
  return new Set(found.map(({ download }) => download))
}

/** Returns the listed uploads whose code we knew, but only from other students. */
function findAcquired(stored: LabSubmission[], listed: LabSubmission[], owners: UploadOwners): LabSubmission[] {
  const codeInQuestion = new Set(stored.filter((work) => owners.isInQuestion(work)).map(codeKey))
  const known = stored.filter((work) => work.missing === undefined && !isSetAside(work))
  const byCode = Map.groupBy(known, codeKey)
  return listed.filter((work) => {
    if (owners.isInQuestion(work) && codeInQuestion.has(codeKey(work))) return false
    const copies = byCode.get(codeKey(work))
    return copies?.every((copy) => copy.state === 'disputed' || owners.keyOf(copy) !== owners.keyOf(work))
  })
}
