import { basename, dirname, join, resolve } from 'node:path'
import { safeLine } from '../../shared/safe-text.ts'
import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { editClass } from './edit-class.ts'
import { backUpClass, copyOralSheets } from './history/backups.ts'
import { restoreCommand } from './history/database-errors.ts'
import type { ClassHistory } from './history/history.ts'
import { stateFile, type ClassSnapshot } from './history/state.ts'
import { pairClasses } from './restore/class-pair.ts'
import { compareResults } from './restore/compare-settings.ts'
import { describeRestore } from './restore/describe-restore.ts'
import { explainDamage, readBackup, readCurrentClass } from './restore/read-databases.ts'
import { writeOutputs, type OutputResult } from './write-outputs.ts'

/**
 * Implements `peerlab class restore`.
 *
 * @param path a directory in a results directory's `backups/`, or the database in it
 */
export function restore(context: Context, path: string): void {
  const backup = resolve(basename(path) === stateFile ? dirname(path) : path)
  const folder = join(backup, '..', '..')
  const saved = basename(dirname(backup)) === 'backups' ? readBackup(backup, folder) : undefined
  if (saved === undefined) {
    throw new UsageError(
      `There's no backup of a class in "${safeLine(path, 300)}".`,
      'Pass one of the directories under backups/ in your results directory, such as grades/backups/before-withdraw-1.',
    )
  }
  try {
    replaceClass(context, folder, backup, saved)
  } catch (error) {
    throw explainDamage(error, backup, folder)
  }
}

function replaceClass(context: Context, folder: string, backup: string, saved: ClassSnapshot): void {
  const { out } = context
  const { results } = readCurrentClass(folder)
  editClass(context, folder, ({ state, stored }) => {
    const replaced = backUpClass(folder, 'restore')
    state.store({ ...saved.term, history: withLaterOutputs(saved.term.history, stored.history) }, saved.results)
    let outputs: OutputResult | undefined
    try {
      copyOralSheets(backup, folder)
      outputs = writeOutputs(state, folder)
    } finally {
      // The class has been replaced, so this is the only chance to list what that took back.
      const outcome = outputs
        ? 'and updated the gradebooks, summary, and reports.'
        : "but couldn't update its files. Save this output, fix the error below, and restore again before you follow it."
      out.line(`Restored the class from ${backup}, ${outcome}`)
      const classes = pairClasses(folder, stored, saved.term)
      const regrades = compareResults(classes, results, saved.results)
      const { notes = [], hasImportFiles = false } = outputs ?? {}
      for (const line of [...notes, ...describeRestore(classes, regrades, hasImportFiles)]) out.line(line)
      out.line('The class as it was before this restore is in a new backup. To go back to it, run:')
      out.line(`  ${restoreCommand(replaced)}`)
    }
  })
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
