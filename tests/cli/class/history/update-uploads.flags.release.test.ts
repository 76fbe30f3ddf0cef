import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { gradeClass } from '../../../../cli/class/grade-class.ts'
import { matchRosters } from '../../../../cli/class/history/match-rosters.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { planGrading } from '../../../../cli/class/plan-grading.ts'
import { regradeClass } from '../../../../cli/class/regrade-class.ts'
import type { Student } from '../../../../cli/class/roster/student.ts'
import { withdraw } from '../../../../cli/class/withdraw.ts'
import { copyRelease } from '../../../released/releases.ts'
import { keywordGrader } from '../../support/class.ts'
import { studentOf } from '../../support/class-data.ts'
import { changesIn, ClassRuns } from '../../support/class-runs.ts'
import { gossipWith, type Files } from '../../support/graded-class.ts'
import { answer } from '../../support/platform-class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const firstRelease = resolve(import.meta.dirname, '../../../released/1ec9040')
const roster = 'id,name\nann,Ann Ash\nbob,Bob Birch\ncem,Cem Cedar\n'
const worth10 = gossipWith('deliver')
const worth25 = gossipWith('deliver', 'spread')
const onTime = { 'ann/gossip.ts': worth25, 'bob/gossip.ts': worth10 }
const late = { 'cem/gossip.ts': worth10 }
const onDay = (day: number, text: string): Files[string] => ({ text, time: Date.UTC(2026, 11, day) })

describe('grading a later download', () => {
  it('keeps the grades of students who are missing from the new download, and lists only the grade that changed', async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', onTime)
    const result = await runs.grade('late', late)
    expect(runs.scores).toEqual({ ann: '25', bob: '10', cem: '10' })
    expect(result.output).toContain("this download doesn't contain it: ann, bob (03-gossip)")
    expect(changesIn(result)).toEqual([expect.stringMatching(/Cem Cedar \(cem\): 0 → 10$/)])
    expect(changesIn(await runs.grade('late'))).toEqual([])
  })

  it('regrades code from earlier downloads when the grading key changes', async () => {
    const runs = new ClassRuns()
    await runs.grade('first', onTime)
    writeFileSync(runs.path('key'), 'x'.repeat(16))
    const { output } = await runs.grade('late', late, { key: runs.path('key') })
    expect(output).toContain('Graded 3 lab submissions. ')
    expect(runs.scores).toEqual({ ann: '25', bob: '10', cem: '10' })
  })

  it("keeps a student's work on a lab from an earlier download, even without --labs", async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', onTime, { labs: undefined })
    const result = await runs.grade('late', { 'ann/store.ts': 'merge', 'bob/store.ts': 'merge' }, { labs: undefined })
    expect(runs.scores).toEqual({ ann: '40', bob: '25', cem: '0' })
    expect(changesIn(result)).toContain('Ann Ash (ann): 25 → 40 (04-partitions: no grade → 15)')
  })

  it('a later download never lowers a grade, whether its version is newer or older', async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { 'ann/gossip.ts': onDay(2, worth25), 'bob/gossip.ts': onDay(2, worth25) })
    const { output } = await runs.grade('next', {
      'ann/gossip.ts': onDay(1, worth10),
      'bob/gossip.ts': onDay(3, worth10),
    })
    expect(runs.scores).toMatchObject({ ann: '25', bob: '25' })
    expect(output.match(/alone would give 10 points instead of 25/g)).toHaveLength(2)
  })

  it("regrading an old download doesn't restore a superseded file, even if both versions have the same file date", async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { 'ann/gossip.ts': onDay(1, worth10) })
    await runs.grade('next', { 'ann/gossip.ts': onDay(1, worth25) })
    await runs.grade('first')
    expect(runs.scores['ann']).toBe('25')
  })

  it('asks about a new submission that is unreadable, and keeps the earlier grade if told to', async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', onTime)
    const result = await runs.grade('next', { ...late, 'ann/work.zip': 'damaged' })
    expect([result.exitCode, runs.scores['ann']]).toEqual([1, ''])
    await answer(runs, result, 'keep')
    expect(runs.scores['ann']).toBe('25')
  })

  it('grading a later download reuses the saved --late-max option without asking for confirmation', async () => {
    const runs = new ClassRuns('id,handed_in\nann,2026-12-09T10:00Z\ncem,\n')
    const deadline = { due: '2026-11-30', late: '10%/day' }
    await runs.grade('first', { 'ann/gossip.ts': worth10 }, { ...deadline, lateMax: '20%' })
    await runs.grade('late', { 'cem/gossip.ts': onDay(0, worth10) }, deadline)
    expect(runs.scores).toEqual({ ann: '8', cem: '10' })
  })

  it('stops asking about an unknown submission once it is renamed', async () => {
    const runs = new ClassRuns(roster)
    expect(await runs.grade('first', { ...onTime, 'xyz/gossip.ts': worth10 })).toMatchObject({ exitCode: 1 })
    renameSync(runs.path('first/submissions/xyz'), runs.path('first/submissions/cem'))
    expect(await runs.grade('first')).toMatchObject({ exitCode: 0 })
  })

  it('follows renamed submissions without a roster, but not code that a later download repeats', async () => {
    const runs = new ClassRuns()
    await runs.grade('first', { 'ann/gossip.ts': onDay(1, worth25), 'bob/gossip.ts': worth10 })
    await runs.grade('first', { 'ann/gossip.ts': onDay(2, gossipWith('spread')) })
    await runs.set('bob', '90')
    for (const id of ['ann', 'bob'])
      renameSync(runs.path(`first/submissions/${id}`), runs.path(`first/submissions/${id}-2`))
    expect(changesIn(await runs.grade('first'))).toEqual([])
    await runs.grade('late', late)
    expect(runs.scores).toEqual({ 'ann-2': '25', 'bob-2': '90', cem: '10' })
  })

  it('restores a lab that --labs temporarily excluded', async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { ...onTime, 'ann/store.ts': 'merge' }, { labs: 'gossip,partitions' })
    expect((await runs.grade('late', late)).output).toContain('04-partitions are still stored')
    expect(runs.scores['ann']).toBe('25')
    await runs.grade('late', {}, { labs: 'gossip,partitions' })
    expect(runs.scores).toEqual({ ann: '40', bob: '10', cem: '10' })
  })

  it('refuses to overwrite a manual grade that was set while the download was being read', async () => {
    const runs = new ClassRuns()
    await runs.grade('first', onTime)
    const plan = await planGrading({ submissions: runs.path('first/submissions'), out: runs.out })
    await runs.set('ann', '90')
    await expect(runs.run((context) => gradeClass(context, plan))).rejects.toThrow('Another command changed')
  })
})

