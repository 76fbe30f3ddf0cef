import { mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { requireStudents } from '../../../../cli/class/class-file/find-students.ts'
import { studentWithId } from '../../../../cli/class/roster/student.ts'
import { initClass } from '../../../../cli/class/class-file/init-class.ts'
import { readClassFile } from '../../../../cli/class/class-file/read-class-file.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { regradeClass } from '../../../../cli/class/regrade-class.ts'
import { withdraw } from '../../../../cli/class/withdraw.ts'
import { classHistoryFile } from '../../../../cli/labs/workspace/update-workspace.ts'
import { ClassRuns, questionIds } from '../../support/class-runs.ts'
import { keywordGrader, writeFiles } from '../../support/class.ts'
import { gossipWith, writeClass, type Files } from '../../support/graded-class.ts'

const file = `roster: roster.csv
timeZone: Europe/Berlin
late: { rate: 10%/day, max: 50% }
assignments:
  week-3: { labs: [03-gossip], due: 2026-11-09, submissions: 3/submissions, weight: 20 }
  week-4: { labs: [04-partitions], due: 2026-11-16, submissions: 4/submissions, weight: 30, extensions: { bob: 2 days } }
  talk: { grades: talks.csv, outOf: 20, weight: 50 }
`
const dated = (text: string, time: string): Files[string] => ({ text, time: Date.parse(`2026-11-${time}+01:00`) })

/** Ann scores 25, 15, and 90%. Bob scores 9 and 15, and has no grade for the talk. */
function createClass(): ClassRuns {
  const runs = new ClassRuns('id,name\nann,Ann Ash\nbob,Bob Birch\n')
  writeClass(runs.path('3'), {
    'ann/gossip.ts': dated(gossipWith('deliver', 'spread'), '09T23:59'),
    'lab_bob_attempt_2026-11-10-00-01-00_gossip.ts': gossipWith('deliver'),
  })
  writeClass(runs.path('4'), { 'ann/store.ts': dated('merge', '15T12:00'), 'bob/store.ts': dated('merge', '18T12:00') })
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,18\nbob,\n' })
  return runs
}
const grades = { ann: '54.5', bob: '12.6' }

describe('grading with a class file', () => {
  it('marks excused and pending assignments in the Markdown and JSON reports', async () => {
    const runs = createClass()
    await runs.gradeFile(file.replace('weight: 30', 'weight: 30, excused: [ann]'))
    expect(runs.read('reports/ann.md')).toContain('| week-4 | 30 |  | excused |\n| talk | 50 | 18 of 20 | 90% |')
    expect(runs.read('reports/ann.md')).not.toContain('## 04-partitions')
    expect(JSON.parse(runs.read('reports/bob.json'))).toMatchObject({
      grade: 12.6,
      gradedWeight: 50,
      assignments: [{ percent: 9 }, { name: 'week-4', weight: 30, score: 15 }, { name: 'talk', status: 'pending' }],
    })
  })

  it("names new work on last week's lab and grades it only once that assignment lists the download", async () => {
    const runs = createClass()
    writeClass(runs.path('4'), { 'bob/gossip.ts': dated(gossipWith('spread', 'repair'), '16T12:00') })
    expect((await runs.gradeFile(file)).output).toContain('week-4: Not grading the work on 03-gossip from bob.')
    expect(runs.byId('grade')).toEqual(grades)
    const listed = file.replace('3/submissions', '[3/submissions, 4/submissions]')
    // Only its file date says when it was submitted.
    await runs.answer(questionIds((await runs.gradeFile(listed)).output)[0])
    expect(runs.byId('week-3')).toEqual({ ann: '25', bob: '15' })
  })

  it('keeps a replaced version and its result while its assignment is removed and renamed', async () => {
    const runs = createClass()
    await runs.gradeFile(file)
    await runs.gradeFile(file.replace(/ +week-3.*\n/, ''))
    writeClass(runs.path('3'), { 'ann/gossip.ts': dated(gossipWith('once'), '12T12:00') })
    expect((await runs.gradeFile(file.replace('week-3', 'first'))).output).toContain('skipped 4 unchanged')
    expect(runs.byId('first')).toEqual({ ann: '25', bob: '9' })
  })

  it("asks nothing about a departed student's old uploads, and gives a newcomer 0", async () => {
    const runs = createClass()
    await runs.gradeFile(file)
    runs.setRoster('id,name\nann,Ann Ash\ncem,Cem Cedar\n')
    expect(await runs.gradeFile(file.replace('bob: 2 days', ''))).toMatchObject({ exitCode: 0 })
    expect(runs.byId('grade')).toEqual({ ann: '54.5', cem: '0' })
  })

  it("keeps a late submission's time if a second download repeats the code without one", async () => {
    const runs = createClass()
    writeClass(runs.path('again'), { 'ann/gossip.ts': dated(gossipWith('deliver', 'spread'), '01T12:00') })
    writeFiles(runs.path(''), { 'a.csv': 'id,handed_in\nann,2026-11-11 10:00', 'b.csv': 'id\nann' })
    await runs.gradeFile(file.replace('3/submissions', '[3/submissions, again/submissions], roster: [a.csv, b.csv]'))
    await runs.gradeFile()
    expect(runs.byId('week-3')).toEqual({ ann: '20', bob: '9' })
  })

  it('sets and withdraws grades by assignment', async () => {
    const runs = createClass()
    await runs.gradeFile(file)
    await runs.set('bob', '10', 'talk')
    await runs.gradeFile()
    await runs.run((context) => withdraw(context, { student: 'ann', lab: 'week-3', out: runs.path('class.yaml') }))
    expect(runs.byId('grade')).toEqual({ ann: '49.5', bob: '31.3' })
    expect((await runs.gradeFile(file.replace(/ +talk.*\n/, ''))).output).toContain("don't count: bob (10)")
    await runs.gradeFile(file.replace('talk:', 'demo:'))
    expect(runs.byId('demo')).toEqual({ ann: '90', bob: '50' })
  })

  it("keeps reading a renamed assignment's grades from the column with its old name", async () => {
    const runs = createClass()
    writeFiles(runs.path(''), { 'talks.csv': 'id,talk,score\nann,18,1\nbob,10,2' })
    await runs.gradeFile(file)
    await runs.gradeFile(file.replace('talk:', 'demo:'))
    await runs.gradeFile()
    expect(runs.byId('demo')).toEqual({ ann: '90', bob: '50' })
  })

  it('stops if the results directory has been renamed, unless the instructor starts over', async () => {
    const runs = createClass()
    await runs.gradeFile(file)
    renameSync(runs.out, runs.path('results'))
    await expect(runs.gradeFile()).rejects.toMatchObject({
      exitCode: 1,
      fix: expect.stringContaining('"out: results"'),
    })
    mkdirSync(runs.out)
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
  })

  it('names the unlisted files that a missing file may have been saved as', async () => {
    const { output } = await createClass().gradeFile(file.replace('talks.csv', 'talk.csv'), { dryRun: true })
    expect(output).toContain(
      "talk.csv, which doesn't exist yet. Its directory has talks.csv, which no assignment lists.",
    )
  })

  it('asks about an earlier attempt in the same upload, and grades it once the roster selects it', async () => {
    const runs = createClass()
    rmSync(runs.path('3/submissions/ann'), { recursive: true })
    writeClass(runs.path('3'), {
      'ann/Attempt 1/gossip.ts': dated(gossipWith('deliver', 'spread'), '08T12:00'),
      'ann/Attempt 2/gossip.ts': dated(gossipWith('deliver'), '09T12:00'),
    })
    expect(await runs.gradeFile(file)).toEqual({
      exitCode: 1,
      output: expect.stringContaining('Attempt 1/gossip.ts may hold work'),
    })
    writeFiles(runs.path(''), { '3.csv': 'id,submission\nann,ann/Attempt 1/gossip.ts' })
    expect(await runs.gradeFile(file.replace('3/submissions', '$&, roster: 3.csv'))).toMatchObject({ exitCode: 0 })
    expect(runs.byId('grade')).toEqual(grades)
  })

  it('keeps a regraded task in the weighted grade, with its late penalty', async () => {
    const runs = createClass()
    await runs.gradeFile(file)
    const grader = keywordGrader()
    const files = [{ path: 'gossip.ts', text: gossipWith('once') }]
    await runs.run((context) =>
      regradeClass(context, { folder: runs.path('class.yaml'), lab: '03-gossip', task: 'once' }, () => ({
        grade: (request) => grader.grade({ ...request, labSubmission: { ...request.labSubmission, files } }),
        close: () => grader.close(),
      })),
    )
    await runs.gradeFile()
    expect(runs.byId('grade')).toEqual({ ann: '56.5', bob: '16.2' })
  })

  it('gives the same grades in shards', async () => {
    const runs = createClass()
    const folders = [runs.path('a'), runs.path('b')]
    for (const [i, out] of folders.entries()) await runs.gradeFile(file, { out, shard: `${i + 1}/2` })
    await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
    expect(runs.byId('grade')).toEqual(grades)

    await runs.set('bob', '10', 'talk')
    rmSync(folders[0], { recursive: true })
    const renamed = file.replace('talk:', 'demo:')
    for (const [i, out] of folders.entries()) await runs.gradeFile(renamed, { out, shard: `${i + 1}/2` })
    await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
    expect(runs.byId('demo')).toEqual({ ann: '90', bob: '50' })
  })

  it("fills in each assignment's Moodle worksheet, and keeps a grade that was entered there", async () => {
    const runs = createClass()
    const worksheet = (week: number, bobsGrade: string): string =>
      'Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,Last modified (grade)\n' +
      `Participant ${week}1,Ann Ash,,,100,Yes,-\nParticipant ${week}2,Bob Birch,,${bobsGrade},100,Yes,-\n`
    writeFiles(runs.path(''), { '3.csv': worksheet(3, ''), '4.csv': worksheet(4, '9') })
    await runs.gradeFile(file.replace(/(\d)\/submissions/g, '$&, roster: $1.csv'))
    expect(runs.column('week-3/gradebook-moodle.csv', 'Grade')).toEqual(['25', '9'])
    expect(runs.byId('week-4')).toEqual({ ann: '15', bob: '9' })
  })

  it('rejects flags that would compete with the file', async () => {
    const runs = createClass()
    await expect(runs.gradeFile(file, { due: '2026-12-01' })).rejects.toThrow("--due can't be combined")
    await runs.gradeFile()
    await expect(runs.grade('3')).rejects.toThrow('These results belong to the class file')
  })

  it("suggests the file's keys instead of the flags that it rejects", async () => {
    const runs = createClass()
    runs.setRoster('id,name,Lab group\nann,Ann Ash,a\nbob,Bob Birch,b')
    expect((await runs.gradeFile(file, { dryRun: true })).output).toContain('use columns: { group: <its header> }')
    runs.setRoster('id\nann\nbob')
    await expect(runs.gradeFile(file.replace('03-gossip', '05-eclipse'))).rejects.toMatchObject({
      fix: expect.stringContaining('as in labs: ['),
    })
  })
})

describe('imported grades', () => {
  async function importTalks(csv: string): Promise<Record<string, string>> {
    const runs = createClass()
    writeFiles(runs.path(''), { 'talks.csv': csv })
    await runs.gradeFile(file.replace(/ +week.*\n/g, ''))
    return runs.byId('talk')
  }

  it.each([
    '\uFEFFName;Punkte\r\nBirch, Bob;0\r\nAnn Ash;17,5\r\n',
    'id,comment,talk\nANN,fine,87.5%\nbob,absent,0/20\n',
  ])('reads %j', async (csv) => {
    expect(await importTalks(csv)).toEqual({ ann: '87.5', bob: '0' })
  })

  it('says that a student of an earlier roster has left, rather than suggesting another ID', () => {
    const lookUp = () => requireStudents('s3', [studentWithId('s1')], [studentWithId('s3')])
    expect(lookUp).toThrow('"s3" is no longer on the roster.')
  })
})

describe('class init', () => {
  it('writes a file whose commented examples are valid, and never overwrites it', async () => {
    const runs = new ClassRuns()
    const path = runs.path('class.yaml')
    await runs.run((context) => initClass(context, { path }))
    writeFiles(runs.path(''), { 'class.yaml': readFileSync(path, 'utf8').replace(/^ {2}# (?= *[\w-]+:)/gm, '  ') })
    await expect(runs.run((context) => initClass(context, { path }))).rejects.toThrow('already exists')
    expect(readClassFile(path).assignments.map(({ kind }) => kind)).toEqual(['labs', 'labs', 'exam', 'imported'])
  })

  it('refuses a directory inside the student repository', async () => {
    const runs = new ClassRuns()
    writeFiles(runs.path('course'), { [classHistoryFile]: '{}' })
    await expect(runs.run((context) => initClass(context, { path: runs.path('course/private') }))).rejects.toThrow(
      'is the student repository',
    )
  })
})
