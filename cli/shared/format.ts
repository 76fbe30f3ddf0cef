/** Formats numbers, paths, and tables for display. */
import { singularOf } from '../../shared/singular.ts'

/** Keyed by decimal places. Creating a format takes far longer than using it. */
const numberFormats = new Map<number, Intl.NumberFormat>()

/** Formats a number as in `1,234.5`, with at most `decimals` decimal places. */
export function formatNumber(value: number, decimals = 2): string {
  const create = (): Intl.NumberFormat => new Intl.NumberFormat('en-US', { maximumFractionDigits: decimals })
  return numberFormats.getOrInsertComputed(decimals, create).format(value)
}

/** Formats a duration as in `643.2 ms`, or as in `12.34 s` if it's ten seconds or more. */
export function formatMillis(millis: number): string {
  return millis < 10_000 ? `${formatNumber(millis, 1)} ms` : `${formatNumber(millis / 1000)} s`
}

/** Formats a fraction as in `97.5%`. It never rounds up to 100% or down to 0%. */
export function formatPercent(share: number): string {
  if (share > 0 && share < 0.001) return 'under 0.1%'
  const tenths = Math.round(share * 1000)
  return `${formatNumber((share < 1 ? Math.min(tenths, 999) : tenths) / 10, 1)}%`
}

/** Formats a value with a plural unit, as in `3 nodes`. A value of 1 gets the singular. */
export function formatCount(value: number, unit: string): string {
  if (unit === 'share') return formatPercent(value)
  if (unit === 'ms') return formatMillis(value)
  return `${formatNumber(value)} ${value === 1 ? singularOf(unit) : unit}`.trimEnd()
}

/** Quotes the user's own path or text if a shell would change it: `sweep.jsonl`, `"my sweep.jsonl"`. */
export function formatArgument(text: string): string {
  const portable = hasWindowsShell() ? text.replaceAll('\\', '/') : text
  return /^(?![~=@])[\p{L}\p{N}_./:~@%+=-]+$/u.test(portable) ? text : quoteArgument(text)
}

/** Prefers double quotes, which every shell has. Where those would lose a character, Windows gets PowerShell's syntax. */
export function quoteArgument(text: string): string {
  if (hasWindowsShell()) return /["“”„$`]/.test(text) ? `'${text.replace(/['‘’‚‛]/g, '$&$&')}'` : `"${text}"`
  return /["$`!]|\\(?![\w.])/.test(text) ? `'${text.replaceAll("'", `'"'"'`)}'` : `"${text}"`
}

/** Git Bash, which sets MSYSTEM, follows POSIX rules. */
export function hasWindowsShell(): boolean {
  return process.platform === 'win32' && !process.env['MSYSTEM']
}

/** Aligns rows into columns, each as wide as its widest cell. The last column isn't padded. */
export function columns(rows: readonly (readonly string[])[], indent = '  '): string[] {
  const widths = rows.reduce<number[]>(
    (maxWidths, row) => row.map((cell, i) => Math.max(maxWidths[i] ?? 0, cell.length)),
    [],
  )
  return rows.map((row) => (indent + row.map((cell, i) => cell.padEnd(widths[i]!)).join('  ')).trimEnd())
}

/** Truncates a long line to `length` characters around the given position. */
export function excerpt(text: string, around: number, length: number): string {
  if (text.length <= length) return text
  const start = Math.max(0, Math.min(around - Math.floor(length / 3), text.length - length))
  const end = start + length
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`
}

/** Adds a period, unless the text has its own closing mark, as a message from a user's code may. */
export function endSentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`
}
