import { describe, expect, it } from 'vitest'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { pageText } from '../../support/page-text.ts'

const week = 'week: { labs: [03-gossip], due: 2026-11-09, submissions: subs, roster: week.csv }'
const times = 'id,handed_in\nann,2026-11-01 10:00'
const canvas = (columns: string, points: string, ann: string, bob: string): string =>
  `Student,ID,Section,${columns}\nPoints Possible,,,${points}\nAnn,ann,A,${ann}\nBob,bob,A,${bob}`
const exported = (ann: string, bob: string): string => canvas('Gossip (1)', '20', ann, bob)

class Runs extends ClassRuns {
  /** Returns the lines about the CSV files, without their advice. */
  async notes(files: Record<string, string>, assignments: string[], top = ''): Promise<string[]> {
    writeFiles(this.path(''), { 'subs/ann/gossip.ts': gossipWith('deliver'), ...files })
    const { output } = await this.gradeFile(
      `roster: roster.csv\ntimeZone: UTC\n${top}\nassignments: { ${assignments.join()} }`,
    )
    const lines = output.split('\n').filter((line) => /^\w+\.csv: |^The roster lacks/.test(line))
    return lines.map((line) => line.replace(/\. (?:To|If|Put|Correct|Their) .*/, '.'))
  }
}

describe('the columns of a file', () => {
  it.each([
    ['id,Team,Empty,\nann,red,,x', ['roster.csv: Not reading "Team", column 4.']],
    [canvas('Gossip (7),Current Score', '20,(read only)', '4,20', ',0'), []],
    [canvas('Extra days,Gossip (7)', ',20', '3,', ','), ['roster.csv: Not reading "Extra days".']],
    ['Student,ID,Section\nAnn,ann,A', ['roster.csv: Not reading "Section".']],
    ['SID,Quiz,Quiz - Max Points,Quiz - Lateness (H:M:S),Team\nann,1,2,0,red', ['roster.csv: Not reading "Team".']],
    ['id,Assignments,Status\nann,3,ok', ['roster.csv: Not reading "Assignments", "Status".']],
    ['Username,Availability\nann,Mondays', ['roster.csv: Not reading "Availability".']],
    ['Username,Last Access,Availability\nann,2026-11-01,Yes', []],
  ])('%j gives %j', async (roster, expected) => {
    expect(await new Runs().notes({ 'roster.csv': roster, 'week.csv': times }, [week])).toEqual(expected)
  })

  it('get one line, which leaves out those that any assignment reads', async () => {
    const files = { 'roster.csv': 'id,Talk,Board,Total\nann,15,4,19' }
    const assignments = ['talk: { grades: roster.csv, outOf: 20 }', 'board: { grades: roster.csv, outOf: 6 }']
    const runs = new Runs()
    const expected = ['roster.csv: Reading the grades from "Talk", "Board". Not reading "Total".']
    expect(await runs.notes(files, assignments)).toEqual(expected)
    expect(pageText(runs.read('index.html'))).toContain(`- ${expected[0]}`)
  })

  it("include those of an exam's answers", async () => {
    const files = { 'roster.csv': 'id\nann', 'answers.csv': 'id,q1,q2,q3,q4,q5,q6,Bonus\nann,A,,,,,,1' }
    expect(await new Runs().notes(files, ['final: { exam: [03-gossip], answers: answers.csv }'])).toEqual([
      'answers.csv: Not reading "Bonus".',
    ])
  })

  it.each([
    ['id,grade,Max Points\nann,18,18', 'grade'],
    ['id,grade\nPoints Possible,18\nann,18', 'grade'],
    ['id,Score /18\nann,18', 'Score /18'],
    ['Student,ID,Section,Talk (8)\n,,,Manual Posting\nPoints Possible,,,18\nAnn,ann,A,18', 'Talk (8)'],
  ])('%j states another maximum', async (text, column) => {
    const talk = `talk: { grades: talks.csv, column: ${column}, outOf: 20 }`
    const notes = await new Runs().notes({ 'roster.csv': 'id\nann', 'talks.csv': text }, [talk])
    expect(notes.at(-1)).toBe(`talks.csv: "${column}" is out of 18 there, but talk has "outOf: 20", which counts.`)
  })
})

