/** Tests the format of each platform's import, and the points of its columns. */
import { describe, expect, it } from 'vitest'
import { ClassRuns } from '../../support/class-runs.ts'
import { gossipWith } from '../../support/graded-class.ts'

const ann = gossipWith('deliver', 'spread')

/** Returns the lines of the import. Ann's work earns 25 of 100 points. */
async function importFor(platform: string, roster: string): Promise<string[]> {
  const runs = new ClassRuns(roster)
  await runs.grade('work', { 'annash/gossip.ts': ann })
  return runs.read(`gradebook-${platform}.csv`).split('\r\n')
}

describe('import file formats', () => {
  it('writes both ID columns, the points, and the end-of-line indicator for Brightspace', async () => {
    const roster = `OrgDefinedId,Username,Last Name,First Name,Lab 3 Gossip Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator
#0012,#annash,Ash,Ann,,#
#0013,#bobbirch,Birch,Bob,7,#
`
    expect(await importFor('brightspace', roster)).toEqual([
      'OrgDefinedId,Username,Lab 3 Gossip Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator',
      '#0012,#annash,5,#',
      '',
    ])
    const without = roster
      .replace(/,Lab 3[^,]*/, '')
      .replace(',,#', ',#')
      .replace(',7,#', ',#')
    expect((await importFor('brightspace', without))[0]).toBe(
      'OrgDefinedId,Username,Peerlab gossip Points Grade,End-of-Line Indicator',
    )
  })

  it('keeps the column ID and quotes every cell for Blackboard', async () => {
    const people = '"Last Name","First Name","Username","Student ID","Last Access","Availability"'
    const roster = `${people},"Total [Total Pts: up to 120 Score] |5","Gossip [Total Pts: 40 Score] |534283"
"Ash","Ann","annash","S-1","2026-11-30 17:58:00","Yes","3","Needs Grading"
"Birch","Bob","bobbirch","S-2","2026-11-30 17:58:00","Yes","4",""
`
    expect(await importFor('blackboard', roster)).toEqual([
      '"Last Name","First Name","Username","Student ID","Gossip [Total Pts: 40 Score] |534283"',
      '"Ash","Ann","annash","S-1","10"',
      '',
    ])
  })
})

const blackboard = (points: string, entry = ''): string =>
  `Username,Availability,"Gossip [Total Pts: ${points}] |7"\nannash,Yes,"${entry}"`
const canvas = (points: string, entry = ''): string =>
  `Student,ID,Section,Gossip (7)\nPoints Possible,,,"${points}"\nAnn,annash,A,"${entry}"`

describe("a column's points", () => {
  it.each([
    ['blackboard', blackboard('1,000 Score'), '"annash","250"'],
    ['canvas', canvas('1,000.00'), 'Ann,annash,A,250'],
    ['canvas', canvas('1.000,00'), 'Ann,annash,A,250'],
    ['canvas', canvas('10,00'), 'Ann,annash,A,2.5'],
  ])('can have a thousands separator or a decimal comma on %s, as in %j', async (platform, roster, row) => {
    expect((await importFor(platform, roster)).at(-2)).toBe(row)
  })

  it.each([
    ['1,000.00', '100'],
    ['20', '5'],
  ])('are %s, so the entry "1,000" counts as %s of 100', async (points, score) => {
    const runs = new ClassRuns(canvas(points, '1,000'))
    await runs.grade('work', { 'annash/gossip.ts': ann })
    expect(runs.scores).toEqual({ annash: score })
  })

  it("can't be shown as percentages, which would be read and written as points", async () => {
    await expect(importFor('blackboard', blackboard('20 Percentage'))).rejects.toMatchObject({
      message: expect.stringContaining('has percentages, but Peerlab reads and writes points'),
      fix: "Change the column's Primary Display to Score, and download the gradebook again.",
    })
  })
})
