import { formatNumber } from './format.ts'
import { safeLine } from '../../shared/safe-text.ts'

/** Names that others have chosen, on one line. */
export function listOf(names: readonly string[], most = 10): string {
  const shown = names.slice(0, most).map((name) => safeLine(name, 60))
  return `${shown.join(', ')}${names.length > most ? ` and ${formatNumber(names.length - most)} more` : ''}`
}
