import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { formatArgument, formatNumber } from '../../shared/format.ts'
import { displayName } from '../roster/student.ts'
import { wordingFor } from '../spell-option.ts'
import type { BuiltTerm, KeptWork } from '../term/build-term.ts'

/** Describes what this run takes from the database instead of the files, and what it sets aside. */
export function historyNotes({ settings, labSubmissions, kept, renamed, departed }: BuiltTerm, out: string): string[] {
  const notes: string[] = []
  const absent = kept.filter(({ reason }) => reason === 'absent')
  if (absent.length > 0) {
    notes.push(
      `Keeping earlier work because this download doesn't contain it: ${listWork(absent)}. ` +
        'To discard an upload, find its ID under "Stored uploads" in index.html, and run: ' +
        `npx peerlab class withdraw <student> --upload <ID> --out ${formatArgument(out)}`,
    )
  }
  const otherLabs = new Set(
    labSubmissions.flatMap(({ lab, missing }) => (missing === undefined && !settings.labs.includes(lab) ? lab : [])),
  )
  if (otherLabs.size > 0) {
    const place = wordingFor(settings).labs
    notes.push(
      `Work and grades for ${[...otherLabs].join(', ')} are still stored, but they only count if you include them in ${place}.`,
    )
  }
  if (renamed.length > 0) {
    const ids = renamed.map(({ before, after }) => `${before.id} is now ${after.id}`)
    notes.push(`Moved work and manual grades to these students' new IDs: ${formatNames(ids)}.`)
  }
  if (departed.length > 0) {
    notes.push(
      'These students are no longer in the class, but Peerlab keeps their work and grades in case they return:',
    )
    for (const { student, history, manualGrades } of departed) {
      const score = history?.score ?? null
      notes.push(
        `  ${safeLine(displayName(student), 100)}${score === null ? '' : `: ${formatNumber(score)} → not in the gradebook`}`,
        ...manualGrades.map(({ lab, points }) => `    Manual grade for ${lab}: ${formatNumber(points)} points`),
      )
    }
    notes.push('If one of them only has a new ID and name, put the old ID in a "formerly" column in the roster.')
  }
  return notes
}

export function listWork(work: readonly KeptWork[]): string {
  const byLab = Map.groupBy(work, ({ lab }) => lab)
  return [...byLab]
    .map(([lab, labWork]) => `${formatNames([...new Set(labWork.map(({ submission }) => submission))])} (${lab})`)
    .join('; ')
}
