/** Quotes the arguments of the commands that we print for the instructor to paste. */
import { sep } from 'node:path'
import { fullLine } from '../../shared/safe-text.ts'

/** Student names are untrusted, so this removes the characters that a shell would interpret inside double quotes. */
export function shellQuote(text: string): string {
  const line = fullLine(text)
  return /^[\w@./:-]+$/.test(line) ? line : `"${line.replace(/["$`!]|\\(?!\w)/g, '')}"`
}

/** Keeps every character of the instructor's own text. That can take single quotes, which cmd.exe doesn't support. */
export function quoteVerbatim(text: string): string {
  const portable = text.replaceAll(sep, '/')
  if (/["$`!\\]/.test(portable)) return `'${text.replaceAll("'", `'"'"'`)}'`
  return /^[\p{L}\p{N}_./:@%+-]+$/u.test(portable) ? text : `"${text}"`
}
