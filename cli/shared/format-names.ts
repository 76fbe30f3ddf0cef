import { formatNumber } from './format.ts'
import { fullLine } from '../../shared/safe-text.ts'

/** Joins untrusted names or paths into one sanitized line. */
export function formatNames(names: readonly string[], maxNames = 10): string {
  const shown = names.slice(0, maxNames).map((name) => fullLine(name))
  return `${shown.join(', ')}${names.length > maxNames ? ` and ${formatNumber(names.length - maxNames)} more` : ''}`
}
