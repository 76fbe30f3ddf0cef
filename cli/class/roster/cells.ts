import type { Student } from './student.ts'

/**
 * Removes spreadsheet artifacts. Exports write `="007"` or `#007` to preserve leading zeros and `'=x` to prevent
 * formula evaluation, and tools that parse an ID as a number write it back as `1001.0`.
 */
export function cleanCell(cell: string): string {
  return cell
    .replace(/^="(.*)"$/, '$1')
    .replace(/^#(?=.)/, '')
    .replace(/^'(?=[=+\-@])/, '')
    .replace(/^(\d+)\.0$/, '$1')
    .replace(/[\s\u00a0]+/g, ' ')
    .trim()
}

export function trailingNumber(text: string): Pick<Student, 'number'> {
  const [number] = /\d+$/.exec(text) ?? []
  return number === undefined ? {} : { number }
}

/**
 * Removes the separators from `1,000`, `1,000.00`, and `1.000,00`.
 *
 * @param max the column's points. If `12,345` would be far above them, its comma is a decimal comma.
 */
export function withoutThousands(text: string, max = Infinity): string {
  const [number] =
    /(?<![\d.,])[1-9]\d{0,2}(?:(?:,\d{3})+(?:\.\d+)?|(?:\.\d{3})+,\d+|(?:\s\d{3})+(?:[.,]\d+)?)(?![\d.,])/.exec(text) ??
    []
  if (number === undefined) return text
  const plain = number.replaceAll(/\D/.exec(number)![0], '')
  const isAmbiguous = /^\d+,\d{3}$/.test(number)
  return isAmbiguous && Number(plain) > 2 * max ? text : text.replace(number, plain)
}

export function isBlank(text: string): boolean {
  return /^(?:\p{Pd}|none|no|n\/a)?$/iu.test(text)
}
