import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { ClassRuns } from '../support/class-runs.ts'
import { studentOf } from '../support/class-data.ts'
import { writeFiles } from '../support/class.ts'
import { freezeSheets, sheetOf } from '../support/exam-sheets.ts'
import { gossipWith } from '../support/graded-class.ts'

const talkOnly = 'roster: roster.csv\nassignments:\n  talk: { grades: talks.csv, outOf: 20 }\n'
const withLetters = `letters: { A: 85, B: 0 }\n${talkOnly}`

function canvas(columns: string, points: string, ann = '', bob = ''): string {
  return `Student,ID,Section,${columns}\nPoints Possible,,,${points}\nAnn,ann,A,${ann}\nBob,bob,A,${bob}\n`
}

function worksheet(first: number): string {
  const rows = ['ann', 'bob'].map((id, i) => `Participant ${first + i},${id},${id}@example.org,,,10,-,`)
  return [
    'Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (grade),Feedback comments',
    ...rows,
  ].join('\n')
}

/** Ann has 18 of 20 for the talk, and Bob has no grade. */
function createClass(roster: string): ClassRuns {
  const runs = new ClassRuns(roster)
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,18\n' })
  return runs
}

function unzip(runs: ClassRuns, path: string): Record<string, string> {
  const entries = Object.entries(unzipSync(readFileSync(runs.path(`grades/${path}`))))
  return Object.fromEntries(entries.map(([name, bytes]) => [name, Buffer.from(bytes).toString()]))
}

describe('the files to import', () => {
  it.each([
    [
      'brightspace',
      'Username,Talk Points Grade <Numeric MaxPoints:10>,End-of-Line Indicator\n#ann,,#\n#bob,,#',
      ['#ann,9,#', '#ann,90,#', '(letter grade) Text Grade,End-of-Line Indicator\r\n#ann,A,#'],
    ],
    [
      'blackboard',
      'Username,Availability,Talk [Total Pts: 10 Score] |7\nann,Yes,\nbob,Yes,',
      ['"ann","9"', '"ann","90"', '"ann","A"'],
    ],
  ])('have the scaled grade, the term grade, and the letter on %s', async (platform, roster, expected) => {
    const runs = createClass(roster)
    await runs.gradeFile(withLetters)
    const files = ['talk/gradebook', 'gradebook', 'letters'].map((stem) => runs.read(`${stem}-${platform}.csv`))
    expect(files).toEqual(expected.map((text) => expect.stringContaining(text)))
  })

  it("come from Moodle's worksheets, whose participant numbers also name the reports", async () => {
    const runs = createClass('id,name,email\nann,Ann,ann@example.org\nbob,Bob,bob@example.org')
    writeFiles(runs.path(''), { 'talk.csv': worksheet(31), 'term.csv': worksheet(41) })
    await runs.gradeFile(`termRoster: term.csv\n${withLetters.replace('outOf', 'roster: talk.csv, outOf')}`)
    expect(runs.column('talk/gradebook-moodle.csv', 'Grade')).toEqual(['9'])
    expect(runs.column('gradebook-moodle.csv', 'Grade')).toEqual(['9'])
    expect(Object.keys(unzip(runs, 'talk/reports.zip'))).toContain('Ann_31_assignsubmission_file_/report.html')
    expect(Object.keys(unzip(runs, 'reports.zip'))).toContain('Ann_41_assignsubmission_file_/report.html')
  })

  it('use the columns that the class file chooses, and no column that only contains the name', async () => {
    const runs = createClass(canvas('Short talk review (1),Speech (2),Total (3)', '5,40,50', ',,', ',,'))
    const file = talkOnly.replace('talk:', 'Short talk:')
    expect((await runs.gradeFile(file)).output).toContain('in a new column named "Peerlab Short talk"')
    await runs.gradeFile(`columns: { grade: Total (3), Short talk: Speech (2) }\n${file}`)
    expect(runs.column('Short talk/gradebook-canvas.csv', 'Speech (2)')).toEqual(['40', '36'])
    expect(runs.column('gradebook-canvas.csv', 'Total (3)')).toEqual(['50', '45'])
  })

  it("need a letter column on Canvas, because the import can't create one", async () => {
    const { output } = await createClass(canvas('Talk (1)', '20')).gradeFile(withLetters, { dryRun: true })
    expect(output.match(/^.*import letters[^.]*/gm)).toEqual(["Term grade: Canvas can't import letters yet"])
  })

  it('come with a warning for each column that Canvas would ignore', async () => {
    const runs = createClass(canvas('Final Grade (1),Gossip: Current Score (2),Final talk (3)', '5,5,5', ',,', ',,'))
    writeFiles(runs.path('week'), { 'ann/gossip.ts': gossipWith('deliver') })
    const columns = 'columns: { grade: Final Grade (1), talk: Final talk (3), 03-gossip: "Gossip: Current Score (2)" }'
    const week = '  week: { labs: [03-gossip], submissions: week }'
    const { output } = await runs.gradeFile(`${columns}\n${talkOnly}${week}`, { dryRun: true })
    const fix = 'for its own totals. Use another name, and export again.'
    expect(output.match(/.*won't import.*/g)).toEqual([
      `week: The platform won't import "Gossip: Current Score (2)", because it reserves "Current Score" ${fix}`,
      `Term grade: The platform won't import "Final Grade (1)", because it reserves "Final Grade" ${fix}`,
    ])
  })

  it("don't put a lab in the column of an assignment that mentions its topic", async () => {
    const runs = createClass(canvas('Gossip talk (1)', '20'))
    writeFiles(runs.path('week'), { 'ann/gossip.ts': gossipWith('deliver') })
    await runs.gradeFile(`${talkOnly.replace('talk:', 'gossip talk:')}  week: { labs: [03-gossip], submissions: week }`)
    expect(runs.read('week/gradebook-canvas.csv')).toContain('Section,Peerlab gossip\r\n')
  })
})