describe('class withdraw', () => {
  it.each([
    ['every lab', undefined, '0'],
    ['one lab', 'gossip', '15'],
  ])('permanently removes %s for one student', async (_, lab, score) => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { ...onTime, 'ann/store.ts': 'merge' }, { labs: 'gossip,partitions' })
    const result = await runs.run((context) => withdraw(context, { student: 'Ann Ash', lab, out: runs.out }))
    expect(result.output).toContain(`Ann Ash (ann): 40 → ${score}`)
    await runs.grade('late', late, { labs: undefined })
    expect(runs.scores).toEqual({ ann: score, bob: '10', cem: '10' })
  })

  it('removes the student and their report if there is no roster', async () => {
    const runs = new ClassRuns()
    await runs.grade('first', onTime)
    await runs.run((context) => withdraw(context, { student: 'ann', out: runs.out }))
    expect(runs.scores).toEqual({ bob: '10' })
    expect(existsSync(join(runs.out, 'reports/ann.md'))).toBe(false)
  })
})

describe('class merge', () => {
  async function gradeInShards(runs: ClassRuns, download: string, files: Files): Promise<void> {
    const folders = [1, 2].map((number) => runs.path(`${download}-${number}`))
    for (const [i, out] of folders.entries()) await runs.grade(download, files, { out, shard: `${i + 1}/2` })
    await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
  }

  it('keeps earlier work, and moves manual grades to new IDs', async () => {
    const runs = new ClassRuns(roster)
    await gradeInShards(runs, 'first', onTime)
    await runs.set('bob', '90')
    runs.setRoster(roster.replace('bob,', 'b2,'))
    await gradeInShards(runs, 'late', late)
    expect(runs.scores).toEqual({ ann: '25', b2: '90', cem: '10' })
  })

  it('keeps a result that was regraded after the first merge', async () => {
    const runs = new ClassRuns()
    await gradeInShards(runs, 'first', onTime)
    const lenient = keywordGrader()
    const failAll: typeof lenient.grade = async (request) => ({
      ...(await lenient.grade({ ...request, labSubmission: { ...request.labSubmission, files: [] } })),
      gradedAt: '2026-12-01T00:00:00.000Z',
    })
    const result = await runs.run((context) =>
      regradeClass(context, { folder: runs.out, task: 'spread' }, () => ({ ...lenient, grade: failAll })),
    )
    expect(changesIn(result)).toEqual([expect.stringMatching(/ann: 25 → 10$/)])
    await gradeInShards(runs, 'first', {})
    expect(runs.scores['ann']).toBe('10')
  })

  it("grading a new download into a shard's directory fails if that directory holds earlier work", async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', onTime, { shard: '1/2' })
    await expect(runs.grade('late', late, { shard: '1/2' })).rejects.toThrow('holds earlier work')
  })
})