describe("an assignment's own roster", () => {
  it("names the students who lose a group or an extension from the class's", async () => {
    const roster = 'id,group,extension\nann,red,\nbob,red,2026-11-20\ncem,,2'
    const files = { 'roster.csv': roster, 'week.csv': 'id,group\nann,\ncem,blue' }
    expect(await new Runs().notes(files, [week])).toEqual([
      'roster.csv: Not using the extension for bob.',
      'week.csv: Its empty group cells take ann out of red, away from bob.',
    ])
  })

  it("doesn't hide the question about the class's extensions", async () => {
    const files = { 'roster.csv': 'id,Extension days\nann,3', 'week.csv': times }
    await expect(new Runs().notes(files, [week], 'late: { rate: 10%/day }')).rejects.toThrow('"Extension days"')
  })

  it.each([
    ['Old name (2)', 'Old name (2)'],
    ['Other (3)', 'Task (2)'],
  ])('with the column %s, the top "columns" chooses %s', async (header, expected) => {
    const own = canvas(`Gossip (1),${header}`, '20,20', ',', ',')
    const runs = new Runs()
    const files = { 'roster.csv': canvas('Gossip (1),Task (2)', '20,20', ',', ','), 'week.csv': own }
    await runs.notes(files, [week], 'columns: { 03-gossip: Task (2) }')
    expect(runs.column('week/gradebook-canvas.csv', expected)).toEqual(['20', '2'])
  })

  it("asks about the instructor's entries in the class's export, but not about our own", async () => {
    const runs = new Runs()
    await runs.notes({ 'roster.csv': exported('', ''), 'week.csv': exported('', '') }, [week])
    await expect(runs.notes({ 'roster.csv': exported('2.00', 'EX') }, [week])).rejects.toMatchObject({
      message: `The class's roster has entries in "Gossip (1)" that week.csv doesn't: Bob (bob) has "EX".`,
    })
    await runs.notes({ 'week.csv': 'Student,ID,Section\nAnn,ann,' }, [week])
    expect(runs.byId('week')).toEqual({ ann: '10', bob: '' })
  })

  it("accepts our earlier grade in the class's export for as long as the assignment's has a later one", async () => {
    const runs = new Runs()
    await runs.notes({ 'roster.csv': exported('', ''), 'week.csv': exported('', '') }, [week])
    await runs.notes({ 'roster.csv': exported('2', ''), 'week.csv': exported('5', '') }, [week])
    await runs.notes({}, [week])
    await expect(runs.notes({ 'roster.csv': exported('7', '') }, [week])).rejects.toThrow('Ann (ann) has "7"')
    await expect(runs.notes({}, [week])).rejects.toThrow('Ann (ann) has "7"')
    const emptied = { 'roster.csv': exported('2', ''), 'week.csv': exported('', '') }
    await expect(runs.notes(emptied, [week])).rejects.toThrow('Ann (ann) has "2"')
  })

  it('asks in the first run, except about an excusal that the class file has too', async () => {
    const files = { 'roster.csv': exported('EX', 'EX'), 'week.csv': exported('5', '') }
    await expect(new Runs().notes(files, [week.replace(' }', ', excused: [bob] }')])).rejects.toMatchObject({
      message: `The class's roster has entries in "Gossip (1)" that week.csv doesn't: Ann (ann) has "EX".`,
    })
  })
})

it("doesn't suspect a rename if only the assignment's export lacks the import's column", async () => {
  const runs = new Runs()
  const before = canvas('Essay (1),Quiz (2)', '', '5,', '')
  await runs.notes({ 'roster.csv': before, 'week.csv': before }, [week])
  const after = canvas('Essay (1),Peerlab gossip (3),Task (4)', '', '5,10,7', '')
  expect(await runs.notes({ 'roster.csv': after }, [week])).toEqual([])
})

it("names the new columns that have numbers in every run, until the import's own appears", async () => {
  const runs = new Runs()
  const grade = (columns: string, ann: string): Promise<string[]> =>
    runs.notes(
      { 'roster.csv': canvas(`Term grade (1),Essay (2),${columns}`, '', `,5,${ann}`, ''), 'week.csv': times },
      [week],
    )
  const note = [
    'The roster lacks the column that the import creates for 03-gossip, but has new ones with numbers: "Task (4)".',
  ]
  expect(await grade('Quiz (3)', '')).toEqual([])
  expect(await grade('Task (4)', '')).toEqual([])
  expect(await grade('Task (4)', '50')).toEqual(note)
  expect(await grade('Task (4)', '50')).toEqual(note)
  expect(await grade('Task (4),Peerlab gossip (5)', '50,10')).toEqual([])
})
