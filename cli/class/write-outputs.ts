import { globSync } from 'node:fs'
import { join, sep } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { withStoredColumns } from '../migrations/class-columns.ts'
import { keepUnfrozenExams } from '../migrations/unfrozen-exams.ts'
import type { Context } from '../shared/context.ts'
import type { ClassSettings } from './grades/class-settings.ts'
import { gradeChanges, newlyGraded, scoresOf } from './history/grade-changes.ts'
import type { ClassState } from './history/state.ts'
import { describeMessages, type Entry } from './messages/describe.ts'
import { note } from './messages/message.ts'
import { printNotes, printQuestions, printUploads } from './messages/print.ts'
import { filesSection } from './outputs/files-section.ts'
import { OwnedFiles } from './outputs/owned-files.ts'
import type { ReplaceLabs } from './outputs/platform-export.ts'
import { renderSummaryAndExams } from './outputs/render-pages.ts'
import { renderReports } from './outputs/render-reports.ts'
import { scoresCsv, scoresFile, scoreTable } from './outputs/score-table.ts'
import { hasPlatform, listUploads, type UploadList } from './outputs/upload-list.ts'
import type { ClassReading } from './reread-class.ts'
import { importable } from './roster/platform-sheets.ts'
import type { StoredTerm } from './term/assignment.ts'
import { summarizeTerm } from './term/describe-term.ts'
import { finalGrades, type FinalGrades } from './term/final-grades.ts'
import { reportFinder } from './term/lab-grades.ts'

/** The term is only stored once the files are written. */
export interface OutputOptions extends ClassReading {
  /** Default: none. */
  readonly replaceLabs?: ReplaceLabs
  /** Extra files, keyed by path. Unlike the regular outputs, a later run doesn't remove them. */
  readonly extraFiles?: ReadonlyMap<string, string>
}

export interface OutputResult extends FinalGrades, Pick<ClassReading, 'whyOutdated'> {
  /** The class's questions and notes, and the notes on what this command has changed. */
  readonly entries: readonly Entry[]
  /** The keys of the notes that an earlier command has printed. */
  readonly seenNotes: readonly string[]
  readonly uploads: UploadList
  readonly hasPlatform: boolean
}

/** Writes the reports, gradebooks, summary page, and prepared oral exams, and records them in the class's history. */
export function writeOutputs(state: ClassState, out: string, options: OutputOptions): OutputResult {
  const { whyOutdated, replaceLabs, extraFiles = new Map<string, string>() } = options
  const stored = withStoredColumns(options.term).term
  const { history } = stored
  const final = finalGrades(stored, reportFinder(stored, state), replaceLabs, whyOutdated === undefined)
  const keptExams = keepUnfrozenExams(out)
  const directory = new OwnedFiles(out, history.fileHashes)
  const imports = final.imports.flatMap(({ path, text }) => (text === undefined ? [] : [[path, text] as const]))
  const files = new Map([...renderReports(out, stored, final), ...imports])
  if (!hasPlatform(stored) && !final.term.hasTermGrade) files.set(scoresFile, scoresCsv(final))
  const inputs = [...files.keys()].filter((path) => directory.isForeign(path) && mayBeInput(path, stored.settings))
  for (const path of inputs) files.delete(path)
  const blocked = inputs.map(
    (path) => `Didn't write ${path}, because your own file is there. Move it, update the class file, and grade again.`,
  )
  const { uploads, announced } =
    whyOutdated === undefined
      ? listUploads(stored, final, files, blocked)
      : { uploads: { all: [], fresh: [], earlier: [], blocked: whyOutdated }, announced: history.announced }
  const listed = final.term.hasTermGrade ? filesSection(final.term, [...files.keys()], uploads) : undefined
  for (const [path, page] of renderSummaryAndExams(out, stored, final, listed)) files.set(path, page)

  directory.removeAbandonedWrites([...history.written, ...files.keys()])
  // Removing comes first, because "Talk" and "talk" are the same directory on some file systems.
  for (const path of [...history.written, ...directory.unsaved]) if (!files.has(path)) directory.remove(path)
  for (const [path, content] of [...files, ...extraFiles]) directory.write(path, content)

  const previous = new Map(history.students)
  const { letters } = final.term.rules
  const otherScales = history.letterScales?.filter((scale) => !isDeepStrictEqual(scale, letters)) ?? []
  const letterScales = letters.length === 0 ? otherScales : [...otherScales, letters]
  const students = final.rows.map((row) => {
    const { id } = row.student
    const before = previous.get(id)
    return [id, { ...before, ...scoresOf(row, before), exported: final.exported.get(id) ?? [] }] as const
  })
  const firstGraded = final.term.hasTermGrade ? newlyGraded(previous, final.rows, stored.settings.labs) : []
  const lasting = describeMessages(final.messages, out)
  const events = [
    ...gradeChanges(previous, final.rows, firstGraded),
    ...keptExams.map((text) => note(text)),
    ...directory.notes,
  ]
  const seenNotes = lasting.flatMap(({ isQuestion, key }) => (isQuestion ? [] : key))
  // The new key may change a grade that's withheld, so we can't compare that one yet.
  const withholdsGrades = final.messages.some(({ question }) => question !== undefined && question.grades.length > 0)
  const formerKey = withholdsGrades ? history.formerKey : undefined
  const updated = { ...history, written: [...files.keys()], announced, letterScales, students, seenNotes, formerKey }
  directory.save((fileHashes) => state.store({ ...stored, history: { ...updated, fileHashes } }))
  const entries = [...lasting, ...describeMessages(events, out)]
  return {
    ...final,
    entries,
    seenNotes: history.seenNotes ?? [],
    uploads,
    hasPlatform: hasPlatform(stored),
    whyOutdated,
  }
}

