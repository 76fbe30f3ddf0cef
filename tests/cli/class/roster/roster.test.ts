import { describe, expect, it } from 'vitest'
import type { ClassSettings } from '../../../../cli/class/grades/class-settings.ts'
import type { StudentGrade } from '../../../../cli/class/grades/student-grade.ts'
import { computeGrades } from '../../../../cli/class/grades/compute-grades.ts'
import { dayMs, parseTimestamp } from '../../../../cli/class/roster/timestamps.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import type { Student } from '../../../../cli/class/roster/student.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { expectMessages } from '../../../support/transcript.ts'
import { gossip, reportOf } from '../../support/class.ts'

describe('parseTimestamp', () => {
  it.each([
    ['2026-11-30', Date.UTC(2026, 10, 30, 23, 59, 59, 999)],
    ['2026-11-30T18:00+01:00', Date.UTC(2026, 10, 30, 17)],
    ['2026-11-30 18:00:30Z', Date.UTC(2026, 10, 30, 18, 0, 30)],
    ['2026-11-30T18:00-0530', Date.UTC(2026, 10, 30, 23, 30)],
    ['2026-11-30T18:00', Date.UTC(2026, 10, 30, 18)],
  ])("parses %s independently of the machine's time zone", (text, expected) => {
    expect(parseTimestamp(text)).toBe(expected)
  })

  it.each([
    '30.11.2026 17:58',
    '30/11/2026 17:58',
    '11/30/2026 5:58 PM',
    '2026/11/30 17:58:00',
    '30 Nov 2026 17:58',
    'Monday, 30 November 2026, 5:58 PM',
    'Nov 30, 2026 558 PM',
    '2026-11-30 12:58:00 -0500',
    '46356.748611111',
  ])('parses the spreadsheet or platform format %s', (text) => {
    expect(parseTimestamp(text)).toBe(Date.UTC(2026, 10, 30, 17, 58))
  })

  it('parses every common format to the same timestamp, and needs a day/month order only for ambiguous dates', () => {
    const dateParts = fc.record({
      ...{ year: fc.integer({ min: 2020, max: 2035 }), month: fc.integer({ min: 1, max: 12 }) },
      ...{ day: fc.integer({ min: 1, max: 28 }), hour: fc.nat(23), minute: fc.integer({ min: 1, max: 59 }) },
    })
    fc.assert(
      fc.property(dateParts, ({ year, month, day, hour, minute }) => {
        const at = Date.UTC(year, month - 1, day, hour, minute)
        const two = (value: number): string => String(value).padStart(2, '0')
        const clock = `${two(hour)}:${two(minute)}`
        const half = `${hour % 12 || 12}:${two(minute)} ${hour < 12 ? 'AM' : 'p.m.'}`
        const name = (length: 'long' | 'short'): string =>
          new Date(at).toLocaleString('en', { month: length, timeZone: 'UTC' })
        const forms = [
          ...[`${year}-${two(month)}-${two(day)}T${clock}`, `${year}/${month}/${day} ${clock}:00Z`],
          ...[`${day}.${month}.${year} ${clock}`, `${day}. ${month}. ${year}, ${half}`],
          ...[`${day} ${name('long')} ${year}, ${half}`, `${name('short')} ${day}, ${year} at ${clock}`],
          String(at / dayMs + 25_569),
        ]
        expect(forms.map((text) => [text, parseTimestamp(text)])).toEqual(forms.map((text) => [text, at]))
        expect(parseTimestamp(`${forms[0]!}+02:30`)).toBe(at - 150 * 60_000)
        const dayFirst = `${day}/${month}/${year} ${clock}`
        const monthFirst = `${month}/${day}/${year} ${half}`
        expect(parseTimestamp(dayFirst, { order: 'day first' })).toBe(at)
        expect(parseTimestamp(monthFirst, { order: 'month first' })).toBe(at)
        const isUnsure = day <= 12 && day !== month
        expect([dayFirst, monthFirst].map((text) => parseTimestamp(text))).toEqual(
          isUnsure ? [undefined, undefined] : [at, at],
        )
      }),
      cases(100),
    )
    for (const clock of ['24:00', '12:60', '13:00 AM', '12:00:60', '12', 'noon']) {
      expect(parseTimestamp(`2026-11-30 ${clock}`), clock).toBeUndefined()
    }
  })

  it('interprets a time without an offset in the given zone, with and without daylight saving time', () => {
    const shown = ['2026-11-30T18:00', '2026-07-30T18:00'].map((text) =>
      parseTimestamp(text, { zone: 'Europe/Berlin' }),
    )
    expect(shown).toEqual([Date.UTC(2026, 10, 30, 17), Date.UTC(2026, 6, 30, 16)])
  })

  it.each(['', '04/12/2026', '2026-11-31', '2026-13-01', '2026-11-30T25:00', 'tomorrow'])(
    'rejects the invalid timestamp %j',
    (text) => {
      expect(parseTimestamp(text)).toBeUndefined()
    },
  )
})

