/** Filling in a platform's gradebook must preserve what the instructor has entered. */
import { parse } from 'csv-parse/sync'
import { describe, expect, it } from 'vitest'
import { gossipWith, graded } from '../../support/graded-class.ts'

const ann = gossipWith('deliver', 'spread')

function rowsOf(sheet: string): string[][] {
  return parse(sheet, { relax_column_count: true })
}

/** Returns a column's cells in the student rows. */
function column(sheet: string, name: string | RegExp): string[] {
  const [header = [], ...rows] = rowsOf(sheet)
  const at = header.findIndex((each) => (typeof name === 'string' ? each === name : name.test(each)))
  expect(at).toBeGreaterThanOrEqual(0)
  return rows.filter(([first = '']) => !/points possible/i.test(first)).map((row) => row[at]!)
}

describe('existing entries in a gradebook', () => {
  const worksheet = (grade: string, comment: string): string =>
    `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade),Feedback comments
Participant 51,Ann Ash,Submitted,${grade},100.00,"Monday, 30 November 2026, 5:58 PM",-,"${comment}"
Participant 52,Bob Birch,No submission,72.00,100.00,-,"Tuesday, 1 December 2026, 9:00 AM","- laptop broken\n- shown to me: =72"
`

  it("the instructor's Moodle comments are kept verbatim next to Peerlab's remarks", async () => {
    const files = { 'Ann Ash/gossip_final.ts': ann }
    const { sheet } = await graded(files, worksheet('', 'Good structure.'))
    expect(column(sheet, 'Grade')).toEqual(['25'])
    expect(column(sheet, 'Feedback comments')).toEqual([
      'Good structure. [Peerlab: 03-gossip: gossip_final.ts was graded as gossip.ts]',
    ])
    // The next run replaces Peerlab's remark but keeps the instructor's comment.
    const again = worksheet('25', column(sheet, 'Feedback comments')[0]!)
    expect(column((await graded({ 'Ann Ash/gossip.ts': ann }, again)).sheet, 'Feedback comments')[0]).toBe(
      'Good structure.',
    )
  })
})

describe('import file formats', () => {
  it('writes both ID columns, the points, and the end-of-line indicator for Brightspace', async () => {
    const roster = `OrgDefinedId,Username,Last Name,First Name,Lab 3 Gossip Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator
#0012,#annash,Ash,Ann,,#
#0013,#bobbirch,Birch,Bob,7,#
`
    expect((await graded({ 'annash/gossip.ts': ann }, roster)).sheet.split('\r\n')).toEqual([
      'OrgDefinedId,Username,Lab 3 Gossip Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator',
      '#0012,#annash,5,#',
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

  it('keeps the column ID and quotes every cell for Blackboard', async () => {
    const people = '"Last Name","First Name","Username","Student ID","Last Access","Availability"'
    const roster = `${people},"Total [Total Pts: up to 120 Score] |5","Gossip [Total Pts: 40 Score] |534283"
"Ash","Ann","annash","S-1","2026-11-30 17:58:00","Yes","3","Needs Grading"
"Birch","Bob","bobbirch","S-2","2026-11-30 17:58:00","Yes","4",""
`
    expect((await graded({ 'annash/gossip.ts': ann }, roster)).sheet.split('\r\n')).toEqual([
      '"Last Name","First Name","Username","Student ID","Gossip [Total Pts: 40 Score] |534283"',
      '"Ash","Ann","annash","S-1","10"',
      '',
    ])
  })
})
