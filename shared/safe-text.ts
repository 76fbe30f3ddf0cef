/**
 * Sanitizes text for reports. Messages can quote a student's code, so they may contain malicious characters that would
 * move the terminal's cursor, corrupt XML, or reverse the text direction.
 */

/** Matches entire terminal escape sequences, because removing only the ESC character would leave garbage behind. */
const terminalSequences = /(?![\t\n])\p{Cc}(?:\[[0-?]*[ -/]*[@-~]|\]\P{Cc}*(?![\t\n])\p{Cc}\\?)/gu

/** C0 and C1 controls except tab and line feed, characters that XML 1.0 forbids, and bidirectional controls. */
const unsafeCharacters = /[^\P{Cc}\t\n]|[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff\ufffe\uffff]/gu

/** Removes control characters except tabs and line feeds, and replaces lone surrogates with U+FFFD. */
export function safeText(text: string): string {
  return text.toWellFormed().replace(terminalSequences, '').replace(/\r\n?/g, '\n').replace(unsafeCharacters, '')
}

/** Truncates text to `length` UTF-16 code units, including the marker. It never splits a surrogate pair. */
export function truncateText(text: string, length: number, marker = ' […]'): string {
  if (text.length <= length) return text
  return `${text.slice(0, Math.max(0, length - marker.length)).replace(/[\ud800-\udbff]$/, '')}${marker}`.slice(
    0,
    length,
  )
}

/** Sanitizes text and collapses it to one line, for titles and names. */
export function safeLine(text: string, length = 200): string {
  return truncateText(safeText(text).replace(/\s+/g, ' ').trim(), length, '…')
}

/** Like {@link safeLine}, for text that may contain a path, which is useless once it's cut. The limit is Linux's PATH_MAX. */
export function fullLine(text: string): string {
  return safeLine(text, 4096)
}