describe('parseRoster', () => {
  it('explains each mistake in a roster, and each row or column that it skips', () =>
    expectMessages(import.meta.dirname, 'messages.txt', (text) => parseRoster(text, 'r.csv').remarks))

  it('handles a byte order mark, semicolons, quotes, and empty rows', () => {
    const text = '\ufeffID;Name;Group;Extension\r\n007;"Bond; ""J"" ";red;2\r\n;;;\r\nø;Åse;;2026-12-01\r\n'
    expect(parseRoster(text, 'r.csv').students).toEqual([
      { id: '007', name: 'Bond; "J"', email: '', group: 'red', submission: '', extension: { by: 2 * dayMs } },
      {
        id: 'ø',
        name: 'Åse',
        email: '',
        group: '',
        submission: '',
        extension: { until: parseTimestamp('2026-12-01') },
      },
    ])
  })

  it('restores student IDs that a spreadsheet exported as numbers or formulas', () => {
    const text = 'id,name\n1001.0,a\n"=""007""",b\n#008,c\n\'-x,d\nTotal,4\n'
    expect(parseRoster(text, 'r.csv').students.map(({ id }) => id)).toEqual(['1001', '007', '008', '-x'])
  })
})

describe('computeGrades', () => {
  const due = Date.UTC(2026, 10, 30)
  const at = (days: number): number => due + days * dayMs
  const student = (id: string, more: Partial<Student> = {}): Student => ({
    ...{ id, name: '', email: '', group: '', submission: '' },
    ...more,
  })
  const all = gossip.tasks.map(({ id }) => id)

  /** Each submission has its file date, in days after the deadline, and its number of passing tasks. */
  function gradesFor(
    roster: readonly Student[] | null,
    submissions: { readonly [name: string]: readonly [days: number, passed: number] },
  ): {
    readonly of: (id: string) => StudentGrade
    readonly unmatched: readonly string[]
    readonly counted: readonly string[]
  } {
    const names = Object.keys(submissions)
    const late = { share: 0.1, unit: dayMs, most: 0.5 }
    const gradedWith = { grader: '', key: null }
    const settings: ClassSettings = {
      labs: [gossip.id],
      roster,
      due,
      late,
      submissions: names,
      shard: '1/1',
      gradedWith,
    }
    const labSubmissions = names.map((submission) => ({
      ...{ submission, lab: gossip.id, files: [{ path: 'gossip.ts', text: submission }] },
      writtenAt: new Date(at(submissions[submission]![0])).toISOString(),
    }))
    const report = (name: string) =>
      reportOf(
        gossip,
        all.slice(0, submissions[name]![1]).map((task) => ({ task, status: 'passed' })),
      )
    const result = computeGrades({ settings, labSubmissions, report, findMaxPoints: () => 100 })
    const unmatched = result.unmatched.map(({ name }) => name)
    return { ...result, unmatched, of: (id) => result.all.find((grade) => grade.student.id === id)! }
  }

  it('gives no grade to a student who might own an unmatched submission', () => {
    const { of, unmatched } = gradesFor([student('ann'), student('bob')], { ann: [0, 1], eve: [0, 10] })
    expect(of('bob')).toMatchObject({ submission: null, score: null, remarks: [expect.stringContaining('eve')] })
    expect(of('ann').score).toBe(10)
    expect(unmatched).toEqual(['eve'])
  })

  it("grades a whole group from its best submission, and lists the group's other submissions", () => {
    const roster = ['ann', 'bob', 'cem'].map((id) => student(id, { group: 'red' }))
    const { of, counted } = gradesFor(roster, { ann: [-1, 1], RED: [-2, 10], cem: [-3, 2] })
    for (const id of ['ann', 'bob', 'cem']) {
      expect(of(id)).toMatchObject({ submission: 'RED', score: 100 })
      expect(of(id).remarks).toContain("other submissions that don't count: ann, cem")
    }
    expect(counted).toEqual(['RED'])
  })

  it('matches submissions regardless of case and Unicode form, but never guesses between two students', () => {
    const roster = [student('Ann'), student('ANN'), student('Zoe\u0308'), student('x', { submission: 'archive 7' })]
    const { of, unmatched } = gradesFor(roster, { ann: [0, 1], zoë: [0, 1], 'archive 7': [0, 1] })
    expect(of('Ann').submission).toBeNull()
    expect(unmatched).toEqual(['ann'])
    expect(of('Zoe\u0308').submission).toBe('zoë')
    expect(of('x').submission).toBe('archive 7')
  })

  it('treats each submission as a student if there is no roster', () => {
    const { of } = gradesFor(null, { 'some one': [0, 1], other: [0, 2] })
    expect(of('some one').score).toBe(10)
    expect(of('other').score).toBe(25)
  })
})
