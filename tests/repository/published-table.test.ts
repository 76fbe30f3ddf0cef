/** Checks the structure of docs/published-results.md. Each test file in tests/published checks its own rows. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { namesIn } from '../../shared/list-files.ts'
import { differences, formatSignificant, pageFile, readTable, writeTable, type TableRow } from '../published/table.ts'

const folder = path.join(import.meta.dirname, '..', 'published')
const page = readFileSync(pageFile, 'utf8')
const row: TableRow = {
  quantity: 'a | b',
  source: 'Somebody 1999',
  file: 'some.release.test.ts',
  published: '1',
  measured: '1.01',
  tolerance: '± 0.1',
  seeds: '20',
}

describe('the published results table', () => {
  test('the table has rows for exactly those test files that record published results', () => {
    const recording = namesIn(folder).filter(
      (name) => name.endsWith('.test.ts') && readFileSync(path.join(folder, name), 'utf8').includes("'./results.ts'"),
    )
    expect(recording.length).toBeGreaterThan(10)
    expect([...new Set(readTable(page).map(({ file }) => file))].sort()).toEqual(recording.sort())
  })

  test('lists each quantity once, with a source and a measured value', () => {
    const rows = readTable(page)
    for (const { quantity, source, measured, seeds } of rows) {
      expect(Math.min(source.length, measured.length, seeds.length), quantity).toBeGreaterThan(0)
    }
    const names = rows.map(({ quantity }) => quantity)
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([])
  })

  test('round-trips through writeTable and readTable without changing the rest of the page', () => {
    const written = writeTable(page, [row])
    expect(readTable(written)).toEqual([row])
    expect(writeTable(written, readTable(page))).toBe(page)
  })

  test('lists a test file without a topic under "Other results"', () => {
    expect(writeTable(page, [row])).toContain('## Other results\n\n### some\n')
  })

  test('links each summary entry to exactly one heading', () => {
    const headings = [...page.matchAll(/^#+ (.+)$/gm)].map(([, title]) => title!.toLowerCase().replaceAll(' ', '-'))
    const anchors = [...page.matchAll(/\]\(#(.+?)\)/g)].map(([, anchor]) => anchor!)
    expect(anchors.length).toBeGreaterThan(10)
    for (const anchor of anchors) {
      expect(anchor, 'GitHub drops punctuation from anchors').toMatch(/^[a-z\d-]+$/)
      expect(headings.filter((heading) => heading === anchor)).toEqual([anchor])
    }
  })

  test('reports a changed quantity, source, published value, or tolerance, but ignores a changed measurement', () => {
    expect(differences([row], [{ ...row, measured: '0.99', seeds: '3' }], [])).toEqual([])
    for (const name of ['quantity', 'source', 'published', 'tolerance'] as const) {
      expect(differences([row], [{ ...row, [name]: 'other' }], []).length).toBe(2)
    }
    expect(differences([], [row], []).length).toBe(1)
    expect(differences([], [row], [row.quantity])).toEqual([])
  })
})

test('formats numbers to four significant figures, and probabilities near 1 as "1 − x"', () => {
  expect([381, 12_345, 1 / 3, 0.00125, 1e-10, 1 - 1.28e-9].map(formatSignificant)).toEqual([
    '381',
    '12345',
    '0.3333',
    '0.00125',
    '1e-10',
    '1 − 1.28e-9',
  ])
})
