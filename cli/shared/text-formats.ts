/** Lets a document be written once, for readers with and without a Markdown viewer. */
import { safeLine, safeText } from '../../shared/safe-text.ts'
import { columns } from './format.ts'

/** Only `line` and `code` accept untrusted text. */
export interface TextFormat {
  /** Reduces text to one line without any markup. A leading hyphen stays, so it can still start a list. */
  line(text: string, maxLength?: number): string
  code(text: string): string
  heading(level: 1 | 2 | 3, text: string): string
  strong(text: string): string
  table(header: readonly string[], rows: readonly (readonly string[])[]): string
}

export const markdown: TextFormat = {
  // This rules out emphasis, links, mentions, images, HTML, math, and the end of a table cell.
  line: (text, maxLength) =>
    safeLine(text, maxLength)
      .replace(/[\\`*_{}[\]<>()#+!|~&@/:$^]/g, (character) => `\\${character}`)
      .replace(/\b(www)\./gi, '$1\\.'),
  code(text) {
    const safe = safeText(text)
    // The text can't close a fence that's longer than any of its runs of backticks.
    const longest = Math.max(2, ...[...safe.matchAll(/`+/g)].map(([run]) => run.length))
    const fence = '`'.repeat(longest + 1)
    return `${fence}text\n${safe.replace(/\n*$/, '')}\n${fence}`
  },
  heading: (level, text) => `${'#'.repeat(level)} ${text}`,
  strong: (text) => `**${text}**`,
  table(header, rows) {
    const toLine = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
    return [toLine(header), `|${'---|'.repeat(header.length)}`, ...rows.map(toLine)].join('\n')
  },
}

export const plainText: TextFormat = {
  line: safeLine,
  // Indenting keeps quoted text from passing for a part of the document.
  code: (text) =>
    safeText(text)
      .trimEnd()
      .replace(/^(?=.)/gm, '    '),
  heading: (level, text) => `${text}\n${(level === 3 ? '-' : '=').repeat(text.length)}`,
  strong: (text) => text,
  table: (header, rows) => columns([header, ...rows]).join('\n'),
}
