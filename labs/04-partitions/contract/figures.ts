import { show, type Emphasis, type SlotRow, type StateFigure } from '@peerlab/engine/judging'
import type { StoreEntry } from '@peerlab/engine/protocols'

/** An entry to draw. Without one, the row has an empty slot. */
export interface EntryRow {
  readonly label: string
  readonly entry: StoreEntry | undefined
  readonly fault?: string | undefined
  /** Whether the entry itself is wrong, as opposed to what the code did with it. */
  readonly isWrong?: boolean
}

/** Draws versions of an entry field by field, and highlights the fields that the failure is about. */
export function drawVersions(name: string, rows: readonly EntryRow[], subjects: readonly string[] = []): StateFigure {
  const drawRow = ({ label, entry, fault, isWrong }: EntryRow): SlotRow => {
    const row = { label, ...(fault !== undefined && { fault }) }
    if (entry === undefined) return { ...row, slots: [{ isEmpty: true }] }
    const emphasis: Emphasis = isWrong ? 'wrong' : 'subject'
    const fields = ['value', 'time', 'writer'] as const
    const slots = (subjects.includes('key') ? (['key', ...fields] as const) : fields).map((field) => ({
      label: `${field} ${show(entry[field])}`,
      ...(subjects.includes(field) && { emphasis }),
    }))
    return { ...row, slots }
  }
  return { kind: 'slots', name, rows: rows.map(drawRow) }
}

/** Returns the fields in which two entries differ, in the order in which they decide a merge. */
export function findDifferences(a: StoreEntry | undefined, b: StoreEntry | undefined): (keyof StoreEntry)[] {
  return a && b ? (['key', 'time', 'writer', 'value'] as const).filter((field) => a[field] !== b[field]) : []
}
