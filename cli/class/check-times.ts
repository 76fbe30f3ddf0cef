/** Compares a download with the times in its roster, before a run stores any of them. */
import { fullLine } from '../../shared/safe-text.ts'
import { inputRequiredError } from '../shared/failure.ts'
import { formatNames } from '../shared/format-names.ts'
import type { DownloadCheck } from './class-overview.ts'
import { topics } from './grades/unclear-uploads.ts'
import { setTimeOption } from './history/upload-ids.ts'
import { ask, note, skip, type Message, type Topic } from './messages/message.ts'
import type { ReadDownload } from './read-download.ts'
import { nameKey } from './roster/name-keys.ts'
import type { TimeProblem } from './roster/roster-times.ts'
import { displayName } from './roster/student.ts'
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

const overruleHint = 'If the files are right, grade once with --anyway, and then again without it.'
const resetHint = 'Then grade once with --reset-times <assignment>.'

const unusedTopic: Topic = {
  kind: 'unused time',
  text: "Peerlab isn't using a time that you typed.",
  fix: 'If it should count, use the option above.',
  keep: 'To leave it unused',
  unless: 'no penalty',
}

/** A contradiction stops the run if it would store a wrong time. */
export function checkTimes(download: ReadDownload, term: StoredTerm, earlier: StoredTerm | undefined): DownloadCheck {
  const { labs, late } = download.settings
  const { timeZone } = term.settings
  const uploads = term.uploads.filter(({ lab }) => labs.includes(lab))
  const otherWorksheet = findOtherWorksheet(download)
  const inOtherZone = download.timeProblems.filter(({ about }) => about === 'zone')
  const exported = download.labSubmissions.filter((work) => timeOf(work).isExported)
  const isNew = (work: LabSubmission): boolean => !earlier?.uploads.some((each) => isCopy(each, work))
  // Even without a penalty, the import's times decide which of the instructor's edits Moodle protects.
  const serious = [
    ...[otherWorksheet, findEarlyLateFlags(download, uploads)].filter((each) => each !== undefined),
    ...(late === null && timeZone === undefined
      ? []
      : inOtherZone.map(({ failure: { message, fix = '' } }) => ({ message, fix, wrong: exported }))),
  ]
  const blocking = serious.find(({ wrong }) => wrong.some(isNew))
  return {
    messages: [
      ...(otherWorksheet ? askAboutWorksheet(otherWorksheet, download) : []),
      ...(late === null ? [] : inOtherZone.flatMap((problem) => askAboutStatus(problem, download))),
      ...describeUnusedTimes(download, uploads, timeZone),
    ],
    error: blocking && inputRequiredError(blocking.message, `${blocking.fix} ${overruleHint}`),
  }
}

function askAboutWorksheet({ message, fix }: Contradiction, { settings }: ReadDownload): Message[] {
  const topic: Topic = {
    kind: 'other worksheet',
    text: message,
    fix: `${fix} ${resetHint}`,
    keep: 'If both are from the same one',
    ignores: 'manual grades',
  }
  return settings.roster!.map((student) => ask(topic, { student, grades: settings.labs, facts: student.number }))
}

function askAboutStatus({ student: id, failure }: TimeProblem, { settings }: ReadDownload): Message[] {
  const student = settings.roster?.find((each) => each.id === id)
  const topic = {
    kind: 'status',
    text: "Moodle's status contradicts a time that a late penalty depends on.",
    fix: `${failure.fix} ${resetHint}`,
    keep: 'If the times are right',
  }
  if (student === undefined || !student.timeCell?.isExported) return []
  return [ask(topic, { student, grades: settings.labs, facts: student.handedIn, details: [failure.message] })]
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
function describeUnusedTimes(download: ReadDownload, uploads: readonly LabSubmission[], timeZone?: string): Message[] {
  const roster = download.settings.roster ?? []
  const path = download.labSubmissions[0]?.download
  const { labs: grades } = download.settings
  const hasUnmatched = uploads.some((work) => work.owners?.length === 0 && !work.isArchived)
  const messages: Message[] = []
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
      // Any upload at all has its own questions, and so has a student whose upload may be an unmatched one.
      if (shared.length === 0 && !hasUnmatched)
        messages.push(
          ask(topics.missing, { student: row, grades, facts: handedIn, details: ['the roster has a time for them'] }),
        )
      continue
    }
    if (byLab.values().every((work) => timeOf(work).setWhile !== undefined)) continue
    const options = Array.from(byLab.values(), (work) => setTimeOption(work, handedIn, timeZone))
    const details = [
      explainUnusedTime(listed),
      `to give it to their latest upload, grade again with ${options.join(' ')}`,
    ]
    const isEarlier = byLab.values().some((work) => handedIn < (timeOf(work).at ?? 0))
    // If it's later, it may be the time of a resubmission that has yet to be downloaded.
    const about = { student: row, details }
    messages.push(
      isEarlier
        ? ask(unusedTopic, { ...about, grades: [...byLab.keys()], facts: handedIn })
        : note(unusedTopic.text, about),
    )
  }
  return download.settings.anyway
    ? messages.map((each) => (each.question?.kind === topics.missing.kind ? skip(each) : each))
    : messages
}

function explainUnusedTime(listed: readonly LabSubmission[]): string {
  if (listed.length === 0) return 'this download has no upload from them'
  if (listed.some((work) => timeOf(work).rejectedAt !== undefined)) return 'their code has another one on record'
  return listed.some((work) => timeOf(work).from === 'platform')
    ? 'the download has a later one'
    : "a teammate's is later"
}
