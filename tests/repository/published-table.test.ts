/** The table in docs/published-results.md. That its rows are those of the tests each test file checks itself. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { differences, inFigures, pageFile, readTable, writeTable, type TableRow } from '../published/table.ts'

const folder = path.join(import.meta.dirname, '..', 'published')
const page = readFileSync(pageFile, 'utf8')
const row: TableRow = {
  quantity: 'a | b',
  source: 'Somebody 1999',
  file: 'some.slow.test.ts',
  published: '1',
  measured: '1.01',
  tolerance: '± 0.1',
  seeds: '20',
}

describe('the table of published results', () => {
  test('has rows of every file that records some, and of no other', () => {
    const recording = readdirSync(folder).filter(
      (name) => name.endsWith('.test.ts') && readFileSync(path.join(folder, name), 'utf8').includes("'./results.ts'"),
    )
    expect(recording.length).toBeGreaterThan(10)
    expect([...new Set(readTable(page).map(({ file }) => file))].sort()).toEqual(recording.sort())
  })

  test('names a source and a measured value for each quantity, and no quantity twice', () => {
    const rows = readTable(page)
    for (const { quantity, source, measured, seeds } of rows) {
      expect(Math.min(source.length, measured.length, seeds.length), quantity).toBeGreaterThan(0)
    }
    const names = rows.map(({ quantity }) => quantity)
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([])
  })

  test('is read as it was written, whatever its cells hold, and the rest of the page stays', () => {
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

  test('differs where name, source, published value or tolerance do, and not where another number was measured', () => {
    expect(differences([row], [{ ...row, measured: '0.99', seeds: '3' }], [])).toEqual([])
    for (const name of ['quantity', 'source', 'published', 'tolerance'] as const) {
      expect(differences([row], [{ ...row, [name]: 'other' }], []).length).toBe(2)
    }
    expect(differences([], [row], []).length).toBe(1)
    expect(differences([], [row], [row.quantity])).toEqual([])
  })
})

test('figures are four, and as many as part a probability from 1', () => {
  expect([381, 12_345, 1 / 3, 0.00125, 1e-10, 1 - 1.28e-9].map(inFigures)).toEqual([
    '381',
    '12345',
    '0.3333',
    '0.00125',
    '1e-10',
    '1 − 1.28e-9',
  ])
})