describe('a command that ends early', () => {
  it("doesn't store the manual grade if it can't write the results", async () => {
    const runs = createClass('id\nann\n')
    await runs.gradeFile(talkOnly)
    // Peerlab can't read a directory where it expects a page.
    mkdirSync(runs.path('grades/oral-exams.html'))
    await expect(runs.set('ann', '5', 'talk')).rejects.toThrow('EISDIR')
    rmSync(runs.path('grades/oral-exams.html'), { recursive: true })
    await runs.gradeFile()
    expect(runs.byId('grade')).toEqual({ ann: '90' })
  })

  it('leaves temporary copies of our files only until the next run', async () => {
    const runs = createClass('id\nann\n')
    await runs.gradeFile(talkOnly)
    const paths = ['.index.html.71.part', 'talk/reports/.ann.md.72.part', 'talk/.notes.txt.73.part']
    writeFiles(runs.out, Object.fromEntries(paths.map((path) => [path, 'half'])))
    await runs.gradeFile()
    expect(paths.filter((path) => existsSync(runs.path(`grades/${path}`)))).toEqual(['talk/.notes.txt.73.part'])
  })
})

describe("an assignment's directory", () => {
  it("goes away with the assignment's name, unless it holds the instructor's files", async () => {
    const runs = createClass('id\nann\n')
    writeFiles(runs.out, { 'talk/notes.txt': 'mine' })
    for (const name of ['talk', 'speech', 'lecture']) await runs.gradeFile(talkOnly.replace('talk:', `${name}:`))
    expect(readdirSync(runs.path('grades/talk'))).toEqual(['notes.txt'])
    expect(existsSync(runs.path('grades/speech'))).toBe(false)
  })

  it("never loses a file that the class file reads, even under one of our files' names", async () => {
    const runs = createClass('id\nann\n')
    writeFiles(runs.out, { 'talk/gradebook.csv': 'id,grade\nann,5\n' })
    const { output } = await runs.gradeFile(talkOnly.replace('talks.csv', 'grades/talk/gradebook.csv'))
    expect(output).toContain("Didn't write talk/gradebook.csv")
    expect(runs.read('talk/gradebook.csv')).toBe('id,grade\nann,5\n')
  })

  it('takes the place of a file with its name, which moves to the backups', async () => {
    const runs = createClass('id\nann\n')
    writeFiles(runs.out, { talk: 'mine' })
    await runs.gradeFile(talkOnly)
    expect(runs.read('backups/1/talk')).toBe('mine')
  })
})

