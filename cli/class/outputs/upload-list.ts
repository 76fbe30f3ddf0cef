/** Lists the files that the platform doesn't have according to the latest export, and where each one goes. */
import { hash } from 'node:crypto'
import { formatNames } from '../../shared/format-names.ts'
import { formatCount } from '../../shared/format.ts'
import type { ClassHistory } from '../history/history.ts'
import { digest, isQuestion } from '../messages/message.ts'
import { formatOf } from '../roster/platform-sheets.ts'
import { isPlatformPath } from '../submissions/platform-names.ts'
import { activeAssignments, type StoredTerm } from '../term/assignment.ts'
import { listOwners } from '../term/choose-columns.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import { describeOldWorksheets } from '../term/old-worksheets.ts'
import type { ImportFile } from './import-file.ts'
import { listArchives, type Archive } from './return-paths.ts'

export interface Upload {
  /** Relative to the results directory. */
  readonly path: string
  readonly destination: string
  /** Changes when the file has to be uploaded again. */
  readonly version: string
  /** Starts with the version, and also changes with the date of the platform's export. */
  readonly stamp: string
}

export interface UploadList {
  readonly all: readonly Upload[]
  /** Those to upload from each directory that has changed since a command last printed the list. */
  readonly fresh: readonly Upload[]
  /** The others to upload. */
  readonly earlier: readonly Upload[]
  /** Sentences about the grades that no file can bring to the platform yet. */
  readonly blocked: readonly string[]
}

/** Whether a roster is a platform's gradebook, or a download has the names that a platform returns feedback by. */
export function hasPlatform(stored: StoredTerm): boolean {
  const { returns = [] } = stored.settings
  return listOwners(stored).length > 0 || returns.some(([, prefix]) => isPlatformPath(prefix))
}

/** A run with questions doesn't print the list, so its files are still new in the next one. */
export function listUploads(
  stored: StoredTerm,
  final: FinalGrades,
  files: ReadonlyMap<string, string | Uint8Array>,
  blocked: readonly string[],
): { uploads: UploadList; announced: ClassHistory['announced'] } {
  if (!hasPlatform(stored)) return { uploads: { all: [], fresh: [], earlier: [], blocked }, announced: undefined }
  const archives = listArchives(stored, final)
  const { announced } = stored.history
  const isChanged = ({ path, version }: Upload): boolean => !announced?.versions[path]?.startsWith(version)
  const stampWhenListed = (each: Upload): string => (isChanged(each) ? each.stamp : announced!.versions[each.path]!)
  const names = [...(final.term.hasTermGrade ? final.term.assignments.map(({ name }) => name) : []), undefined]
  const directories = names.flatMap((directory) => {
    const isTerm = directory === undefined && final.term.hasTermGrade
    const own = final.imports.filter((each) => each.directory === directory)
    // The term's reports go with its import, because they would have the same outdated grades.
    if (isTerm && final.imports.length > 0 && own.every(({ text }) => text === undefined)) return []
    const when = isTerm ? ', at the end of the term' : ''
    const imports = own
      .filter(({ changes, path }) => changes > 0 && files.has(path))
      .map((each) => describeImport(each, when))
    const reports = archives
      .filter((each) => each.directory === directory && each.hasReports && files.has(each.path))
      .map((each) => describeArchive(each, files.get(each.path)!, when))
    const all = [...imports, ...reports]
    // No export shows reports, so we take them to have arrived with their grades, once there's a newer export.
    const isDue = imports.length > 0 || reports.some((each) => stampWhenListed(each) === each.stamp)
    return { all, due: isDue ? all : [], isFresh: all.some(isChanged) }
  })
  const all = directories.flatMap((each) => each.all)
  const reasons = [...blocked, ...final.imports.flatMap((each) => each.blocked), ...describeGaps(stored, archives)]
  const uploads = {
    all,
    fresh: directories.flatMap(({ due, isFresh }) => (isFresh ? due : [])),
    earlier: directories.flatMap(({ due, isFresh }) => (isFresh ? [] : due)),
    blocked: reasons.concat(describeOldWorksheets(stored) ?? []),
  }
  const versions = Object.fromEntries(all.map((each) => [each.path, stampWhenListed(each)]))
  return { uploads, announced: final.messages.some(isQuestion) ? announced : { versions } }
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

/** If a new export still lacks the file's grades, it hasn't arrived, so we list it in full again. */
function describeImport({ path, text, title, sheet, changes, mayBeSkipped }: ImportFile, when: string): Upload {
  const { name, importAction, isForOneAssignment } = formatOf(sheet)
  const place = isForOneAssignment && title !== undefined ? `${name}, ${title}` : name
  const condition = mayBeSkipped
    ? '. If you uploaded an earlier version, first download the worksheet and grade again, or Moodle will skip the changes'
    : ''
  const destination = `${place}: ${importAction} (${formatCount(changes, 'grades')})${when}${condition}`
  const version = digest([text, sheet.download?.savedAt ?? 0])
  return { path, destination, version, stamp: version }
}

function describeArchive(archive: Archive, content: string | Uint8Array, when: string): Upload {
  const { path, title, sheet, route, guests } = archive
  const version = hash('sha256', content).slice(0, 16)
  const file = { path, version, stamp: `${version} ${sheet?.download?.savedAt ?? 0}` }
  if (route.returns.length === 0) return { ...file, destination: 'Send each student their own directory' }
  const { name = 'Your platform', returnAction = 'Upload as feedback' } = sheet ? formatOf(sheet) : {}
  const assignment = route.via ?? title
  const unreachable = [...new Set([route, ...guests.values()].flatMap((each) => each.unreachable))]
  const extra = guests.size === 0 ? '' : ` (with the reports for ${[...guests.keys()].join(', ')})`
  const gap = unreachable.length === 0 ? '' : `. It can't reach ${formatNames(unreachable)}, so send theirs yourself`
  const place = assignment === undefined ? name : `${name}, ${assignment}`
  return { ...file, destination: `${place}: ${returnAction}${when}${extra}${gap}` }
}
