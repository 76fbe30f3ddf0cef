import { describe, expect, it } from 'vitest'
import { ClassRuns, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { pageText } from '../../support/page-text.ts'

const week = 'week: { labs: [03-gossip], due: 2026-11-09, submissions: subs, roster: week.csv }'
const times = 'id,handed_in\nann,2026-11-01 10:00'
const canvas = (columns: string, points: string, ann: string, bob: string): string =>
  `Student,ID,Section,${columns}\nPoints Possible,,,${points}\nAnn,ann,A,${ann}\nBob,bob,A,${bob}`
const exported = (ann: string, bob: string): string => canvas('Gossip (1)', '20', ann, bob)

class Runs extends ClassRuns {
  async #output(files: Record<string, string>, assignments: string[], top = ''): Promise<string> {
    writeFiles(this.path(''), { 'subs/ann/gossip.ts': gossipWith('deliver'), ...files })
    const { output } = await this.gradeFile(
      `roster: roster.csv\ntimeZone: UTC\n${top}\nassignments: { ${assignments.join()} }`,
    )
    return output
  }

  /** Returns the students that the questions name, with what was found for each. */
  async asked(files: Record<string, string>): Promise<string[]> {
    return questionsIn(await this.#output(files, [week])).flatMap(({ items }) => items)
  }

  /** Returns the lines about the CSV files, without their advice. */
  async notes(files: Record<string, string>, assignments: string[], top = ''): Promise<string[]> {
    const lines = (await this.#output(files, assignments, top)).split('\n').filter((line) => /^\w+\.csv: /.test(line))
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
    expect(pageText(runs.read('index.html'))).toContain(expected[0])
  })

  it("include those of an exam's answers", async () => {
    const files = { 'roster.csv': 'id\nann', 'answers.csv': 'id,q1,q2,q3,q4,q5,q6,Bonus\nann,A,,,,,,1' }
    expect(await new Runs().notes(files, ['final: { exam: [03-gossip], answers: answers.csv }'])).toEqual([
      'answers.csv: Not reading "Bonus".',
    ])
  })
})

describe("an assignment's own roster", () => {
  const scale = ' (out of 20, but "class set" is out of 100)'
  it("names the students who lose a group from the class's", async () => {
    const roster = 'id,group\nann,red\nbob,red\ncem,'
    const files = { 'roster.csv': roster, 'week.csv': 'id,group\nann,\ncem,blue' }
    expect(await new Runs().notes(files, [week])).toEqual([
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

  const rival = (name: string, entry: string, ours: string): string[] => [
    `${name}: "${entry}" in roster.csv, and Peerlab has ${ours}${scale}`,
  ]

  it("asks about the instructor's entries in the class's export, but not about our own", async () => {
    const runs = new Runs()
    await runs.asked({ 'roster.csv': exported('', ''), 'week.csv': exported('', '') })
    expect(await runs.asked({ 'roster.csv': exported('2.00', 'EX') })).toEqual(rival('Bob (bob)', 'EX', 'no grade'))
    expect(await runs.asked({ 'week.csv': 'Student,ID,Section\nAnn,ann,' })).toEqual([])
    expect(runs.byId('week')).toEqual({ ann: '10', bob: '' })
  })

  it("accepts our earlier grade in the class's export, but asks in every run about another", async () => {
    const runs = new Runs()
    await runs.asked({ 'roster.csv': exported('', ''), 'week.csv': exported('', '') })
    expect(await runs.asked({ 'roster.csv': exported('2', ''), 'week.csv': exported('5', '') })).toEqual([])
    for (const _run of ['first', 'repeated'])
      expect(await runs.asked({ 'roster.csv': exported('7', '') })).toEqual(rival('Ann (ann)', '7', '2'))
  })

  it('asks in the first run, except about an excusal that the class file has too', async () => {
    const runs = new Runs()
    const files = { 'roster.csv': exported('EX', 'EX'), 'week.csv': exported('5', '') }
    await runs.notes(files, [week.replace(' }', ', excused: [bob] }')])
    expect(questionsIn((await runs.gradeFile()).output)).toMatchObject([{ items: rival('Ann (ann)', 'EX', '2') }])
  })
})

it("doesn't suspect a rename if only the assignment's export lacks the import's column", async () => {
  const runs = new Runs()
  const before = canvas('Essay (1),Quiz (2)', '', '5,', '')
  await runs.notes({ 'roster.csv': before, 'week.csv': before }, [week])
  const after = canvas('Essay (1),Peerlab gossip (3),Task (4)', '', '5,10,7', '')
  expect(await runs.asked({ 'roster.csv': after })).toEqual([])
})

it("asks about the numbers in a new column in every run, until the import's own appears", async () => {
  const runs = new Runs()
  const grade = (columns: string, ann: string): Promise<string[]> =>
    runs.asked({ 'roster.csv': canvas(`Term grade (1),Essay (2),${columns}`, '', `,5,${ann}`, ''), 'week.csv': times })
  expect(await grade('Quiz (3)', '')).toEqual([])
  expect(await grade('Task (4)', '')).toEqual([])
  expect(await grade('Task (4)', '50')).toEqual(['Ann (ann)'])
  expect(await grade('Task (4)', '50')).toEqual(['Ann (ann)'])
  expect(await grade('Task (4),Peerlab gossip (5)', '50,10')).toEqual([])
})
