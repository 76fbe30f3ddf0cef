/** Tests which roster rows and cells are accepted, skipped, or rejected. */
import { truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isBlank, trailingNumber, cleanCell } from '../../../../cli/class/roster/cells.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { readRoster } from '../../../../cli/class/roster/read-roster.ts'
import { readTable } from '../../../../cli/class/roster/read-table.ts'
import { parseRoster, type Roster, type RosterOptions } from '../../../../cli/class/roster/roster.ts'
import { displayName, type Student } from '../../../../cli/class/roster/student.ts'
import { expectMessages } from '../../../support/transcript.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const roster = (text: string, options?: RosterOptions): Roster => parseRoster(text, 'a.csv', options)
const notesOf = ({ messages }: Roster): string[] => messages.map(({ text }) => text)

it('cleanCell() removes spreadsheet escaping such as ="007" only if it\'s at the start or end of a cell', () => {
  const cells = ['#', 'a#b', "it's", "'a", "a'=b", 'x="1"', '="1"x', 'v1.0', '1.05']
  expect(cells.map(cleanCell)).toEqual(cells)
  expect(['="007"', '#007', "'-7", '1001.0', ' a \u00a0\tb '].map(cleanCell)).toEqual([
    '007',
    '007',
    '-7',
    '1001',
    'a b',
  ])
  expect(['No. 2 of 517', '5 a'].map(trailingNumber)).toStrictEqual([{ number: '517' }, {}])
  expect(['', '–', 'None', 'no way', 'oh no'].map(isBlank)).toEqual([true, true, true, false, false])
  expect(['', 'ann', 'Ann'].map((name) => displayName({ id: 'ann', name }))).toEqual(['ann', 'ann', 'Ann (ann)'])
})

describe('readTable', () => {
  const table = (text: string) => readTable(text, 'a.csv', (name) => ['id', 'name'].includes(name))

  it.each<[what: string, text: string, line: number, cells: string[]]>([
    ['a "sep=" line', ' sep=: \r\nid:name\na:b,c', 3, ['a', 'b,c']],
    ['a header cell that looks like a "sep=" line', 'id,sep=;\na,b', 2, ['a', 'b']],
    ['a title that contains a known header', 'name\nid|name\na|b', 3, ['a', 'b']],
    ['a row that repeats the header', 'id,name\nname,id', 2, ['name', 'id']],
    ['19 lines above the header', `${'title\n'.repeat(19)}id\na`, 21, ['a']],
    ['empty rows and trailing empty cells', 'id,name\n\n , \n" a " ,b,,', 4, ['a', 'b']],
    ['a short row', 'id,name,x\na,b', 2, ['a', 'b', '']],
    ['quotes inside a cell', 'id,name\ra,b "c" d', 2, ['a', 'b "c" d']],
  ])('returns the right row and line number for a file with %s', (_, text, line, cells) => {
    expect(table(text)?.rows).toMatchObject([{ line, cells }])
  })

  it('looks for the header only in the first 20 lines', () => {
    expect(table(`${'title\n'.repeat(20)}id\na`)).toBeUndefined()
  })
})

