import { basename, dirname, join, resolve } from 'node:path'
import { safeLine } from '../../shared/safe-text.ts'
import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { formatCount } from '../shared/format.ts'
import { editClass } from './edit-class.ts'
import { backUpClass, copyOralSheets, restoreCommand } from './history/backups.ts'
import type { ClassHistory } from './history/history.ts'
import { readBackup, stateFile } from './history/state.ts'
import { uploadId } from './history/upload-ids.ts'
import type { StoredTerm } from './term/assignment.ts'
import { writeOutputs } from './write-outputs.ts'

/**
 * Implements `peerlab class restore`.
 *
 * @param path a directory in a results directory's `backups/`, or the database in it
 */
export function restore(context: Context, path: string): void {
  const { out } = context
  const backup = resolve(basename(path) === stateFile ? dirname(path) : path)
  const folder = join(backup, '..', '..')
  const saved = basename(dirname(backup)) === 'backups' ? readBackup(backup, folder) : undefined
  if (saved === undefined) {
    throw new UsageError(
      `There's no backup of a class in "${safeLine(path, 300)}".`,
      'Pass one of the directories under backups/ in your results directory, such as grades/backups/before-withdraw-1.',
    )
  }
  editClass(context, folder, ({ state, stored }) => {
    const replaced = backUpClass(folder, 'restore')
    state.store({ ...saved.term, history: withLaterOutputs(saved.term.history, stored.history) }, saved.results)
    copyOralSheets(backup, folder)
    const { notes } = writeOutputs(state, folder)
    out.line(`Restored the class from ${backup}, and updated the gradebooks, summary, and reports.`)
    for (const line of [...notes, ...describeLaterUploads(saved.term, stored)]) out.line(line)
    out.line('The class as it was before this restore is in a new backup. To go back to it, run:')
    out.line(`  ${restoreCommand(replaced)}`)
  })
}

/** Names the uploads that neither the backup nor the files have, because no later run can report them. */
function describeLaterUploads(saved: StoredTerm, current: StoredTerm): string[] {
  const restored = new Set(saved.uploads.map(uploadId))
  const later = current.uploads.filter((each) => each.missing === undefined && !restored.has(uploadId(each)))
  const listed = new Set(later.filter(({ isArchived }) => !isArchived).map(uploadId))
  const gone = later.filter((each) => !listed.has(uploadId(each)))
  const lines: string[] = []
  if (listed.size > 0)
    lines.push(`Grade again to read ${formatCount(listed.size, 'uploads')} that this backup doesn't have.`)
  if (gone.length > 0) {
    lines.push(
      "Warning: These uploads no longer count, and your files don't have them, so check these students' grades:",
      ...new Set(gone.map((each) => `  ${safeLine(each.submission, 100)}, ${each.lab}: upload ${uploadId(each)}`)),
    )
  }
  return lines
}

/** If we forgot the files and platform grades that we've written since, they'd look like the instructor's edits. */
function withLaterOutputs(saved: ClassHistory, current: ClassHistory): ClassHistory {
  const { written, fileHashes, letterScales = [] } = current
  const latest = new Map(current.students)
  const students = saved.students.map(([id, before]) => {
    const { score, labScores, maxima = {}, exported, comments } = latest.get(id) ?? before
    return [id, { ...before, score, labScores, maxima, comments, exported: [...before.exported, ...exported] }] as const
  })
  return { ...saved, written, fileHashes, letterScales, students }
}