it("neither a group's reports nor the term's go to the member who uploaded the group's work", async () => {
  const runs = createClass(canvas('talk (101)', '20').replace(',ann,', ',11,').replace(',bob,', ',12,'))
  writeFiles(runs.path(''), { 'week/ann_11_501_gossip.ts': gossipWith('deliver') })
  await runs.gradeFile(`${talkOnly}  week: { labs: [03-gossip], submissions: week, groups: { red: [Ann, Bob] } }`)
  expect(existsSync(runs.path('grades/week/reports.zip'))).toBe(false)
  expect(Object.keys(unzip(runs, 'reports.zip'))).toEqual([
    '11/report.html',
    '11/report.md',
    '12/report.html',
    '12/report.md',
  ])
})

describe('a graded exam', () => {
  const file = `roster: roster.csv
assignments:
  week: { labs: [03-gossip], submissions: week }
  midterm: { exam: [03-gossip], answers: midterm.csv }`
  const released = file.replace('midterm.csv', '$&, released: true')

  /** Ann's last answer is wrong, and Bob is absent. */
  function createExam(): ClassRuns {
    const runs = new ClassRuns(canvas('Midterm (5)', '1000'))
    const sheets = ['ann', 'bob'].map((id) => sheetOf(studentOf(id), 'ABCDE7'))
    freezeSheets({ out: runs.out, name: 'midterm' }, ...sheets)
    writeFiles(runs.path(''), {
      'week/ann/gossip.ts': gossipWith('deliver'),
      'midterm.csv': 'id,q1,q2,q3,q4,q5,q6\nann,a,B,C,D,E,4',
    })
    return runs
  }

  /** Lists the files for students that show an answer. */
  function listReviews(runs: ClassRuns, exam = 'midterm'): string[] {
    const files = ['', `${exam}/`, 'week/'].flatMap((prefix) => [
      ...Object.entries(unzip(runs, `${prefix}reports.zip`)).map(([name, text]) => [
        `${prefix}reports.zip/${name}`,
        text,
      ]),
      ...readdirSync(runs.path(`grades/${prefix}reports`))
        .map((name) => `${prefix}reports/${name}`)
        .map((path) => [path, runs.read(path)]),
    ])
    return files.filter(([, text]) => /Your answer|isCorrect/.test(text)).map(([path]) => path)
  }

  it('shows a student their own answers only while it is released', async () => {
    const runs = createExam()
    await runs.gradeFile(file)
    expect(listReviews(runs)).toEqual([])
    await runs.gradeFile(released)
    expect(runs.read('midterm/reports/ann.md')).toMatch(/Question 6: wrong[^#]*Your answer: 4\n- Right answer: 7/)
    expect(listReviews(runs).filter((path) => path.includes('ann') && !path.startsWith('week'))).toHaveLength(9)
    expect(listReviews(runs)).toHaveLength(9)
    await runs.gradeFile(released.replace('true', 'false'))
    expect(listReviews(runs)).toEqual([])
  })

  it('keeps its answers through a rename, a manual grade, and a merge', async () => {
    const runs = createExam()
    await runs.gradeFile(released)
    const renamed = released.replace('midterm:', 'exam-1:')
    await runs.gradeFile(renamed)
    await runs.set('ann', '90', 'exam-1')
    rmSync(runs.path('grades/exam-1'), { recursive: true })
    const folders = [runs.path('1'), runs.path('2')]
    for (const [i, out] of folders.entries()) await runs.gradeFile(renamed, { out, shard: `${i + 1}/2` })
    await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
    expect(listReviews(runs, 'exam-1')).toHaveLength(9)
    expect(runs.column('exam-1/gradebook.csv', 'q6_answer')).toEqual(['4', ''])
  })
})
