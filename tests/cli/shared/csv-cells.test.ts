import { parse } from 'csv-parse/sync'
import { describe, expect, it } from 'vitest'
import { csvRows } from '../../../cli/shared/csv-cells.ts'
import { truncateText, safeLine, safeText } from '../../../shared/safe-text.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { nastyText } from '../grading/formats/nasty-text.ts'

describe('a CSV cell', () => {
  it.each([
    '=1+1',
    '+1',
    '-1',
    '@SUM(A1)',
    '\t=1',
    '\r=1',
    '\n=1',
    '  =1',
    '＝1',
    '\u0000=1',
    '\u001b[31m=1',
    '\ufeff=1',
  ])('escapes the formula %j', (text) => expect(parse(csvRows([[text]]))[0]![0]).toMatch(/^'/))

  it('CSV escaping leaves safe strings, numbers, and booleans unchanged', () => {
    expect(csvRows([['a', -1.5, true, null, undefined, 'b = c']])).toBe('a,-1.5,true,,,b = c\r\n')
    expect(csvRows([[Number.NaN, 1]])).toBe(',1\r\n')
  })

  it('a CSV cell is quoted if it contains a comma, a quote, or a line break', () => {
    expect(csvRows([['a,b', 'say "no"', 'two\r\nlines']])).toBe('"a,b","say ""no""","two\nlines"\r\n')
  })

  it('a CSV cell round-trips except for unsafe characters, and is never interpreted as a spreadsheet formula', async () => {
    const rows = fc.array(fc.array(nastyText, { minLength: 2, maxLength: 4 }), { minLength: 1, maxLength: 4 })
    const check = (written: string[][]): void => {
      const cells = parse(csvRows(written), { relax_column_count: true })
      expect(cells.map((row) => row.length)).toEqual(written.map((row) => row.length))
      for (const [r, row] of cells.entries()) {
        for (const [c, cell] of row.entries()) {
          const safe = safeText(written[r]![c]!)
          expect(cell).not.toMatch(/^[=+\-@\t\n]/)
          expect([safe, `'${safe}`]).toContain(cell)
        }
      }
    }
    await fc.assert(fc.property(rows, check), cases(300))
  })
})

describe('text sanitization', () => {
  it('removes control characters and lone surrogates, and is idempotent', async () => {
    const check = (text: string): void => {
      const safe = safeText(text)
      expect(safe.isWellFormed()).toBe(true)
      expect(safe).not.toMatch(/[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069\ufffe\uffff]/u)
      expect(safeText(safe)).toBe(safe)
    }
    await fc.assert(fc.property(nastyText, check), cases(500))
  })

  it('truncates to the requested length without splitting a surrogate pair', async () => {
    const check = (text: string, length: number): void => {
      const cut = truncateText(safeText(text), length)
      expect(cut.length).toBeLessThanOrEqual(length)
      expect(cut.isWellFormed()).toBe(true)
      expect(safeLine(text, length)).not.toMatch(/\n/)
      expect(safeLine(text, length).length).toBeLessThanOrEqual(length)
    }
    await fc.assert(fc.property(nastyText, fc.nat(40), check), cases(500))
  })

  it('removes entire terminal escape sequences', () => {
    expect(safeText('\u001b[1;31mred\u001b[0m \u001b]8;;http://x\u0007link\u001b]8;;\u0007\r\nnext')).toBe(
      'red link\nnext',
    )
  })
})
