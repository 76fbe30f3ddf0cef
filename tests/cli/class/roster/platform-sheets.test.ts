/** The sheets of platforms, with marks in them: what somebody has entered stays. */
import { parse } from 'csv-parse/sync'
import { describe, expect, it } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { gossipWith, graded, type Files } from '../../support/graded-class.ts'

const ann = gossipWith('deliver', 'spread')

function rowsOf(sheet: string): string[][] {
  return parse(sheet, { relax_column_count: true })
}

/** The cells of one column, from the first student on. */
function column(sheet: string, name: string | RegExp): string[] {
  const [header = [], ...rows] = rowsOf(sheet)
  const at = header.findIndex((each) => (typeof name === 'string' ? each === name : name.test(each)))
  expect(at).toBeGreaterThanOrEqual(0)
  return rows.filter(([first = '']) => !/points possible/i.test(first)).map((row) => row[at]!)
}

const canvas = (columns: readonly string[], entries: readonly (readonly string[])[]): string =>
  `Student,ID,SIS Login ID,Section,${columns.map((name) => `"${name}"`).join()}\n    Points Possible,,,,${columns.map(() => '50').join()}\n` +
  entries.map((cells, i) => `"Ash${i}, Ann",${1001 + i},ann${i},1,${cells.join()}\n`).join('')

describe('what somebody has entered', () => {
  const entry = fc.constantFrom('', '0', '17.5', '85.00', 'EX', 'N/A', 'see me')

  it('stays, so only empty cells get a grade', async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(fc.tuple(entry, fc.boolean()), { minLength: 1, maxLength: 6 }), async (students) => {
        const work = students.flatMap(([, hasWork], i) => (hasWork ? [[`ann${i}/gossip.ts`, ann] as const] : []))
        const files: Files = { 'nobody.md': '', ...Object.fromEntries(work) }
        fc.pre(work.length > 0)
        const roster = canvas(
          ['Lab 3 Gossip (77)'],
          students.map(([text]) => [text]),
        )
        const { sheet } = await graded(files, roster)
        expect(column(sheet, 'Lab 3 Gossip (77)')).toEqual(
          students.map(([text, hasWork]) => (hasWork && text === '' ? '12.5' : text)),
        )
      }),
      cases(25),
    )
  })

  const worksheet = (grade: string, comment: string): string =>
    `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade),Feedback comments
Participant 51,Ann Ash,Submitted,${grade},100.00,"Monday, 30 November 2026, 5:58 PM",-,"${comment}"
Participant 52,Bob Birch,No submission,72.00,100.00,-,"Tuesday, 1 December 2026, 9:00 AM","- laptop broken\n- shown to me: =72"
`

  it('by an instructor for Moodle stays beside our remarks, letter by letter', async () => {
    const files = { 'Ann Ash/gossip_final.ts': ann }
    const { sheet, scores, remarks } = await graded(files, worksheet('', 'Good structure.'))
    expect(column(sheet, 'Grade')).toEqual(['25', '72.00'])
    expect(column(sheet, 'Feedback comments')).toEqual([
      'Good structure. [Peerlab: 03-gossip: gossip_final.ts was judged as gossip.ts]',
      '- laptop broken\n- shown to me: =72',
    ])
    // And nobody gets a zero beside it.
    expect(scores['Bob Birch']).toBeNull()
    expect(remarks['Bob Birch']).toContain('"72.00" is already entered')
    // The next run replaces our remark, and not the instructor's.
    const again = worksheet('25', column(sheet, 'Feedback comments')[0]!)
    expect(column((await graded({ 'Ann Ash/gossip.ts': ann }, again)).sheet, 'Feedback comments')[0]).toBe(
      'Good structure.',
    )
  })
})

