import { createHash } from 'node:crypto'
import type { SourceFile } from '../../grading/languages/language.ts'
import type { Student, TimeCell } from '../roster/student.ts'

/** When a submission was made, and where we got that time from. */
export interface SubmissionTime extends Partial<TimeCell> {
  /** The submission time in ms since 1970, or null if it's unknown. */
  readonly at: number | null
  readonly from: 'roster' | 'platform' | 'files' | ''
  /** Set if `at` is in doubt, because another upload has it. The true time is between `at` and this one. */
  readonly latest?: number | undefined
  /** The time that this one replaced, which returns if this one is cleared or turns out to be the next upload's. */
  readonly former?: SubmissionTime | undefined
  /** If this time first came with earlier code, when we gave it to this upload, or that code's time before a repair. */
  readonly inheritedAt?: number
  /** A time in its files that turned out to be a later upload's, or that the instructor overruled. */
  readonly rejectedAt?: number
  /** Set by `--set-time`: whether the files still had the upload then. */
  readonly setWhile?: 'listed' | 'gone'
}

/** What we note when we first read an upload. It never changes. */
export interface Receipt {
  readonly id: string
  /** The time of that run, in ms since 1970. */
  readonly readAt: number
  /** The ID that the upload would have without a receipt, which an instructor's saved commands may use. */
  readonly legacyId: string
}

/** "Which uploads count" in docs/gradebooks.md explains each of these. */
export type UploadState = 'listed' | 'gone' | 'unlisted' | 'moved' | 'replaced' | 'untimed' | 'disputed'

/** Its path is relative to the lab's directory. */
export type SubmittedFile = SourceFile

/**
 * A snapshot of one submission's code for one lab, so later changes to the download don't affect it.
 *
 * This is stored as JSON, so its field names must not change.
 */
