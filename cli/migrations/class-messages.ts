import type { ClassSettings } from '../class/grades/class-settings.ts'
import type { ExportedGrades, StudentHistory } from '../class/history/history.ts'
import { note } from '../class/messages/message.ts'
import { gradeTargets } from '../class/roster/lab-columns.ts'
import { readCell } from '../class/roster/read-cell.ts'
import { sheetOf, type StoredTerm } from '../class/term/assignment.ts'

interface OldSettings extends ClassSettings {
  readonly summary?: readonly string[]
  readonly doubts?: readonly { readonly assignment: string; readonly text: string }[]
}

/** A class state may have `summary` and `doubts` instead of `messages`. They're notes until the next run reads the files. */
export function withMessages(term: StoredTerm): StoredTerm {
  const { summary = [], doubts = [], ...settings } = term.settings as OldSettings
  const notes = [
    ...summary.map((text) => note(text)),
    ...doubts.map(({ assignment, text }) => note(text, { subject: assignment })),
  ]
  return notes.length === 0 ? term : { ...term, settings: { ...settings, messages: notes } }
}

/**
 * A record without `replaceable` doesn't say which of its values an export has shown. If the stored export's cell is
 * filled, that's the first one.
 */
export function withReplaceableValues(term: StoredTerm): StoredTerm {
  const own = term.assignments.map(sheetOf)
  const sheets = [...own, term.settings.sheet].filter((sheet) => sheet !== undefined)
  const isShown = (id: string, { labs }: ExportedGrades): boolean => {
    const sheet = sheets.find(({ targets }) => targets?.some(([grade]) => labs.includes(grade)))
    return (
      sheet === undefined || gradeTargets(sheet, labs).some(({ column }) => readCell(sheet, column, id).value !== '')
    )
  }
  const upgrade = (id: string, history: StudentHistory): StudentHistory => {
    const exported = history.exported.map((record) => {
      if (record.replaceable !== undefined) return record
      const isManual = term.manualGrades.some(({ student, lab }) => student === id && record.labs.includes(lab))
      return { ...record, replaceable: isManual ? record.values : record.values.slice(0, Number(isShown(id, record))) }
    })
    return { ...history, exported }
  }
  const students = term.history.students.map(([id, history]) => [id, upgrade(id, history)] as const)
  return { ...term, history: { ...term.history, students } }
}