/**
 * Ends a command's output with the new notes, and then either the questions or what to upload. A class without a platform
 * gets the paths of its results instead of uploads. Returns whether there are any questions.
 *
 * @param showsScores whether such a class also gets a table of its students' scores
 */
export function printOutcome(
  { out, err }: Context,
  result: OutputResult,
  folder: string,
  { showsScores = false } = {},
): boolean {
  printNotes(out, result.entries, result.seenNotes)
  if (!result.hasPlatform && result.whyOutdated === undefined) {
    const table = showsScores ? ['', ...scoreTable(result), ''] : []
    for (const line of [...table, ...result.uploads.blocked]) out.line(line)
    out.line(`The gradebook is ${join(folder, 'gradebook.csv')}, and the reports are in ${join(folder, 'reports')}`)
  }
  const hasQuestions = printQuestions(err, result.entries, result)
  const summary = summarizeTerm(result.term)
  if (!hasQuestions && summary !== undefined) out.line(summary)
  if (result.whyOutdated) for (const line of result.whyOutdated) out.line(line)
  else if (!hasQuestions && result.hasPlatform) printUploads(out, result.uploads, folder)
  return hasQuestions
}

/** Finds the imports by name, because a recovered database doesn't know those that we wrote after its backup. */
export function removeImports({ out }: Context, folder: string, { history, settings }: StoredTerm): void {
  const directory = new OwnedFiles(folder, history.fileHashes)
  const pattern = `{,*/}{gradebook,letters}-{${importable.map(({ platform }) => platform).join()}}.csv`
  for (const path of globSync(pattern, { cwd: folder }).map((each) => each.replaceAll(sep, '/'))) {
    const isInput = mayBeInput(path, settings) || join(folder, path) === settings.savedOptions?.roster
    if (!isInput || !directory.isForeign(path)) directory.remove(path)
  }
  printNotes(out, describeMessages(directory.notes, folder))
}

/**
 * Every run reads the class file's inputs again, so we can't move one to the backups. We compare only the end of the
 * path, because the class's directory may have moved. The paths are optional in class state 3.
 */
function mayBeInput(path: string, { inputs }: ClassSettings): boolean {
  return path.endsWith('.csv') && (inputs?.some((input) => input.endsWith(join(sep, path))) ?? true)
}
