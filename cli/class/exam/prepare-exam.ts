import { existsSync } from 'node:fs'
import { safeLine } from '../../../shared/safe-text.ts'
import type { Key } from '../../grading/key.ts'
import { BatchProgress } from '../../shared/batch/progress.ts'
import type { Context } from '../../shared/context.ts'
import { formatNames } from '../../shared/format-names.ts'
import { formatCount } from '../../shared/format.ts'
import { runAll } from '../grade-all.ts'
import { Examiner } from './examiner.ts'
import { FrozenSheets } from './frozen-sheets.ts'
import { makeSheet, summarizeWork, type Candidate } from './make-sheet.ts'
import type { ExamLocation, Sheet } from './sheet.ts'

export interface ExamRequest extends ExamLocation {
  readonly candidates: readonly Candidate[]
  readonly key: Key | undefined
  /** The number of sheets to make in parallel. */
  readonly jobs: number
  readonly signal: AbortSignal
  /** The path of the answers file, which may not exist yet. */
  readonly answers?: string | undefined
}

/** Makes and freezes a sheet for each candidate who has none. A sheet that exists never changes. */
export async function prepareExam(context: Context, request: ExamRequest): Promise<void> {
  const { name, candidates, answers } = request
  const store = new FrozenSheets(request)
  const frozen = store.byStudent(candidates.map(({ student }) => student))
  const pending = candidates.filter(({ student }) => (frozen.get(student.id)?.parts.length ?? 0) === 0)
  await makeSheets(context, { ...request, candidates: pending }, (sheet) => store.save(sheet))
  if (answers === undefined || !existsSync(answers)) {
    reportOutdatedSheets(context, candidates, store)
  } else if (frozen.size === 0 && pending.length > 0) {
    context.err.line(`Warning: The sheets for ${name} are new, but ${answers} already exists.`)
    context.err.line(
      `If you printed them from another results directory, copy its files over those in ${store.directory}.`,
    )
  }
}

/** Makes a sheet for every candidate. A failure is only a warning, and doesn't affect the other sheets. */
export async function makeSheets(
  context: Context,
  { name, candidates, key, jobs, signal }: ExamRequest,
  onSheet: (sheet: Sheet) => void,
): Promise<void> {
  if (candidates.length === 0) return
  const sheets: Sheet[] = []
  const failures: string[] = []
  const progress = new BatchProgress(context, 'exam sheets', () => ({
    parts: candidates.length,
    done: sheets.length,
    before: 0,
    failed: failures.length,
  }))
  try {
    await runAll(
      candidates,
      { createGrader: () => new Examiner(), key: undefined, jobs, signal },
      (examiner, candidate) => makeSheet(candidate, { examiner, name, key, signal }),
      ({ student }, sheet) => {
        if (sheet instanceof Error) {
          failures.push(`${student.id}: ${sheet.message}`)
        } else {
          onSheet(sheet)
          sheets.push(sheet)
        }
      },
    )
  } finally {
    progress.end()
  }
  for (const line of substitutionNotes(sheets)) context.err.line(line)
  if (failures.length === 0) return
  context.err.line(
    `Couldn't make ${formatCount(failures.length, 'exam sheets')}. To retry, run the same command again.`,
  )
  for (const line of failures.slice(0, 10)) context.err.line(`  ${safeLine(line)}`)
}

function substitutionNotes(sheets: readonly Sheet[]): string[] {
  const provided = sheets.filter(({ parts }) => parts.some(({ isProvided }) => isProvided))
  const skippedLabs = [...new Set(sheets.flatMap((sheet) => sheet.skippedLabs))].sort()
  const notes: string[] = []
  if (provided.length > 0) {
    notes.push(
      `These students' sheets include a reference solution: ${formatNames(provided.map(({ student }) => student.id).sort())}.`,
    )
  }
  if (skippedLabs.length > 0)
    notes.push(
      `The sheets leave out ${formatNames(skippedLabs)}, where Peerlab found too few questions that work on paper.`,
    )
  return notes
}

/** Names the students whose labs or code have changed since their sheets were made. */
export function reportOutdatedSheets({ err }: Context, candidates: readonly Candidate[], store: FrozenSheets): void {
  const sheets = store.byStudent(candidates.map(({ student }) => student))
  const inputs = (labs: readonly string[], work: Sheet['work']): string =>
    [...labs, ...work.map(({ hash }) => hash)].sort().join()
  const outdated = candidates.filter((candidate) => {
    const sheet = sheets.get(candidate.student.id)
    return sheet !== undefined && inputs(sheet.labs, sheet.work) !== inputs(candidate.labs, summarizeWork(candidate))
  })
  if (outdated.length === 0) return
  err.line(
    `Kept the exam sheets for ${formatNames(outdated.map(({ student }) => student.id))}, although their code or the exam's labs have changed.`,
  )
  err.line(
    `To replace a sheet that you haven't printed, delete its file in ${store.directory} and run this command again.`,
  )
}
