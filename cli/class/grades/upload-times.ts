import type { Student } from '../roster/student.ts'
import type { LabSubmission, SubmissionTime } from '../submissions/lab-submission.ts'
import { isChosenBy } from '../submissions/match-students.ts'
import { fileDateToleranceMs, unknownTime } from '../submissions/upload.ts'
import { labCodeHasher } from './lab-code.ts'
import type { Ownership } from './ownership.ts'

/** Compares two submissions. Positive if the first is newer or the roster selects it, and 0 if we can't tell. */
type UploadOrder = (a: string, b: string) => number

/**
 * Determines when each submission was made. The download may have a time for each submission, and the roster may have
 * one for each student's newest submission. If both do, we use the later time, because the roster might have been
 * exported before the download. If neither does, we use the date of the newest file.
 */
export function submissionTimes(
  labSubmissions: readonly LabSubmission[],
  { owners }: Ownership,
): ReadonlyMap<string, SubmissionTime> {
  const inDownload = downloadTimes(labSubmissions)
  const newest = new Map<string, string>()
  for (const [name, students] of owners) {
    if (!inDownload.has(name)) continue
    for (const student of students) {
      const other = newest.get(student.id) ?? name
      const order =
        compareIn(inDownload, name, other) || compareChoice([student], name, other) || compareNames(name, other)
      if (order >= 0) newest.set(student.id, name)
    }
  }
  const times = [...inDownload].map(([name, time]): [string, SubmissionTime] => {
    const newestOwners = (owners.get(name) ?? []).filter(({ id }) => newest.get(id) === name)
    const inRoster = Math.max(...newestOwners.flatMap(({ handedIn }) => handedIn ?? []))
    const isRosterLater = inRoster > -Infinity && (time.from !== 'platform' || inRoster >= time.at!)
    const cell = newestOwners.find(({ handedIn }) => handedIn === inRoster)?.timeCell
    return [name, isRosterLater ? { at: inRoster, from: 'roster', ...cell } : time]
  })
  return new Map(times)
}

/** Returns a function that gives the submission time of one lab's work, which must be one of `labSubmissions`. */
export function labTimes(
  labSubmissions: readonly LabSubmission[],
  ownership: Ownership,
): (labSubmission: LabSubmission) => SubmissionTime {
  const findOwner = ({ submission }: LabSubmission): string => ownership.owners.get(submission)?.[0]?.id ?? submission
  const hash = labCodeHasher()
  const identifyCode = (labSubmission: LabSubmission): string =>
    JSON.stringify([findOwner(labSubmission), labSubmission.lab, hash(labSubmission)])
  const recorded = Map.groupBy(
    labSubmissions.filter(({ firstSubmitted }) => firstSubmitted !== undefined),
    identifyCode,
  )
  const times = submissionTimes(labSubmissions, ownership)
  return (labSubmission) => {
    const copies = recorded.get(identifyCode(labSubmission))?.map(({ firstSubmitted }) => firstSubmitted!)
    if (copies !== undefined) return copies.reduce((a, b) => ((b.at ?? Infinity) < (a.at ?? Infinity) ? b : a))
    const submissionTime = times.get(labSubmission.submission)!
    const labTime = downloadTime([labSubmission])
    return submissionTime.from === 'roster' || labTime.at === null ? submissionTime : labTime
  }
}

function uploadOrder(labSubmissions: readonly LabSubmission[], ownership: Ownership): UploadOrder {
  const inDownload = downloadTimes(labSubmissions)
  const withRoster = submissionTimes(labSubmissions, ownership)
  const findOwners = (name: string): readonly Student[] => ownership.owners.get(name) ?? []
  return (a, b) => {
    const choice = compareChoice([...findOwners(a), ...findOwners(b)], a, b)
    // The roster has one timestamp per student, so it can order different group members' uploads but not one student's
    // uploads.
    const isOneStudent = findOwners(a).some((each) => findOwners(b).includes(each))
    return isOneStudent ? choice || compareIn(inDownload, a, b) : compareIn(withRoster, a, b) || choice
  }
}

/** Returns a comparator for sorting submissions. Where {@link uploadOrder} can't tell, it goes by time and then by name. */
export function newestFirst(
  labSubmissions: readonly LabSubmission[],
  ownership: Ownership,
): (a: string, b: string) => number {
  const order = uploadOrder(labSubmissions, ownership)
  const times = submissionTimes(labSubmissions, ownership)
  const submittedAt = (name: string): number => times.get(name)!.at ?? 0
  return (a, b) => order(b, a) || submittedAt(b) - submittedAt(a) || compareNames(b, a)
}

function compareChoice(students: readonly Student[], a: string, b: string): number {
  const isChosen = (name: string): number => Number(students.some((student) => isChosenBy(student, name)))
  return isChosen(a) - isChosen(b)
}

function downloadTimes(labSubmissions: readonly LabSubmission[]): ReadonlyMap<string, SubmissionTime> {
  const bySubmission = Map.groupBy(labSubmissions, ({ submission }) => submission)
  return new Map(Array.from(bySubmission, ([name, labs]) => [name, downloadTime(labs)]))
}

function downloadTime(labs: readonly LabSubmission[]): SubmissionTime {
  const platformTimes = labs.flatMap(({ handedInAt }) => handedInAt ?? []).map(Date.parse)
  if (platformTimes.length > 0) return { at: Math.max(...platformTimes), from: 'platform' }
  const fileTimes = labs.flatMap(({ writtenAt }) => writtenAt ?? []).map(Date.parse)
  if (fileTimes.length > 0) return { at: Math.max(...fileTimes), from: 'files' }
  return unknownTime
}

function compareIn(times: ReadonlyMap<string, SubmissionTime>, a: string, b: string): number {
  const first = times.get(a)!
  const second = times.get(b)!
  if (first.at === null || second.at === null) return 0
  const difference = first.at - second.at
  if (first.from !== 'files' && second.from !== 'files') return difference
  if (first.from !== second.from) return 0
  return Math.abs(difference) >= fileDateToleranceMs ? difference : compareCounters(a, b)
}

/** Orders names that differ only in a counter, such as `ann-2` and `ann-10`, or `Ann Ash` and `Ann Ash (1)`. */
function compareCounters(a: string, b: string): number {
  const left = splitAtNumbers(a)
  const right = splitAtNumbers(b)
  const differences = [...left.keys()].filter((i) => left[i] !== right[i])
  if (left.length !== right.length || differences.length !== 1) return 0
  const index = differences[0]!
  return index % 2 === 1 ? Number(left[index]) - Number(right[index]) : 0
}

/** Splits a name so that its numbers are at the odd indexes. A name without a copy number such as `(1)` gets `(0)`. */
function splitAtNumbers(name: string): string[] {
  const stem = name.replace(/\.zip$/i, '')
  const copyNumber = / ?(\(\d+\))$/
  const numbered = copyNumber.test(stem) ? stem.replace(copyNumber, '$1') : `${stem}(0)`
  return numbered.split(/(\d+)/)
}

/** Breaks ties between equally old submissions. Numbers in names compare numerically, and the later name wins. */
export function compareNames(a: string, b: string): number {
  if (a === b) return 0
  return collator.compare(a, b) || (a < b ? -1 : 1)
}

const collator = new Intl.Collator('en', { numeric: true })