export interface LabSubmission {
  readonly submission: string
  readonly lab: string
  /** Sorted by path. Empty if there's nothing to grade. */
  readonly files: readonly SubmittedFile[]
  /** Why there's nothing to grade, without a final period. */
  readonly trouble?: string
  /**
   * Set if we found no work: the lab file is missing (`absent`), contains only starter code (`untouched`), or needs the
   * instructor's attention (`unclear`). Class state 3 may lack it for work that exceeds a limit.
   */
  readonly missing?: 'absent' | 'untouched' | 'unclear'
  /** Notes about choices that might surprise the student, without final periods. */
  readonly remarks?: readonly string[]
  /** Describes the possible work that didn't run, without final periods. Optional in class state 3. */
  readonly skipped?: readonly string[]
  /** Why the candidates couldn't be compared. If it's set, `files` is provisional and must not be graded. */
  readonly undecided?: string
  /** The {@link contentHash} of each candidate that wasn't chosen. */
  readonly alternatives?: readonly string[]
  /** Those of them that are other edited files. Each has its path in the submission. Optional in class state 3. */
  readonly passedOver?: readonly { readonly path: string; readonly hash: string }[]
  /** The tasks that each tested candidate passed, by grading digest, so that the next run doesn't repeat the tests. */
  readonly publicResults?: readonly (readonly [digest: string, tasks: readonly string[]])[]
  /** The modification time of the newest file, as ISO 8601 in UTC. */
  readonly writtenAt?: string
  /** The submission time according to the platform, as ISO 8601 in UTC. */
  readonly handedInAt?: string
  /** The submission time according to the download and its roster. It overrides every other time. */
  readonly firstSubmitted?: SubmissionTime | undefined
  /**
   * The time in the last files that had this upload, whatever we remembered. On a version that counts, it's the time
   * that the latest files have for its code, or else for the student's newest upload.
   */
  readonly shownTime?: SubmissionTime | undefined
  /** Its time when it left its download, for as long as the roster still gives it one. */
  readonly uncorrectedTime?: SubmissionTime | undefined
  /** Set on a version that counts if none of the run's downloads has its code. */
  readonly isOverwritten?: boolean
  /** Set on a version that counts if the latest files give one of the student's uploads another one's time. */
  readonly hasStaleFiles?: boolean
  /** The newest file date among all of the submission's labs, in ms since 1970. */
  readonly copiedAt?: number
  /** What the platform calls this upload: Canvas's file ID, or the time in another platform's file name. */
  readonly platformId?: string | undefined
  /** The students that the submission belongs to, as the last roster that listed them had them. */
  readonly owners?: readonly Owner[]
  /** If it has no owners, the IDs of the students that it might belong to. */
  readonly candidates?: readonly string[]
  /** Set if the roster names the file to grade, which overrides the files' dates. */
  readonly isChosen?: true
  /** The path prefix that makes the platform deliver a feedback file to the student who submitted it. */
  readonly returnTo?: string | undefined
  /** The path of the download that it came from. */
  readonly download?: string | undefined
  /** That download's position in its assignment. */
  readonly downloadIndex?: number
  readonly receipt?: Receipt | undefined
  /** A short hash of the submission's code for each lab that was read from that download. */
  readonly upload?: { readonly [lab: string]: string }
  /** By lab, the hash before we moved its helpers, and whether it covers them. Only a shard saves it, for the merge. */
  readonly unrepaired?: Record<string, { readonly hash: string; readonly hasHelpers: boolean }> | undefined
  /** Set if it comes from the database, because none of the run's downloads has it. */
  readonly isArchived?: true | undefined
  /** Set if we first saw it while its owner was in question, so the next run that reads it records it afresh. */
  readonly isProvisional?: true
  /** Set if it went missing while its owner was in question, so the next run looks for it afresh. */
  readonly isProvisionallyArchived?: true
  readonly state?: UploadState
  /** Set on an earlier version, whose own `submission` has a suffix. It names the submission that it's a version of. */
  readonly supersededBy?: string
  /** The key of its result in the database. */
  readonly digest?: string | undefined
  /** The code for the lab's challenge, if the student attempted it. It's not part of {@link contentHash}, so it can't make a lab late. */
  readonly challenge?: Pick<LabSubmission, 'lab' | 'files' | 'trouble' | 'skipped' | 'undecided' | 'writtenAt'>
}

export type Owner = Pick<Student, 'id' | 'name' | 'email' | 'submission'>

/** Returns a hex SHA-256 hash that covers the files and, if they can't be graded, the reason why. */
export function contentHash({ files, trouble = '' }: Pick<LabSubmission, 'files' | 'trouble'>): string {
  const text = JSON.stringify([trouble, files.map(({ path, text }) => [path, text])])
  return createHash('sha256').update(text).digest('hex')
}

/** Returns the submission's name as it was in the download, even for an earlier version. */
export function uploadName({ submission, supersededBy }: LabSubmission): string {
  return supersededBy ?? submission
}

const codeKeys = new WeakMap<LabSubmission, string>()

/** Identifies one version of the code for a lab, regardless of its owner. */
export function codeKey(work: LabSubmission): string {
  return codeKeys.getOrInsertComputed(work, () => `${work.lab} ${contentHash(work)}`)
}

/** Identifies a submission's work on a lab. */
export function workKey({ submission, lab }: Pick<LabSubmission, 'submission' | 'lab'>): string {
  return JSON.stringify([submission, lab])
}

/** Returns the `upload` field for all of one submission's work. */
export function hashUpload(work: readonly Omit<LabSubmission, 'upload'>[]): Record<string, string> {
  return Object.fromEntries(work.map((each) => [each.lab, each.missing ? '' : contentHash(each).slice(0, 8)]))
}

export function toOwner({ id, name, email, submission }: Owner): Owner {
  return { id, name, email, submission }
}

export function isGradable({ missing, trouble, undecided }: LabSubmission): boolean {
  return (missing ?? trouble ?? undecided) === undefined
}
