import { formatNames } from '../../shared/format-names.ts'
import { formatNumber } from '../../shared/format.ts'
import { keyIdOf } from '../grades/class-settings.ts'
import { note, type Message } from '../messages/message.ts'
import type { BuiltTerm, KeptWork } from '../term/build-term.ts'

/** Describes what this run takes from the database instead of the files, and what it sets aside. */
export function describeHistory(term: BuiltTerm): Message[] {
  const { settings, labSubmissions, kept, renamed, departed } = term
  const notes: Message[] = []
  if (term.history.formerKey !== undefined) {
    const change = `The key for the hidden tests has changed (before: ${term.history.formerKey}, now: ${keyIdOf(settings)}).`
    notes.push(note(`${change} Peerlab regrades all work, and asks before it changes a grade.`))
  }
  const absent = kept.filter(({ reason }) => reason === 'absent')
  if (absent.length > 0)
    notes.push(note(`Keeping earlier work because this download doesn't contain it: ${listWork(absent)}.`))
  const otherLabs = new Set(
    labSubmissions.flatMap(({ lab, missing }) => (missing === undefined && !settings.labs.includes(lab) ? lab : [])),
  )
  if (otherLabs.size > 0) {
    const place = settings.classFile === undefined ? '--labs' : 'an assignment'
    const labs = [...otherLabs].join(', ')
    notes.push(
      note(`Work and grades for ${labs} are still stored, but they only count if you include them in ${place}.`),
    )
  }
  if (renamed.length > 0) {
    const ids = renamed.map(({ before, after }) => `${before.id} is now ${after.id}`)
    notes.push(note(`Moved work and manual grades to these students' new IDs: ${formatNames(ids)}.`))
  }
  for (const { student, history, manualGrades } of departed) {
    const score = history?.score ?? null
    const details = [
      `${score === null ? 'no grade' : formatNumber(score)} → not in the gradebook`,
      ...manualGrades.map(({ lab, points }) => `manual grade for ${lab}: ${formatNumber(points)} points`),
    ]
    const text =
      'These students have left the roster, but Peerlab keeps their work and grades. ' +
      'If one only has a new ID and name, put the old ID in a "formerly" column.'
    notes.push(note(text, { student, details }))
  }
  return notes
}

export function listWork(work: readonly KeptWork[]): string {
  const byLab = Map.groupBy(work, ({ lab }) => lab)
  return [...byLab]
    .map(([lab, labWork]) => `${formatNames([...new Set(labWork.map(({ submission }) => submission))])} (${lab})`)
    .join('; ')
}