describe('grading with a changed roster', () => {
  it('moves stored work and manual grades to the new IDs without reporting a change', async () => {
    const runs = new ClassRuns('login,email\nann,a@example.org\nbob,b@example.org\n')
    await runs.grade('first', onTime)
    await runs.set('bob', '90')
    runs.setRoster('email\na@example.org\nb@example.org\ncem@example.org\n')
    const result = await runs.grade('late', late)
    expect(runs.scores).toEqual({ 'a@example.org': '25', 'b@example.org': '90', 'cem@example.org': '10' })
    expect(changesIn(result)).toEqual([])
  })

  it('keeps a manual grade when a roster is added and removed again', async () => {
    const runs = new ClassRuns()
    await runs.grade('first', { 'Ann Ash/gossip.ts': worth10 })
    await runs.set('Ann Ash', '90')
    runs.setRoster('id,name\n17,Ann Ash\n')
    await runs.grade('first')
    expect(runs.scores).toEqual({ 17: '90' })
    await runs.grade('first', {}, { roster: 'none' })
    expect(runs.scores).toEqual({ 'Ann Ash': '90' })
  })

  it("mentions a dropped student's manual grade once, and restores the student's data if they re-enroll", async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', onTime)
    await runs.set('bob', '90')
    runs.setRoster('id,name\ncem,Cem Cedar\n')
    const result = await runs.grade('late', late)
    expect(result).toMatchObject({ exitCode: 0, output: expect.stringContaining('manual grade for 03-gossip: 90') })
    expect(await runs.grade('late')).toEqual({ exitCode: 0, output: expect.not.stringContaining('Bob') })
    expect(changesIn(result)).toContain('Ann Ash (ann): 25 → not in the gradebook')
    runs.setRoster(roster)
    expect(await runs.grade('late')).toMatchObject({ exitCode: 0 })
    expect(runs.scores).toEqual({ ann: '25', bob: '90', cem: '10' })
  })

  it("doesn't give a manual grade to a new student who reuses the same ID", async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', onTime)
    await runs.set('bob', '90')
    runs.setRoster(roster.replace('Bob Birch', 'Dan Dogwood'))
    expect(await runs.grade('late', late)).toMatchObject({ exitCode: 1 })
    expect(await runs.grade('late', {}, { anyway: true })).toMatchObject({ exitCode: 1 })
    expect(runs.scores['bob']).toBe('')
    runs.setRoster('id,name,formerly\nann,Ann Ash,\nbob,Dan Dogwood,none\ncem,Cem Cedar,')
    expect(await runs.grade('first')).toMatchObject({ exitCode: 0 })
    expect(runs.scores['bob']).toBe('0')
    await runs.grade('next', { 'bob/gossip.ts': gossipWith('spread') })
    expect(runs.scores['bob']).toBe('15')
  })

  it("keeps an earlier lab's extension while it's unclear who a student is", async () => {
    const runs = new ClassRuns('id,extension,handed_in\nann,,\nbob,2,2026-12-02T10:00Z')
    await runs.grade('first', { 'bob/gossip.ts': worth10 }, { due: '2026-12-01', late: '10%/day' })
    const next = { labs: 'gossip,partitions', due: '2026-12-20', late: '10%/day' }
    runs.setRoster('id\nann\nb2')
    expect(await runs.grade('next', { 'ann/store.ts': onDay(19, 'merge') }, next)).toMatchObject({ exitCode: 1 })
    runs.setRoster('id,formerly\nann,\nb2,bob')
    expect(await runs.grade('next', {}, next)).toMatchObject({ exitCode: 0 })
    expect(runs.scores).toEqual({ ann: '15', b2: '10' })
  })

  const row = (id: string, name: string, email = ''): Student => studentOf(id, { name, email })
  it.each<[string, Student[], Student[], Record<string, string>]>([
    [
      'rows are renumbered',
      [row('1', 'Ann Ash'), row('2', 'Ann Elm')],
      [row('1', 'Ann Elm'), row('2', 'Ann Ash')],
      { 1: '2', 2: '1' },
    ],
    ['a last name changes', [row('1', 'Ann Ash')], [row('1', 'Ann Elm')], { 1: '1' }],
    ['leading zeros are dropped', [row('0042', '')], [row('42', '')], { '0042': '42' }],
    [
      'a second student with the same name joins',
      [row('1', 'Ann Ash')],
      [row('2', 'Ann Ash'), row('3', 'Ann Ash')],
      {},
    ],
    [
      'a different student with the same name joins',
      [row('1', 'Ann Ash', 'a@example.org')],
      [row('2', 'Ann Ash', 'b@example.org')],
      {},
    ],
  ])('matchRosters() pairs up the same students in the old and new rosters when %s', (_, earlier, later, ids) => {
    expect(Object.fromEntries([...matchRosters(earlier, later)].map(([a, b]) => [a.id, b.id]))).toEqual(ids)
  })
})

