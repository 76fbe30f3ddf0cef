/** How the rows and cells of a roster are read: what is a student, what is left out, and what is refused. */
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isNothing, numberIn, unwrapped } from '../../../../cli/class/roster/cells.ts'
import { dayMillis } from '../../../../cli/class/roster/moments.ts'
import { readRoster } from '../../../../cli/class/roster/read-roster.ts'
import { readTable } from '../../../../cli/class/roster/read-table.ts'
import { parseRoster, type Roster, type RosterOptions } from '../../../../cli/class/roster/roster.ts'
import { calledAs, type Student } from '../../../../cli/class/roster/student.ts'
import { refusalOf } from '../../support/class-data.ts'

const roster = (text: string, options?: RosterOptions): Roster => parseRoster(text, 'a.csv', options)

it('only the start and the end of a cell are unwrapped', () => {
  const cells = ['#', 'a#b', "it's", "'a", "a'=b", 'x="1"', '="1"x', 'v1.0', '1.05']
  expect(cells.map(unwrapped)).toEqual(cells)
  expect(['="007"', '#007', "'-7", '1001.0', ' a \u00a0\tb '].map(unwrapped)).toEqual([
    '007',
    '007',
    '-7',
    '1001',
    'a b',
  ])
  expect(['No. 2 of 517', '5 a'].map(numberIn)).toStrictEqual([{ number: '517' }, {}])
  expect(['', '–', 'None', 'no way', 'oh no'].map(isNothing)).toEqual([true, true, true, false, false])
  expect(['', 'ann', 'Ann'].map((name) => calledAs({ id: 'ann', name }))).toEqual(['ann', 'ann', 'Ann (ann)'])
})

describe('a table', () => {
  const table = (text: string) => readTable(text, 'a.csv', (name) => ['id', 'name'].includes(name))

  it.each<[what: string, text: string, line: number, cells: string[]]>([
    ['a line that names its separator', ' sep=: \r\nid:name\na:b,c', 3, ['a', 'b,c']],
    ['a cell that looks like such a line', 'id,sep=;\na,b', 2, ['a', 'b']],
    ['a title that has one known name', 'name\nid|name\na|b', 3, ['a', 'b']],
    ['a row that repeats the header', 'id,name\nname,id', 2, ['name', 'id']],
    ['19 lines above its header', `${'title\n'.repeat(19)}id\na`, 21, ['a']],
    ['empty rows, and empty cells at the end', 'id,name\n\n , \n" a " ,b,,', 4, ['a', 'b']],
    ['a short row', 'id,name,x\na,b', 2, ['a', 'b', '']],
    ['quotes inside a cell', 'id,name\ra,b "c" d', 2, ['a', 'b "c" d']],
  ])('with %s has its row and the right line number', (_, text, line, cells) => {
    expect(table(text)?.rows).toEqual([{ line, cells }])
  })

  it('is refused if cells have moved or a quote does not end, and is not found below 20 lines', () => {
    expect(() => table('sep=,\nid,name\na,b,,c')).toThrow('line 3 has 4 cells, and the header has 2')
    expect(() => table('id,name\na;b')).toThrow('line 2 has 1 cells')
    expect(() => table('"id,name')).toThrow('is no CSV file: Quote Not Closed')
    expect(table(`${'title\n'.repeat(20)}id\na`)).toBeUndefined()
  })
})