describe('the marks of a lab', () => {
  const two = { 'ann0/gossip.ts': ann, 'ann0/store.ts': 'merge' }
  const labs = 'gossip,partitions'

  it('go to the column that names it, and others stay out of the sheet', async () => {
    const roster = canvas(
      ['Project (9)', 'Lab 4 Partitions (8)', 'Gossip, third lab (7)', 'Denial of service (6)'],
      [['20', '', '', '']],
    )
    const [header, , row] = rowsOf((await graded(two, roster, { labs })).sheet)
    expect(header!.slice(4)).toEqual(['Gossip, third lab (7)', 'Lab 4 Partitions (8)'])
    expect(row!.slice(4)).toEqual(['12.5', '7.5'])
  })

  it.each([
    ['a different lab', 'Lab 6a Multiaddr (7)'],
    ['a different lab by its number', 'Lab 6a (7)'],
  ])('never go to a column that names %s', async (_, name) => {
    const { sheet, account } = await graded({ 'ann0/gossip.ts': ann }, canvas([name], [['']]))
    expect(rowsOf(sheet)[0]!.slice(4)).toEqual(['Peerlab gossip'])
    expect(account).toContain(`To choose a column: --columns "03-gossip=${name}"`)
  })

  it('go to the column that the instructor chooses', async () => {
    const roster = canvas(['Week 5, part 2 (7)', 'Week 6 (8)'], [['', '']])
    const { sheet } = await graded({ 'ann0/gossip.ts': ann }, roster, { columns: 'gossip=Week 5, part 2 (7)' })
    expect(column(sheet, 'Week 5, part 2 (7)')).toEqual(['12.5'])
  })

  it('go together to the only column where that names none', async () => {
    const { sheet } = await graded(two, canvas(['Homework (7)'], [['']]), { labs })
    expect(column(sheet, 'Homework (7)')).toEqual(['10'])
    const one = await graded({ 'ann0/gossip.ts': ann }, canvas(['Homework (7)'], [['']]), { labs, anyway: true })
    expect(column(one.sheet, 'Homework (7)')).toEqual(['6.25'])
  })
})

describe('Brightspace and Blackboard', () => {
  it('get what Brightspace imports: its two names for students, and points', async () => {
    const roster = `OrgDefinedId,Username,Last Name,First Name,Lab 3 Gossip Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator
#0012,#annash,Ash,Ann,,#
#0013,#bobbirch,Birch,Bob,7,#
`
    expect((await graded({ 'annash/gossip.ts': ann }, roster)).sheet.split('\r\n')).toEqual([
      'OrgDefinedId,Username,Lab 3 Gossip Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator',
      '#0012,#annash,5,#',
      '#0013,#bobbirch,7,#',
      '',
    ])
    const without = roster
      .replace(/,Lab 3[^,]*/, '')
      .replace(',,#', ',#')
      .replace(',7,#', ',#')
    expect(rowsOf((await graded({ 'annash/gossip.ts': ann }, without)).sheet)[0]).toEqual([
      ...['OrgDefinedId', 'Username', 'Peerlab gossip Points Grade', 'End-of-Line Indicator'],
    ])
  })

  it('get what Blackboard imports: the number of its column, and quotes around each cell', async () => {
    const people = '"Last Name","First Name","Username","Student ID","Last Access","Availability"'
    const roster = `${people},"Total [Total Pts: up to 120 Score] |5","Gossip [Total Pts: 40 Score] |534283"
"Ash","Ann","annash","S-1","2026-11-30 17:58:00","Yes","3","Needs Grading"
"Birch","Bob","bobbirch","S-2","2026-11-30 17:58:00","Yes","4",""
`
    expect((await graded({ 'annash/gossip.ts': ann }, roster)).sheet.split('\r\n')).toEqual([
      '"Last Name","First Name","Username","Student ID","Gossip [Total Pts: 40 Score] |534283"',
      '"Ash","Ann","annash","S-1","10"',
      '"Birch","Bob","bobbirch","S-2",""',
      '',
    ])
  })
})
