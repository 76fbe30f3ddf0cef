/** Compares a download with the times in its roster, before a run stores any of them. */
import { fullLine } from '../../shared/safe-text.ts'
import { inputRequiredError } from '../shared/failure.ts'
import { formatNames } from '../shared/format-names.ts'
import type { DownloadCheck } from './class-overview.ts'
import { setTimeOption } from './history/upload-ids.ts'
import type { ReadDownload } from './read-download.ts'
import { nameKey } from './roster/name-keys.ts'
import { displayName, type Student } from './roster/student.ts'
import { isSameMinute } from './roster/timestamps.ts'
import { isGradable, type LabSubmission } from './submissions/lab-submission.ts'
import { isFlaggedLate, parsePlatformName } from './submissions/platform-names.ts'
import { hasGivenTime, isCopy, isInDoubt, isTyped, timeOf } from './submissions/upload.ts'
import type { StoredTerm } from './term/assignment.ts'

interface Contradiction {
  readonly message: string
  readonly fix: string
  /** The uploads whose times can't be right. */
  readonly wrong: readonly LabSubmission[]
}

interface TimeCheck extends DownloadCheck {
  /** The contradictions that a penalty depends on, even if their times are already stored. */
  readonly serious: readonly Contradiction[]
}

/** A contradiction stops the run if it would store a wrong time that a penalty depends on. Otherwise, it's a remark. */
export function checkTimes(download: ReadDownload, term: StoredTerm, earlier: StoredTerm | undefined): TimeCheck {
  const { labs, late } = download.settings
  const uploads = term.uploads.filter(({ lab }) => labs.includes(lab))
  const found = [findOtherWorksheet(download), findEarlyLateFlags(download, uploads)].filter(
    (each) => each !== undefined,
  )
  const isNew = (work: LabSubmission): boolean => !earlier?.uploads.some((each) => isCopy(each, work))
  const serious = late === null ? [] : found.filter(({ wrong }) => wrong.length > 0)
  const blocking = serious.find(({ wrong }) => wrong.some(isNew))
  return {
    serious,
    summary: [
      ...found.map(({ message }) => message),
      ...describeUnusedTimes(download, uploads, term.settings.timeZone),
    ],
    warning:
      blocking && inputRequiredError(blocking.message, `${blocking.fix} If the times are right, use --anyway once.`),
  }
}

/**
 * Moodle gives a student a new participant number in each assignment, and uses it in both the worksheet and the download
 * (`get_uniqueid_for_user` in mod/assign). A team's directory has the group's name and ID instead.
 */
function findOtherWorksheet({ settings, labSubmissions }: ReadDownload): Contradiction | undefined {
  if (settings.sheet?.platform !== 'moodle') return undefined
  const rows = new Map(settings.roster?.map((row) => [row.id, row]))
  const pairs = labSubmissions.flatMap((work) => {
    const row = rows.get(work.owners?.[0]?.id ?? '')
    const [directory = ''] = work.returnTo?.split('/') ?? []
    const { person = '', number } = parsePlatformName(directory)?.owner ?? {}
    if (row?.number === undefined || number === undefined || !timeOf(work).isExported) return []
    const isTeam = row.submission !== '' || (row.group !== '' && !nameKey(person).endsWith(nameKey(row.name)))
    return isTeam ? [] : { work, row, number }
  })
  const [first] = pairs
  if (first === undefined || pairs.some(({ row, number }) => row.number === number)) return undefined
  return {
    message:
      `The worksheet's participant numbers aren't the download's: ${fullLine(displayName(first.row))} is ` +
      `${first.row.number} in the worksheet, but ${first.number} in the download.`,
    fix: 'Download both from the same Moodle assignment.',
    wrong: pairs.map(({ work }) => work),
  }
}

/** The class's deadline may be later than the one on Canvas, but then a later upload without the flag needs an extension. */
function findEarlyLateFlags(download: ReadDownload, uploads: readonly LabSubmission[]): Contradiction | undefined {
  const { due, late } = download.settings
  if (due === null || late === null) return undefined
  const path = download.labSubmissions[0]?.download
  const onTime = uploads.filter(hasGivenTime).filter((work) => !isInDoubt(work) && work.firstSubmitted.at <= due)
  const listed = onTime.filter((work) => work.download === path && !work.isArchived)
  const flagged = listed.filter((work) => isFlaggedLate(work.submission) && isTyped(work.firstSubmitted))
  if (flagged.length === 0) return undefined
  const unflagged = onTime.filter((work) => work.platformId !== undefined && !isFlaggedLate(work.submission))
  const names = formatNames([...new Set(flagged.map(({ submission }) => submission))])
  return {
    message: `Canvas marks these submissions as late, but their times in the roster are on time: ${names}.`,
    fix: 'Check their "handed_in" cells. They can be right if your deadline is later than the one on Canvas.',
    wrong: flagged.filter((work) => unflagged.some((each) => each.firstSubmitted.at > work.firstSubmitted.at)),
  }
}

/** Explains each typed time that no upload of the student or their group has. */
function describeUnusedTimes(download: ReadDownload, uploads: readonly LabSubmission[], timeZone?: string): string[] {
  const roster = download.settings.roster ?? []
  const path = download.labSubmissions[0]?.download
  const withoutUpload: Student[] = []
  const lines: string[] = []
  for (const row of roster) {
    const { handedIn, timeCell, group } = row
    if (handedIn === undefined || timeCell?.isExported) continue
    const team = roster.filter((each) => each === row || (group !== '' && each.group === group)).map(({ id }) => id)
    const shared = uploads.filter(({ owners }) => owners?.some(({ id }) => team.includes(id)))
    if (shared.some((work) => isSameMinute(handedIn, timeOf(work).at))) continue
    const own = shared.filter(({ owners }) => owners?.some(({ id }) => id === row.id))
    const listed = own.filter((work) => work.download === path && !work.isArchived)
    const newest = (listed.length > 0 ? listed : own).toSorted((a, b) => (timeOf(a).at ?? 0) - (timeOf(b).at ?? 0))
    const byLab = new Map(newest.filter(isGradable).map((work) => [work.lab, work]))
    if (byLab.size === 0) {
      withoutUpload.push(row)
      continue
    }
    const options = Array.from(byLab.values(), (work) => setTimeOption(work, handedIn, timeZone))
    lines.push(
      `Not using the roster's time for ${fullLine(displayName(row))}, because ${explainUnusedTime(listed)}. ` +
        `To give it to their latest upload, grade again with ${options.join(' ')}`,
    )
  }
  if (withoutUpload.length === 0) return lines
  const names = formatNames(withoutUpload.map(displayName))
  return [
    ...lines,
    `Not using the roster's time for ${names}, who uploaded no work. Check the rows, or download again.`,
  ]
}

function explainUnusedTime(listed: readonly LabSubmission[]): string {
  if (listed.length === 0) return 'this download has no upload from them'
  if (listed.some((work) => timeOf(work).rejectedAt !== undefined)) return 'their code has another one on record'
  return listed.some((work) => timeOf(work).from === 'platform')
    ? 'the download has a later one'
    : "a teammate's is later"
}
