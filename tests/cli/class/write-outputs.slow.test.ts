/** Student-controlled text must never be interpreted as markup in any output format. */
import { parse } from 'csv-parse/sync'
import { describe, expect, it } from 'vitest'
import { studentFileName } from '../../../cli/class/outputs/file-names.ts'
import { gradebookCsv } from '../../../cli/class/outputs/gradebook.ts'
import { html } from '../../../shared/html.ts'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { markdown } from '../../../cli/shared/text-formats.ts'
import type { StudentGrade } from '../../../cli/class/grades/student-grade.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { gossip, reportOf } from '../support/class.ts'
import { markOf, studentOf } from '../support/class-data.ts'

/** Generates strings that are dense in characters with a special meaning in some format. */
const hostile = fc
  .array(
    fc.oneof(
      fc.constantFrom(
        ...['<', '>', '&', '"', "'", '`', '=', '+', '-', '@', '|', '\\', '\n', '\r', '\t', '\0', '\u202e', '\u001b[2J'],
        ...['<script>', '-->', ']]>', '</style>', '```', '````', '](javascript:', 'www.', '\ud800', ',', ';', '$', '#'],
      ),
      fc.string({ unit: 'binary', maxLength: 4 }),
    ),
    { maxLength: 12 },
  )
  .map((parts) => parts.join(''))

describe('HTML escaping', () => {
  it('neutralizes markup in both element content and attributes', async () => {
    await fc.assert(
      fc.property(hostile, (text) => {
        const page = html`<p title="${text}">${text}</p>`.text
        const [, title, content] = /^<p title="([^]*)">([^]*)<\/p>$/.exec(page)!
        for (const part of [title!, content!]) {
          expect(part).not.toMatch(/[<>"'`=]|&(?!#\d+;)/)
          // oxlint-disable-next-line no-control-regex
          expect(part).not.toMatch(/[\u0000-\u0008\u000b-\u001f\u007f\u202a-\u202e\u2066-\u2069]/)
        }
      }),
      cases(300),
    )
  })

  it('preserves every printable ASCII character', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme-ascii' }), (text) => {
        const shown = escapeMarkup(text).replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)))
        expect(shown).toBe(text)
      }),
      cases(200),
    )
  })

  it('escapes every interpolated value except markup from nested html templates', () => {
    expect(html`${'<b>'}${html`<i>${'<u>'}</i>`}${[html`<b>x</b>`]}${null}${7}`.text).toBe(
      '&#60;b&#62;<i>&#60;u&#62;</i><b>x</b>7',
    )
  })
})

describe('Markdown escaping', () => {
  it('backslash-escapes every special character and removes line breaks', async () => {
    await fc.assert(
      fc.property(hostile, (text) => {
        const written = markdown.line(text)
        expect(written).not.toMatch(/[\r\n]/)
        expect(written.replace(/\\[!-/:-@[-`{-~]/g, '')).not.toMatch(/[\\`*_{}[\]<>()#+!|~&@/:$^]|www\./i)
      }),
      cases(300),
    )
  })

  it('fences a code block so that its content cannot end the block early', async () => {
    await fc.assert(
      fc.property(hostile, (text) => {
        const lines = markdown.code(text).split('\n')
        const [, fence] = /^(`+)text$/.exec(lines[0]!)!
        expect(lines.at(-1)).toBe(fence)
        const inner = lines.slice(1, -1)
        expect(inner.filter((line) => (/^\s*(`+)\s*$/.exec(line)?.[1]?.length ?? 0) >= fence!.length)).toEqual([])
      }),
      cases(300),
    )
  })
})

describe("a report's file name", () => {
  it("a report's file name is safe for any student ID", async () => {
    await fc.assert(
      fc.property(
        fc.oneof(hostile, fc.constantFrom('..', '.', '', '../../etc/passwd', 'con', 'NUL', 'a/b', 'ü')),
        (id) => {
          expect(studentFileName(id)).toMatch(/^[a-z0-9][a-z0-9_-]{0,59}$/)
          expect(studentFileName(id)).not.toMatch(/^(?:con|prn|aux|nul|com\d|lpt\d)$/)
        },
      ),
      cases(300),
    )
  })

  it("two students' reports never get the same file name, even on a case-insensitive file system", async () => {
    const id = fc.oneof(fc.stringMatching(/^[aA][bB-]{0,2}$/), fc.string({ maxLength: 3 }))
    await fc.assert(
      fc.property(id, id, (a, b) => {
        if (a !== b) expect(studentFileName(a)).not.toBe(studentFileName(b))
      }),
      cases(500),
    )
    expect(studentFileName(studentFileName('A'))).not.toBe(studentFileName('A'))
  })
})

describe('the gradebook', () => {
  const gradeOf = (text: string, score: number): StudentGrade =>
    markOf(text, {
      student: studentOf(text, { name: text, email: text, group: text }),
      labs: [reportOf(gossip, [])],
      score,
      remarks: [text],
    })

  it.each([
    [0, '0'],
    [1, '0.01'],
    [720, '0.5'],
    [1440, '1'],
    [1441, '1.01'],
  ])('shows a delay of %i minutes as %s days, so that rounding up gives the days charged', (minutes, days) => {
    const csv = gradebookCsv([{ ...gradeOf('ann', 1), late: minutes * 60_000 }], [gossip])
    expect(parse(csv, { columns: true })).toMatchObject([{ days_late: days }])
  })

  it('the gradebook contains no formulas, and has the same number of cells in every row', async () => {
    await fc.assert(
      fc.property(hostile, fc.integer({ min: 0, max: 100 }), (text, score) => {
        const rows: readonly (readonly string[])[] = parse(
          gradebookCsv([gradeOf(text, score), gradeOf(text, score)], [gossip]),
        )
        expect(new Set(rows.map(({ length }) => length)).size).toBe(1)
        for (const cell of rows.flat()) expect(cell).not.toMatch(/^\s*[=+\-@]|^[\t\r]/)
        expect(rows[1]![4]).toBe(String(score))
      }),
      cases(200),
    )
  })
})