describe('the results directory', () => {
  it("backs up an edited gradebook and the instructor's own file, and nothing else", async () => {
    const runs = new ClassRuns(roster)
    mkdirSync(runs.out)
    writeFileSync(join(runs.out, 'index.html'), 'my page')
    await runs.grade('first', onTime)
    writeFileSync(join(runs.out, 'gradebook.csv'), 'my edits')
    const { output } = await runs.grade('late', late)
    expect(runs.read('backups/1/index.html')).toBe('my page')
    expect(runs.read('backups/2/gradebook.csv')).toBe('my edits')
    expect(output).toMatch(/backups.2: gradebook\.csv\. /)
  })

  it('backs up a report that the instructor edited instead of deleting it when the student is removed', async () => {
    const runs = new ClassRuns()
    await runs.grade('first', onTime)
    writeFileSync(join(runs.out, 'reports/ann.md'), 'my notes')
    await runs.run((context) => withdraw(context, { student: 'ann', out: runs.out }))
    expect(runs.read('backups/1/reports/ann.md')).toBe('my notes')
  })

  it('refuses to overwrite the roster', async () => {
    const runs = new ClassRuns()
    mkdirSync(runs.out)
    const path = join(runs.out, 'gradebook.csv')
    writeFileSync(path, roster)
    await expect(runs.grade('first', onTime, { roster: path })).rejects.toThrow('would be overwritten')
  })

  it("doesn't treat starter code that the first release stored as a student's earlier work", async () => {
    const runs = new ClassRuns('id\nann\nbob\n')
    copyDirectory(join(firstRelease, 'marks'), runs.out)
    const dir = createTempDir()
    copyRelease('1ec9040', dir)
    const options = { submissions: join(dir, 'class-in'), labs: 'multiaddr', key: 'none', due: 'none' }
    expect((await runs.grade('unused', {}, options)).output).not.toMatch(/Keeping earlier work.*bob/)
  })

  it('regrading keeps student work that was stored by the first release', async () => {
    const runs = new ClassRuns('id\nann\nbob\ncem\n')
    copyDirectory(join(firstRelease, 'marks'), runs.out)
    const { output } = await runs.grade('late', late, { key: 'none', due: 'none' })
    expect(output).toMatch(/doesn't contain it: ann.* \(03-gossip\)/)
  })
})

describe('a corrupt archive submitted under a new name', () => {
  async function resubmit(day: number, options = {}) {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { 'ann/gossip.ts': onDay(2, worth25), 'bob/gossip.ts': worth10 })
    return { runs, ...(await runs.grade('next', { ...late, 'ann.zip': onDay(day, 'PK damaged') }, options)) }
  }

  it.each([1, 3])(
    'a corrupt archive from day %i raises a question beside work from day 2, because the best upload counts',
    async (day) => {
      const { runs, exitCode, output } = await resubmit(day)
      expect({ exitCode, score: runs.scores['ann'] }).toEqual({ exitCode: 1, score: '' })
      expect(output).toContain("couldn't open ann.zip")
      expect(output).toContain("doesn't contain it: bob (")
    },
  )

  it("a corrupt archive leaves the student's earlier grade in place with --anyway", async () => {
    expect((await resubmit(3, { anyway: true })).runs.scores['ann']).toBe('25')
  })

  it('a corrupt archive is never listed as earlier work', async () => {
    const { runs } = await resubmit(3)
    const { output } = await runs.grade('last', { ...late, 'bob/gossip.ts': worth10 })
    expect(output).toContain("doesn't contain it: ann (")
  })

  it('grading stops asking about a corrupt archive once the archive is deleted from the download', async () => {
    const { runs } = await resubmit(3)
    rmSync(runs.path('next'), { recursive: true })
    await runs.grade('next', { 'bob/gossip.ts': worth10 })
    expect(runs.scores['ann']).toBe('25')
  })
})
