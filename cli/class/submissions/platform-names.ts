import { parse } from 'yaml'

/**
 * A person's identifiers. Each one is a list of possible spellings, and we use the first spelling that matches a
 * student.
 */
export type Identifiers = readonly (readonly string[])[]

/** The person or group that a file or directory name refers to. */
export interface Owner {
  readonly identifiers: Identifiers
  /** The name of a person or a group. It's never matched against logins. */
  readonly person?: string
  /** The platform's numeric user ID. */
  readonly number?: string
}

/** The parsed name of a file or directory in a platform's download. */
export interface PlatformName {
  /** The part of the name that all files in one submission share. */
  readonly submission: string
  readonly owner: Owner
  /** The file's original name, or an empty string for a directory. */
  readonly file: string
  /**
   * The prefix before the original file name. The platform delivers feedback files with this prefix to the student who
   * submitted.
   */
  readonly namePrefix: string
  /** The submission time, in the platform's own format. */
  readonly submittedAt?: string
  /** Whether the submission is late. Canvas flags late submissions but doesn't provide timestamps. */
  readonly isLate?: boolean
}

/** Any character that doesn't start the separator between two parts of a Brightspace name. */
const inPart = '(?:(?! - ).)'

function brightspacePattern(date: string): RegExp {
  const owner = String.raw`\d+-\d+ - (?:(?<id>\S*\d) - )?(?<who>.+?)`
  const when = String.raw`(?<when>(?=${inPart}{0,40}\d{4})${date})`
  return new RegExp(String.raw`^(?<submission>${owner} - ${when})(?: - (?<file>.+)|\.zip)?$`, 'iu')
}

/** Canvas: ashann_1001_456_gossip.ts, ashann_LATE_1001_456_gossip.ts, and ashann_1001_text.html or _link.html */
const canvasPattern =
  /^(?<submission>(?<who>[\p{L}\p{N}_]+?)(?<late>_LATE)?_(?<number>\d+))_(?:(?<fileId>\d+)_|(?=(?:text|link)\.html$))(?<file>.+)$/iu

/**
 * The platforms' naming schemes (see docs/gradebooks.md). The group `who` captures a name, `number`
 * captures a user ID, and `end` captures text that ends with a login but has an unknown prefix.
 */
const namingSchemes = [
  // Moodle: Ann Ash_5176644_assignsubmission_file_/gossip.ts, or the same name flattened into one directory
  /^(?<submission>(?<who>.+)_(?<number>\d+))_assignsubmission_[a-z]+(?:_(?<file>.*))?$/i,
  // Moodle's group for the students who are in none has no ID: Default group_assignsubmission_file/gossip.ts
  /^(?<submission>(?<who>[^_]+)_assignsubmission_[a-z]+)(?:_(?<file>.*))?$/i,
  // Blackboard: gradebook_P2P_Lab3_annash_attempt_2026-11-30-17-58-12_gossip.ts
  /^(?<submission>(?<end>.+)_attempt_(?<day>\d{4}-\d\d-\d\d)-(?<time>\d\d-\d\d-\d\d))(?:_(?<file>.+)|\.txt)$/i,
  // Brightspace: 119262-251772 - Ann Ash - Nov 30, 2026 558 PM - gossip.ts; some have the student's number before the name.
  // The date follows the instructor's locale, so we accept it even if we can't read it. A part with a day, a year, and a
  // time is the best candidate, because a group's name can contain a year too.
  brightspacePattern(String.raw`(?:${inPart}{0,20}?\d(?! - )\D){2}${inPart}{0,20}?\d\d(?:(?! - )\D){0,12}?`),
  brightspacePattern(String.raw`${inPart}{6,40}?(?<!\.[a-z]{2,4})`),
  canvasPattern,
]

