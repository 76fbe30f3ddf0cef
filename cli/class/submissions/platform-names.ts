import { parse } from 'yaml'

/** What is known of somebody: each fact may be spelled in several ways, and the first that a student has counts. */
export type Facts = readonly (readonly string[])[]

/** Whom the name of a file or a folder means. */
export interface Owner {
  readonly facts: Facts
  /** The name of a person or a group, and never a login that looks like it. */
  readonly person?: string
  /** The platform's own number for them. */
  readonly number?: string
}

/** What the name of a file or a folder says in a platform's download. */
export interface PlatformName {
  /** What all files of one submission have in common. */
  readonly submission: string
  readonly owner: Owner
  /** What the student has called the file; empty for a folder. */
  readonly file: string
  /** All that stands before it: a file with the same beginning goes back to the same student. */
  readonly before: string
  /** When it was handed in, as the platform writes it. */
  readonly handedIn?: string
  /** Canvas gives no time, but it does flag late submissions. */
  readonly isLate?: boolean
}

/** Any character that doesn't start the separator between two parts of a Brightspace name. */
const inPart = '(?:(?! - ).)'

function brightspaceForm(date: string): RegExp {
  const owner = String.raw`\d+-\d+ - (?:(?<id>\S*\d) - )?(?<who>.+?)`
  const when = String.raw`(?<when>(?=${inPart}{0,40}\d{4})${date})`
  return new RegExp(String.raw`^(?<submission>${owner} - ${when})(?: - (?<file>.+)|\.zip)?$`, 'iu')
}

/**
 * How platforms name what was handed in. `who` is a name, `number` the platform's own; before `end` stands something else,
 * so that only its end is a name. Sources: docs/submissions.md.
 */
const forms = [
  // Moodle: Ann Ash_5176644_assignsubmission_file_/gossip.ts, or with all files in one folder
  /^(?<submission>(?<who>.+)_(?<number>\d+))_assignsubmission_[a-z]+(?:_(?<file>.*))?$/i,
  // Blackboard: gradebook_P2P_Lab3_annash_attempt_2026-11-30-17-58-12_gossip.ts
  /^(?<submission>(?<end>.+)_attempt_(?<day>\d{4}-\d\d-\d\d)-(?<time>\d\d-\d\d-\d\d))(?:_(?<file>.+)|\.txt)$/i,
  // Brightspace: 119262-251772 - Ann Ash - Nov 30, 2026 558 PM - gossip.ts; some have the student's number before the name.
  // The date follows the instructor's locale, so we accept it even if we can't read it. A part with a day, a year, and a
  // time is the best candidate, because a group's name can contain a year too.
  brightspaceForm(String.raw`(?:${inPart}{0,20}?\d(?! - )\D){2}${inPart}{0,20}?\d\d(?:(?! - )\D){0,12}?`),
  brightspaceForm(String.raw`${inPart}{6,40}?(?<!\.[a-z]{2,4})`),
  // Canvas: ashann_1001_456_gossip.ts, ashann_LATE_1001_456_gossip.ts, and ashann_1001_text.html or _link.html
  /^(?<submission>(?<who>[\p{L}\p{N}_]+?)(?<late>_LATE)?_(?<number>\d+))_(?:\d+_|(?=(?:text|link)\.html$))(?<file>.+)$/iu,
]

export function platformName(name: string): PlatformName | undefined {
  const composed = name.normalize('NFC') // Macs take accents apart.
  for (const form of forms) {
    const { submission, id, who, end, number, day, time, when, late, file = '' } = form.exec(composed)?.groups ?? {}
    if (submission === undefined) continue
    const handedIn = day === undefined ? when : `${day} ${time!.replaceAll('-', ':')}`
    return {
      submission,
      owner: {
        facts: [...(id === undefined ? [] : [[id]]), ...(end === undefined ? [] : [endsOf(end)])],
        ...(who === undefined ? {} : { person: who }),
        ...(number === undefined ? {} : { number }),
      },
      file,
      before: composed.slice(0, composed.length - file.length),
      ...(handedIn === undefined ? {} : { handedIn }),
      ...(late === undefined ? {} : { isLate: true }),
    }
  }
  return undefined
}

/** `lab-ann-ash`, `ann-ash`, `ash`: all that a name may be where something stands before it. */
export function endsOf(name: string, longestBefore = name.length): string[] {
  const starts = [...name.matchAll(/[-_]/g)].map(({ index }) => index + 1).filter((start) => start <= longestBefore)
  return [0, ...starts].map((start) => name.slice(start)).filter((end) => end !== '')
}

/** Who has handed in a folder of Gradescope's, and when. */
export interface Submitted {
  readonly owners: readonly Owner[]
  readonly handedIn?: string
}

export const gradescopeFile = 'submission_metadata.yml'

/** Reads {@link gradescopeFile}, by the names of its folders. Its keys and times are those of Ruby. */
export function readGradescope(text: string): ReadonlyMap<string, Submitted> {
  const all = (parse(text, { logLevel: 'silent' }) ?? {}) as Record<string, Record<string, unknown> | undefined>
  return new Map(
    Object.entries(all).map(([folder, data]): [string, Submitted] => {
      const people = Array.isArray(data?.[':submitters']) ? (data[':submitters'] as Record<string, unknown>[]) : []
      const owners = people.map((person) => ({
        facts: [':sid', ':email', ':name'].flatMap((key) => (isText(person[key]) ? [[String(person[key])]] : [])),
      }))
      const time = data?.[':created_at'] as unknown
      const said = typeof time === 'object' && time !== null ? (time as { readonly utc?: unknown }).utc : time
      return [folder, { owners, ...(isText(said) ? { handedIn: String(said) } : {}) }]
    }),
  )
}

function isText(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && value !== '')
}
