/** In class state 3, the sheets may lack their chosen columns. */
import type { StoredTerm } from '../class/term/assignment.ts'
import { chooseColumns, listOwners } from '../class/term/choose-columns.ts'
import { inputRequiredError } from '../shared/failure.ts'

/** Like {@link chooseColumns}, but keeps any stored choice. */
export function withStoredColumns(term: StoredTerm): ReturnType<typeof chooseColumns<StoredTerm>> {
  const hasColumns = listOwners(term).every(({ sheet }) => sheet.targets !== undefined)
  return hasColumns ? { term, question: undefined, messages: [] } : chooseColumns(term)
}

/** Throws if a column on the platform is in question, because new outputs would lack the edits in that column. */
export function requireColumns(stored: StoredTerm): void {
  const { question } = withStoredColumns(stored)
  if (question !== undefined)
    throw inputRequiredError(question.message, 'Run "npx peerlab class grade" first, and answer that.')
}
