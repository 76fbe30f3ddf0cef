/** Lists the files that have something new for the platform, and where each one goes. */
import { hash } from 'node:crypto'
import { posix } from 'node:path'
import { formatNames } from '../../shared/format-names.ts'
import { formatCount } from '../../shared/format.ts'
import type { Announced } from '../history/history.ts'
import { digest, isQuestion } from '../messages/message.ts'
import { formatOf } from '../roster/platform-sheets.ts'
import { activeAssignments, type StoredTerm } from '../term/assignment.ts'
import { listOwners } from '../term/choose-columns.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import type { ImportFile } from './import-file.ts'
import { listArchives, type Archive } from './return-paths.ts'

export interface Upload {
  /** Relative to the results directory. */
  readonly path: string
  readonly destination: string
  /** Changes when the file has to be uploaded again. */
  readonly version: string
}

export interface UploadList {
  readonly all: readonly Upload[]
  /** Those that have changed since a command last printed the list. */
  readonly fresh: readonly Upload[]
  /** The paths in the last list that had any. */
  readonly earlier: readonly string[]
  /** Sentences about the grades that no file can bring to the platform yet. */
  readonly blocked: readonly string[]
}

/** A run with questions doesn't print the list, so its files are still new in the next one. */
export function listUploads(
  stored: StoredTerm,
  final: FinalGrades,
  files: ReadonlyMap<string, string | Uint8Array>,
  blocked: readonly string[],
): { uploads: UploadList; announced: Announced | undefined } {
  const archives = listArchives(stored, final)
  const directories = [...(final.term.hasTermGrade ? final.term.assignments.map(({ name }) => name) : []), undefined]
  const all = directories.flatMap((directory): Upload[] => {
    const imports = final.imports.filter((each) => each.directory === directory)
    // The term's reports go with its import, because they would have the same outdated grades.
    const isTerm = directory === undefined && final.term.hasTermGrade
    if (isTerm && final.imports.length > 0 && imports.every(({ text }) => text === undefined)) return []
    const own = archives.filter((each) => each.directory === directory && each.hasReports)
    const when = isTerm ? ', at the end of the term' : ''
    return [
      ...imports.filter(({ changes }) => changes > 0).map((each) => describeImport(each, when)),
      ...own.map((each) => describeArchive(each, files.get(each.path)!, when)),
    ].filter(({ path }) => files.has(path))
  })
  const { announced } = stored.history
  const changed = all.filter(({ path, version }) => announced?.versions[path] !== version)
  // If an import hasn't arrived, neither have the reports that follow it.
  const pending = changed.map(({ path }) => posix.join(path, '..', 'reports.zip'))
  const fresh = all.filter((each) => changed.includes(each) || pending.includes(each.path))
  const earlier = announced?.latest.filter((path) => all.some((each) => each.path === path)) ?? []
  const reasons = [...blocked, ...final.imports.flatMap((each) => each.blocked), ...describeGaps(stored, archives)]
  const uploads = { all, fresh, earlier, blocked: reasons }
  if (final.messages.some(isQuestion)) return { uploads, announced }
  const versions = Object.fromEntries(all.map(({ path, version }) => [path, version]))
  return { uploads, announced: { versions, latest: fresh.length === 0 ? earlier : fresh.map(({ path }) => path) } }
}

function describeGaps(stored: StoredTerm, archives: readonly Archive[]): string[] {
  const scaled = listOwners(stored).filter(({ sheet }) => sheet.usesScale)
  const unsent = (stored.settings.hasTermGrade ? activeAssignments(stored) : []).filter(
    ({ name }) => !archives.some(({ directory, guests }) => directory === name || guests.has(name)),
  )
  return [
    ...scaled.map(
      ({ sheet }) =>
        `${sheet.download?.path ?? 'A worksheet'} uses a scale, so there's no file to import. Set its grade type to "Point".`,
    ),
    ...unsent.map(
      ({ name }) => `${name}: Send the reports in ${name}/reports yourself, because a group shares its feedback.`,
    ),
  ]
}

/** If a new export still lacks the file's grades, it hasn't arrived, so we list it again. */
function describeImport({ path, text, title, sheet, changes, mayBeSkipped }: ImportFile, when: string): Upload {
  const { name, importAction, isForOneAssignment } = formatOf(sheet)
  const place = isForOneAssignment && title !== undefined ? `${name}, ${title}` : name
  const condition = mayBeSkipped
    ? '. If you uploaded an earlier version, first download the worksheet and grade again, or Moodle will skip the changes'
    : ''
  const destination = `${place}: ${importAction} (${formatCount(changes, 'grades')})${when}${condition}`
  return { path, destination, version: digest([text, sheet.download?.savedAt]) }
}

function describeArchive(archive: Archive, content: string | Uint8Array, when: string): Upload {
  const { path, title, sheet, route, guests } = archive
  const version = hash('sha256', content).slice(0, 16)
  if (route.returns.length === 0) return { path, destination: 'Send each student their own directory', version }
  const { name = 'Your platform', returnAction = 'Upload as feedback' } = sheet ? formatOf(sheet) : {}
  const assignment = route.via ?? title
  const unreachable = [...new Set([route, ...guests.values()].flatMap((each) => each.unreachable))]
  const extra = guests.size === 0 ? '' : ` (with the reports for ${[...guests.keys()].join(', ')})`
  const gap = unreachable.length === 0 ? '' : `. It can't reach ${formatNames(unreachable)}, so send theirs yourself`
  const place = assignment === undefined ? name : `${name}, ${assignment}`
  return { path, destination: `${place}: ${returnAction}${when}${extra}${gap}`, version }
}