describe('a row', () => {
  it.each<[text: string, student: Partial<Student>]>([
    ['id,name\na,"Ash, Ann"', { name: 'Ann Ash' }],
    ['id,name\na,"Ash, Ann, Jr."', { name: 'Ash, Ann, Jr.' }],
    ['id,first name,name\na,Ann,Ash', { name: 'Ann Ash' }],
    ['id,first name,last name,name\na,A,B,Ann Ash', { name: 'Ann Ash' }],
    ['id,first name,last name\na,,Ash', { name: 'Ash' }],
    ['id,username,student id,email\na,b,b,a', { also: ['b'], email: 'a' }],
    ['username,email\n,a@x\nb,b@x', { id: 'a@x' }],
    ['id,uid,login\na,,c', { also: ['c'] }],
    ['id,extension\na,"10,25 days"', { extension: { by: 10.25 * dayMillis } }],
    ['id,extension\na,1day', { extension: { by: dayMillis } }],
    ['id,extension,x\na,01/02/2026 00:00,\nb,13/02/2026,02/13/2026', { extension: { until: Date.UTC(2026, 1, 1) } }],
    ['id\nx1.5E+11\n1.5E+11x', { id: 'x1.5E+11' }],
    [
      'Identifier,Status,Grade,Last modified (grade)\nP 1,Late - Until: 2026-11-01 00:00,,',
      { extension: { until: Date.UTC(2026, 10, 1) } },
    ],
    ['id,name\na,Total', { name: 'Total' }],
  ])('of %j is %j', (text, student) => {
    expect(roster(text).students[0]).toMatchObject(student)
  })

  it('has no fields that the roster does not have, and a group is spelled as in its first row', () => {
    const { students } = roster('id,group,status\na,St. Red.,Until: 2026-12-01\nb,st. red,\nc,St Red,')
    expect(students[0]).toStrictEqual({ id: 'a', name: '', email: '', group: 'St. Red.', submission: '' })
    expect(students.map(({ group }) => group)).toEqual(['St. Red.', 'St. Red.', 'St Red'])
  })

  it('of a teacher or a test account is kept apart, and sums are only named', () => {
    const long = 'x'.repeat(50)
    const text = `note,id,name,role\n,a,,\n,t,,Teacher\n,,Test Student,\n7,,Average,\n${long},,,\n,,Points Possible,`
    const { students, others, remarks } = roster(text)
    expect(students.map(({ id }) => id)).toEqual(['a'])
    expect(others.map(({ id }) => id)).toEqual(['line 3', 'line 4'])
    expect(remarks).toEqual([
      expect.stringContaining(
        `: "t" (line 3), "Test Student" (line 4), "Average" (line 5), "${long.slice(10)}" (line 6).`,
      ),
    ])
  })

  it.each([
    ['2026-11-01', '2026-11-02', 'second'],
    ['2026-11-02', '2026-11-01', 'first'],
    ['2026-11-01', '2026-11-01', 'first'],
  ])('of %s and one of %s for the same student: the %s counts', (one, two, submission) => {
    const { students, remarks } = roster(`id,timestamp,submission\na,${one},first\na,${two},second`)
    expect(students).toMatchObject([{ submission }])
    expect(remarks).toEqual([expect.stringMatching(/^1 row of the roster/)])
  })

  it.each([
    ['id,name,timestamp\na,Ann,2026-11-01\na,Bob,2026-11-02', 'line 3: the id "a" is already in line 2'],
    ['id,timestamp\na,2026-11-01\na,', 'is already in line 2'],
    ['id,timestamp\na,\na,2026-11-01', 'is already in line 2'],
    ['id,email\n,a@x', 'line 2: the id is empty'],
    ['id\n"1,23457E+11"', 'its last digits are lost'],
    ['id,extension\na,3 days or so', 'You can also give a number of days'],
    ['id,extension\na,about 3', 'the extension "about 3" is'],
    ['id\nTotal', 'has no students'],
    [' \n', 'is empty'],
    [`\n${'x'.repeat(300)}\ny`, `its first line is "${'x'.repeat(200)}".`],
  ])('of %j is refused', (text, reason) => {
    expect(refusalOf(() => roster(text))).toContain(reason)
  })
})

it.each([
  ['id,timestamp\na,2026-11-01 10:00\nb,', 1, true],
  ['id,timestamp\na,2026-11-01 10:00Z', 0, false],
  ['id,handed_in\na,2026-11-01 10:00', 1, false],
  ['id,extension\na,2026-11-01\nb,2026-11-02', 2, false],
  [
    'Identifier,Status,Grade,Last modified (grade)\nP 1,Late - Until: 2026-11-01 10:00,,\nP 2,Until:2026-11-01 10:00Z,,',
    1,
    false,
  ],
  ['Identifier,Grade,Last modified (grade),Feedback comments\nP 1,,,Until: 2026-11-01 10:00', 0, false],
  ['Identifier,Status,Grade,Last modified (grade),extension\nP 1,Until: 2026-11-01 10:00,,,', 1, false],
])('%j has %i times without a zone, and they are from a platform: %s', (text, withoutZone, lacksZone) => {
  expect(roster(text)).toMatchObject({ withoutZone, lacksZone })
})

it.each<[header: string, columns: string, remarks: string[]]>([
  ['id,Teams,Lab group,Due date', '', ['"group=Teams"', '"extension=Due date"']],
  ['id,group,Teams,extension,Due date', '', []],
  ['id,Teams', 'submission=Teams', []],
])('a column that may have groups or extensions is named if no column has them: %s', (header, columns, remarks) => {
  const { remarks: said } = roster(`${header}\na,`, { columns })
  expect(said).toEqual(remarks.map((remark) => expect.stringContaining(remark) as string))
})

it('a file is refused if it is missing, a workbook or too large, and a guessed encoding is named', () => {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-roster-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'a.csv')
  const remarksOn = (text: string, encoding: BufferEncoding = 'latin1', options?: RosterOptions): string => {
    writeFileSync(file, text, encoding)
    return readRoster(file, options).remarks.join('|')
  }
  expect(() => readRoster(file)).toThrow(/cannot be read: ENOENT/)
  for (const start of ['PK\x03\x04', '\xd0\xcf\x11\xe0'])
    expect(() => remarksOn(`${start}more`)).toThrow('is a workbook')
  truncateSync(file, 20 * 1024 ** 2 + 1)
  expect(() => readRoster(file)).toThrow('larger than 20 MB')
  const text = 'id,name\na,Ann\nz,Zoë'
  expect(remarksOn(`${text}\nTotal,`)).toMatch(/read as windows-1252, which makes a name "Zoë"; .*\|Rows of the roster/)
  expect(remarksOn('id\nzoë')).toContain('read as windows-1252; ')
  expect(remarksOn(text, 'utf8')).toBe('')
  expect(remarksOn(`\ufeff${text}`, 'utf16le')).toBe('')
  expect(remarksOn(text, 'latin1', { encoding: 'latin2' })).toBe('')
})