export function parsePlatformName(name: string): PlatformName | undefined {
  const composed = name.normalize('NFC') // macOS decomposes accented letters in file names.
  for (const pattern of namingSchemes) {
    const { submission, id, who, end, number, day, time, when, late, file = '' } = pattern.exec(composed)?.groups ?? {}
    if (submission === undefined) continue
    const submittedAt = day === undefined ? when : `${day} ${time!.replaceAll('-', ':')}`
    return {
      submission,
      owner: {
        identifiers: [...(id === undefined ? [] : [[id]]), ...(end === undefined ? [] : [nameSuffixes(end)])],
        ...(who === undefined ? {} : { person: who }),
        ...(number === undefined ? {} : { number }),
      },
      file,
      namePrefix: composed.slice(0, composed.length - file.length),
      ...(submittedAt === undefined ? {} : { submittedAt }),
      ...(late === undefined ? {} : { isLate: true }),
    }
  }
  return undefined
}

export const sakaiFeedbackDir = 'Feedback Attachment(s)/'

/** Whether a platform delivers the feedback files whose paths have this prefix. */
export function isPlatformPath(prefix: string): boolean {
  const isDirectory = prefix.endsWith('/')
  return !isDirectory || prefix.endsWith(sakaiFeedbackDir) || parsePlatformName(prefix.slice(0, -1)) !== undefined
}

/** Canvas numbers the files in the order of their upload, so the highest ID stands for a submission. */
export function canvasFileId(names: readonly string[]): string | undefined {
  const ids = names.filter(isCanvasName).flatMap((name) => canvasPattern.exec(name)!.groups!['fileId'] ?? [])
  return ids.sort((a, b) => Number(a) - Number(b)).at(-1)
}

/** Reads the IDs in the start of a Canvas file's name, such as `ashann_1001_456_`. */
export function canvasUpload(prefix: string): { prefix: string; userId: string; fileId: string } | undefined {
  const name = `${prefix}report.txt`
  const { number, fileId } = (isCanvasName(name) && canvasPattern.exec(name)?.groups) || {}
  return fileId === undefined ? undefined : { prefix, userId: number!, fileId }
}

/** Whether a submission's name has Canvas's flag for late work. */
export function isFlaggedLate(submission: string): boolean {
  return /_LATE_\d+$/i.test(submission)
}

export function isCanvasName(name: string): boolean {
  return namingSchemes.find((pattern) => pattern.test(name)) === canvasPattern
}

/** Returns the suffixes that could be a name after an unknown prefix: `lab-ann-ash`, `ann-ash`, and `ash`. */
export function nameSuffixes(name: string, maxPrefixLength = name.length): string[] {
  const starts = [...name.matchAll(/[-_]/g)].map(({ index }) => index + 1).filter((start) => start <= maxPrefixLength)
  return [0, ...starts].map((start) => name.slice(start)).filter((end) => end !== '')
}

/** The owners and submission time of a directory in a Gradescope export. */
export interface GradescopeSubmission extends Pick<PlatformName, 'submittedAt'> {
  readonly owners: readonly Owner[]
}

export const gradescopeFile = 'submission_metadata.yml'

/** Parses {@link gradescopeFile}, keyed by directory name. The file uses Ruby's syntax for symbols and times. */
export function readGradescope(text: string): ReadonlyMap<string, GradescopeSubmission> {
  const all = (parse(text, { logLevel: 'silent' }) ?? {}) as Record<string, Record<string, unknown> | undefined>
  return new Map(
    Object.entries(all).map(([folder, data]): [string, GradescopeSubmission] => {
      const people = Array.isArray(data?.[':submitters']) ? (data[':submitters'] as Record<string, unknown>[]) : []
      const owners = people.map((person) => ({
        identifiers: [':sid', ':email', ':name'].flatMap((key) => (isText(person[key]) ? [[String(person[key])]] : [])),
      }))
      const time = data?.[':created_at'] as unknown
      const timestamp = typeof time === 'object' && time !== null ? (time as { readonly utc?: unknown }).utc : time
      return [folder, { owners, ...(isText(timestamp) ? { submittedAt: String(timestamp) } : {}) }]
    }),
  )
}

function isText(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && value !== '')
}
