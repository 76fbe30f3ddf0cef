import { existsSync, realpathSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { confirmLabNumbers } from '../../migrations/lab-numbers.ts'
import { readKey } from '../../grading/key.ts'
import { atRevision } from '../../grading/lab/revisions.ts'
import { inputRequiredError, UsageError, type CliError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { describeColumns } from '../class-file/file-notes.ts'
import { askAboutExcusals } from '../class-file/roster-messages.ts'
import type { GradingRequest } from '../grade-options.ts'
import { identifyStudents } from '../history/identify-students.ts'
import { note, skip, withSubject } from '../messages/message.ts'
import { OwnedFiles } from '../outputs/owned-files.ts'
import { scoresFile } from '../outputs/score-table.ts'
import { checkEncoding, checkZone, parseDateOption, parseDateOrder, parseLabList } from '../parse-options.ts'
import { readDownload, type ReadDownload } from '../read-download.ts'
import { readRoster } from '../roster/read-roster.ts'
import { adviseOnUnreadColumns, type Roster, type RosterOptions } from '../roster/roster.ts'
import { parseLateRule } from '../grades/late-rule.ts'
import { asFlag } from '../spell-option.ts'
import { offsetOf } from '../roster/timestamps.ts'
import { findUngraded } from '../submissions/other-work.ts'
import { labAssignments, type StoredTerm } from '../term/assignment.ts'
import type { GradingDeclaration, RunInputs } from '../term/declaration.ts'
import { describeTime } from '../term/format-time.ts'
import { followRenamedUploads } from './follow-uploads.ts'
import { routeDownload, type Routing } from './route-download.ts'
import { optionsToSave, withSavedOptions } from './saved-options.ts'

/** Declares a class from the flags for one download, the options saved by the last run, and the stored assignments. */
export async function declareFromFlags(flags: GradingRequest, run: RunInputs): Promise<GradingDeclaration> {
  const { earlier } = run
  rejectDeclaredClass(earlier)
  const { request, messages } = withSavedOptions(flags, earlier?.settings.savedOptions)
  const { columns, encoding, timeZone: zone } = request
  checkZone(zone)
  checkEncoding(encoding)
  confirmLabNumbers(request.labs, earlier)
  const manifests = parseLabList(request.labs).map((manifest) => atRevision(manifest, run.revisions))
  const late = parseLateRule(request.late, request.lateMax) ?? null
  const order = parseDateOrder(request.dateOrder)
  const due = parseDateOption('--due', request.due, { zone, order, isDeadline: true })
  const rosterOptions = { columns, encoding, zone, order, due }
  const rows = request.roster === undefined ? undefined : readFlagsRoster(request.roster, rosterOptions, flags)
  if (rows !== undefined) checkRosterPath(resolve(request.roster!), rows, run)
  const roster = rows && { ...rows, students: identifyStudents(earlier, rows.students) }
  const hasOwnDeadlines = roster?.students.some(({ extension }) => extension !== undefined && 'until' in extension)
  if (late !== null && due === null && hasOwnDeadlines !== true) {
    throw new UsageError('--late requires --due.', 'Add a deadline, such as --due 2026-11-30T18:00+01:00.')
  }
  const key = request.key === undefined ? undefined : readKey(request.key)
  const labsSpecified = request.labs !== undefined
  const download = await readDownload(resolve(request.submissions), {
    ...run,
    manifests,
    labsSpecified,
    roster,
    due,
    dueOffsetMs: offsetOf(request.due ?? ''),
    late,
    zone,
    order,
  })
  const renamed = earlier && followRenamedUploads(earlier, download)
  const routing = routeDownload(renamed, download)
  const errors = [
    earlier && flags.due === undefined ? checkSavedDeadline(download, routing, request) : undefined,
    earlier && flags.labs === undefined && labsSpecified ? checkSavedLabs(download, earlier) : undefined,
  ].filter((error) => error !== undefined)
  if (errors.length > 0 && !run.anyway) throw errors[0]!
  const unread = describeColumns(
    roster ? [{ unread: roster.unreadColumns, advice: adviseOnUnreadColumns(roster, asFlag) }] : [],
  )
  // Each week may have a roster of its own, in which the same cell would be another excusal.
  const excusals = roster
    ? askAboutExcusals(roster, roster.students, routing.current.labs, basename(request.roster!))
    : []
  return {
    earlier: renamed,
    settings: {
      roster: download.settings.roster,
      due,
      late,
      timeZone: zone,
      ...(request.extraLabs !== undefined && { extraLabs: parseLabList(request.extraLabs).map(({ id }) => id) }),
      inputs: [],
      includesLastMinute: true,
      savedOptions: optionsToSave(request),
      ...(roster?.sheet && { sheet: roster.sheet }),
    },
    key,
    dateOrder: order,
    assignments: routing.assignments,
    downloads: [{ assignment: routing.current.name, download }],
    answers: new Map(),
    messages: [
      ...describeDeadlines(earlier, routing, zone).map((text) => note(text)),
      ...messages,
      ...errors.map(({ message }) => skip(note(message))),
      ...withSubject(request.roster, [...unread, ...excusals]),
    ],
  }
}

/** Throws if a class file declares the class, because flags can't express its weights, exams, and imported grades. */
export function rejectDeclaredClass(earlier: StoredTerm | undefined): void {
  const file = earlier?.settings.classFile
  if (file === undefined) return
  throw new UsageError(
    `These results belong to the class file ${file}.`,
    `Add the download to that file, and run: npx peerlab class grade ${formatArgument(file)}`,
  )
}

function readFlagsRoster(path: string, options: RosterOptions, flags: GradingRequest): Roster {
  try {
    return readRoster(path, options)
  } catch (error) {
    if (!(error instanceof UsageError) || options.columns === undefined || flags.columns !== undefined) throw error
    const hint = `Peerlab reused --columns "${options.columns}" from the previous run. To clear it, add --columns none.`
    throw new UsageError(error.message, `${error.fix}\n${hint}`, error)
  }
}

/** Throws if the instructor's roster is at a path that we write to, since every later run needs to read it again. */
function checkRosterPath(path: string, { sheet }: Roster, { out, earlier }: RunInputs): void {
  const directory = new OwnedFiles(out, earlier?.history.fileHashes ?? {})
  const isRoster = (file: string): boolean =>
    existsSync(file) && realpathSync.native(file) === realpathSync.native(path)
  const names = ['gradebook.csv', sheet === undefined ? scoresFile : `gradebook-${sheet.platform}.csv`]
  const clash = names.find((name) => !directory.isOurs(name) && isRoster(join(out, name)))
  if (clash === undefined) return
  throw new UsageError(
    `The roster ${path} would be overwritten, because Peerlab writes its own ${clash} there.`,
    'Rename the roster, and pass the new name to --roster.',
  )
}

/** If this week's download replaced last week's, the saved deadline would make its new lab late. */
function checkSavedDeadline(
  { settings, labSubmissions }: ReadDownload,
  { newLabs }: Routing,
  { due }: GradingRequest,
): CliError | undefined {
  const isLate = labSubmissions.some(
    ({ lab, missing, firstSubmitted }) =>
      !missing && newLabs.includes(lab) && (firstSubmitted?.at ?? 0) > (settings.due ?? Infinity),
  )
  if (!isLate || settings.late === null) return undefined
  return inputRequiredError(
    `This download has the first work on ${newLabs.join(', ')}, which would be late under the previous run's --due ${due}.`,
    'Pass its own deadline with --due, or repeat that one to confirm it.',
  )
}

/** If the new deadline is meant for a lab that the saved --labs leaves out, it would replace last week's deadline. */
function checkSavedLabs({ settings, otherWork }: ReadDownload, earlier: StoredTerm): CliError | undefined {
  if (settings.due === earlier.settings.due) return undefined
  const skipped = [...findUngraded(otherWork, earlier.labSubmissions).keys()].filter(
    (lab) => !labAssignments(earlier).some(({ labs }) => labs.includes(lab)),
  )
  if (skipped.length === 0) return undefined
  return inputRequiredError(
    `This download has work on ${skipped.join(', ')}, which the previous run's --labs leaves out. Which labs is the new deadline for?`,
    `To add an assignment, use --labs ${[...settings.labs, ...skipped].join(',')}. To move the old deadline, use --labs ${settings.labs.join(',')}.`,
  )
}

function describeDeadlines(
  earlier: StoredTerm | undefined,
  { assignments, current }: Routing,
  zone: string | undefined,
): string[] {
  const describe = (due: number | null): string => (due === null ? 'none' : describeTime(due, zone))
  return assignments.flatMap((assignment) => {
    const { labs, due } = assignment.settings
    if (labs.length === 0) return []
    if (assignment !== current)
      return `Keeping the earlier deadline (${describe(due)}), late penalty, and extensions for ${labs.join(', ')}.`
    const before = labAssignments(earlier).find(({ name }) => name === assignment.name)?.settings
    if (before === undefined || before.due === due) return []
    return `Changing the deadline for ${labs.join(', ')} from ${describe(before.due)} to ${describe(due)}.`
  })
}