describe('parsing roster rows', () => {
  it('explains each mistake in a roster, and each row or column that it skips', () =>
    expectMessages(import.meta.dirname, 'messages.txt', (text) => notesOf(parseRoster(text, 'r.csv'))))

  it.each<[text: string, student: Partial<Student>]>([
    ['id,name\na,"Ash, Ann"', { name: 'Ann Ash' }],
    ['id,name\na,"Ash, Ann, Jr."', { name: 'Ash, Ann, Jr.' }],
    ['id,first name,name\na,Ann,Ash', { name: 'Ann Ash' }],
    ['id,first name,last name,name\na,A,B,Ann Ash', { name: 'Ann Ash' }],
    ['id,first name,last name\na,,Ash', { name: 'Ash' }],
    ['id,username,student id,email\na,b,b,a', { also: ['b'], email: 'a' }],
    ['username,email\n,a@x\nb,b@x', { id: 'a@x' }],
    ['id,uid,login\na,,c', { also: ['c'] }],
    ['id,extension\na,"10,25 days"', { extension: { by: 10.25 * dayMs } }],
    ['id,extension\na,1day', { extension: { by: dayMs } }],
    ['id,extension,x\na,01/02/2026 00:00,\nb,13/02/2026,02/13/2026', { extension: { until: Date.UTC(2026, 1, 1) } }],
    ['id\nx1.5E+11\n1.5E+11x', { id: 'x1.5E+11' }],
    [
      'Identifier,Status,Grade,Last modified (grade)\nP 1,Late - Until: 2026-11-01 00:00,,',
      { extension: { until: Date.UTC(2026, 10, 1) } },
    ],
    ['id;name\n007;"Bond; ""J"" "', { id: '007', name: 'Bond; "J"' }],
    ['id,name\na,Total', { name: 'Total' }],
  ])('parses the roster %j into the student record %j', (text, student) => {
    expect(roster(text).students[0]).toMatchObject(student)
  })

  it('omits absent fields, and uses the first spelling of a group name', () => {
    const { students } = roster('id,group,status\na,St. Red.,Until: 2026-12-01\nb,st. red,\nc,St Red,')
    expect(students[0]).toStrictEqual({ id: 'a', name: '', email: '', group: 'St. Red.', submission: '' })
    expect(students.map(({ group }) => group)).toEqual(['St. Red.', 'St. Red.', 'St Red'])
  })

  it("treats Test Student as a test account in a platform's export", () => {
    const { students, others } = roster('Student,ID,Section\n"Ash, Ann",1,A\n"Student, Test",2,A')
    expect([students, others].map((all) => all.map(({ name }) => name))).toEqual([['Ann Ash'], ['Test Student']])
  })

  it('separates staff from students, and reports summary rows', () => {
    const long = 'x'.repeat(50)
    const text = `note,id,name,role\n,a,,\n,t,,Teacher\n7,,Average,\n${long},,,\n,,Points Possible,`
    const { students, others } = roster(text)
    expect(students.map(({ id }) => id)).toEqual(['a'])
    expect(others.map(({ id }) => id)).toEqual(['line 3'])
    expect(notesOf(roster(text))).toEqual([
      expect.stringContaining(`: "t" (line 3), "Average" (line 4), "${long.slice(10)}" (line 5).`),
    ])
  })

  it.each([
    ['2026-11-01', '2026-11-02', 'second'],
    ['2026-11-02', '2026-11-01', 'first'],
    ['2026-11-01', '2026-11-01', 'first'],
  ])('if a student has two roster rows dated %s and %s, the %s row is kept', (one, two, submission) => {
    const parsed = roster(`id,timestamp,submission\na,${one},first\na,${two},second`)
    expect(parsed.students).toMatchObject([{ submission }])
    expect(notesOf(parsed)).toEqual([expect.stringMatching(/^The roster has 1 duplicate row\./)])
  })
})

it.each([
  ['id,timestamp\na,2026-11-01 10:00\nb,', true],
  ['id,timestamp\na,2026-11-01 10:00Z', false],
  ['id,handed_in\na,2026-11-01 10:00', false],
  ['id,extension\na,2026-11-01\nb,2026-11-02', false],
])("decides whether the roster %j has a platform's times without a time zone", (text, lacksZone) => {
  expect(roster(text).lacksZone).toBe(lacksZone)
})

it('rejects a roster file that is missing, oversized, or a workbook, and reports a guessed encoding', () => {
  const folder = createTempDir()
  const file = join(folder, 'a.csv')
  const notesOn = (text: string, encoding: BufferEncoding = 'latin1', options?: RosterOptions): string => {
    writeFileSync(file, text, encoding)
    return notesOf(readRoster(file, options)).join('|')
  }
  expect(() => readRoster(file)).toThrow(`Couldn't find the roster ${file}.`)
  for (const start of ['PK\x03\x04', '\xd0\xcf\x11\xe0'])
    expect(() => notesOn(`${start}more`)).toThrow('is a spreadsheet workbook')
  truncateSync(file, 20 * 1024 ** 2 + 1)
  expect(() => readRoster(file)).toThrow('larger than 20 MB')
  const text = 'id,name\na,Ann\nz,Zoë'
  expect(notesOn(`${text}\nTotal,`)).toMatch(
    /read it as windows-1252 \(sample name: "Zoë"\)\. .*\|Ignoring roster rows/,
  )
  expect(notesOn('id\nzoë')).toContain('read it as windows-1252. ')
  expect(notesOn(text, 'utf8')).toBe('')
  expect(notesOn(`\ufeff${text}`, 'utf16le')).toBe('')
  expect(notesOn(text, 'latin1', { encoding: 'latin2' })).toBe('')
})
