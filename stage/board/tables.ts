/** The board's tables in the saved session. Computers are keyed by a hash of their ID. */
import type * as v from 'valibot'
import type { Store } from '../session/store.ts'
import type { Effort } from './effort.ts'
import type { helpRowSchema, sentRowSchema } from './row-schemas.ts'

export type HelpRow = v.InferOutput<typeof helpRowSchema>
export type SentRow = v.InferOutput<typeof sentRowSchema>

/** The tasks that passed each computer's last check. A saved session may have only this table. */
export const passedTable = (store: Store, lab: string): Map<string, readonly string[]> => store.table(`passed ${lab}`)
export const effortTable = (store: Store, lab: string): Map<string, Effort> => store.table(`effort ${lab}`)
/** What each rule requires, by rule ID. Only a run reveals that text, so we save it for the report. */
export const requirementsTable = (store: Store, lab: string): Map<string, string> => store.table(`requirements ${lab}`)
export const helpTable = (store: Store): Map<string, HelpRow> => store.table('help')
/** The computers whose owners the presenter has invited to ask for help. */
export const offersTable = (store: Store): Map<string, true> => store.table('offers')
/** The code that each volunteer sent last. */
export const sentTable = (store: Store): Map<string, SentRow> => store.table('sent')

/**
 * Deletes the lab work that `rehearse --audience` simulated. If no real person has joined, the session is only a
 * rehearsal and keeps it for the report.
 *
 * @returns whether anything was deleted
 */
export function removeSimulatedWork(store: Store, labs: readonly string[]): boolean {
  const computers = labs.flatMap((lab) => Array.from(passedTable(store, lab).keys(), (key) => ({ lab, key })))
  const simulated = computers.filter(({ lab, key }) => effortTable(store, lab).get(key)?.isSimulated)
  const phones = [...store.table<{ readonly isSimulated?: boolean }>('phones').values()]
  const hasRealPeople = simulated.length < computers.length || phones.some(({ isSimulated }) => !isSimulated)
  if (simulated.length === 0 || !hasRealPeople) return false

  const volunteers = store.table<{ readonly isSimulated?: boolean }>('computers')
  const volunteerTables = [sentTable(store), ...labs.map((lab) => store.table(`code ${lab}`)), volunteers]
  for (const [key, { isSimulated }] of volunteers)
    if (isSimulated) for (const table of volunteerTables) table.delete(key)
  for (const { lab, key } of simulated)
    for (const table of [helpTable(store), offersTable(store), passedTable(store, lab), effortTable(store, lab)])
      table.delete(key)
  return true
}
