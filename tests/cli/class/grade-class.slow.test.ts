/** Tests the output, exit codes, and input validation of the class commands. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { Lock } from '../../../cli/shared/batch/lock.ts'
import type { ClassSettings } from '../../../cli/class/grades/class-settings.ts'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { SandboxedGrader, type SubmissionGrader } from '../../../cli/class/submission-grader.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import { setManualGrade } from '../../../cli/class/set-grade.ts'
import { readStoredClass, stateFile } from '../../../cli/class/history/state.ts'
import type { Context } from '../../../cli/shared/context.ts'
import { Grader } from '../../../cli/grading/grader.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { filesOf, gossip, keywordGrader, captureOutput, reportOf } from '../support/class.ts'
import { writeOldClass } from '../support/old-class.ts'
import { labSubmissionOf, formatError, range, studentOf } from '../support/class-data.ts'
import { withOverrides, writeClass, type OptionOverrides } from '../support/graded-class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let folder: string
const at = (...path: string[]): string => join(folder, ...path)
beforeEach(() => void (folder = createTempDir()))

/** Runs a command and asserts that it leaves no lock file or signal listener behind. */
async function run(command: (context: Context) => unknown) {
  const out = captureOutput()
  const err = captureOutput()
  const listeners = process.listenerCount('SIGINT')
  let refusal = ''
  try {
    await command({ ...out.context, err: err.context.err })
  } catch (error) {
    refusal = formatError(error)
  }
  const code = process.exitCode
  process.exitCode = undefined
  expect(process.listenerCount('SIGINT')).toEqual(listeners)
  expect(existsSync(at('marks', `${stateFile}.lock`))).toBe(false)
  return { out: out.said(), err: err.said(), code, refusal }
}

/** Stores a class without running the grader. `results` maps each submission to the status of its first task. */
function storeClass(
  name: string,
  settings: Partial<ClassSettings> | undefined,
  results: { [name: string]: TaskVerdict['status'] } = {},
): string {
  const work = Object.entries(results).map(([submission, status]) => ({
    ...labSubmissionOf(submission),
    report: reportOf(gossip, [{ task: 'deliver', status }]),
  }))
  writeOldClass(at(name), settings, work)
  return at(name)
}

/** Runs a command with a grader that simulates another process taking over the lock. */
async function withLostLock<T>(command: (grader: SubmissionGrader) => Promise<T>): Promise<T> {
  const lock = at('marks', `${stateFile}.lock`)
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  try {
    return await command(keywordGrader(() => (rmSync(lock, { force: true }), void vi.advanceTimersByTime(15_000))))
  } finally {
    vi.useRealTimers()
  }
}

describe('class grade', () => {
  const grade = (count: number, changes: OptionOverrides, grader: SubmissionGrader = keywordGrader()) => {
    const request = writeClass(folder, Object.fromEntries(range(count).map((i) => [`s${i}/gossip.ts`, 'deliver'])))
    return run(async (context) =>
      gradeClass(context, await planGrading(withOverrides(request, { jobs: '1', ...changes })), () => grader),
    )
  }

  it('grading asks the instructor about an ambiguous submission unless --anyway is given', async () => {
    const request = writeClass(folder, { 'ann/gossip.ts': 'a', 'bob/notes.md': '' })
    const dry = (changes: OptionOverrides) =>
      run(async (context) =>
        gradeClass(context, await planGrading(withOverrides(request, { dryRun: true, ...changes }))),
      )
    expect(await dry({})).toMatchObject({
      code: 1,
      err: '',
      out: expect.stringContaining('bob: 03-gossip, in "bob": gossip.ts is missing (found notes.md)') as string,
    })
    expect((await dry({ anyway: true })).code).toBeUndefined()
    expect(existsSync(at('marks'))).toBe(false)
    // The real grader starts no process if there are no files.
    rmSync(at('submissions', 'ann'), { recursive: true })
    expect((await dry({})).refusal).toMatch(/^No submission contains work/)
    expect(await dry({ anyway: true, dryRun: false })).toMatchObject({
      code: undefined,
      refusal: '',
      out: expect.stringMatching(/^Graded 0 lab submissions\./) as string,
    })
    const again = await run((context) => regradeClass(context, { folder: at('marks'), task: 'cost' }))
    expect(again.out).toContain('0 of 1 submission passed')
  })

  it('writes no reports for a shard, and explains how to merge', async () => {
    writeFileSync(at('key'), 'x'.repeat(16))
    const { out, err } = await grade(5, { shard: '1/2', key: at('key') })
    expect(err).toMatch(/\nShard 1\/2 has [23] submissions\.\n$/)
    expect(out).toEqual(expect.stringContaining('class merge'))
    expect(filesOf(at('marks'))).toEqual({})
  })

  it('lists at most ten grader failures, one per line, and exits with code 3', async () => {
    const { err, code } = await grade(
      11,
      {},
      keywordGrader(() => Promise.reject(new Error('no memory\nat all'))),
    )
    expect(err).toMatch(/\n11 lab submissions couldn't be graded.*\n(?: {2}"s\d+, 03-gossip: no memory"\n){10}To retry/)
    expect(code).toBe(3)
  })

  it('grading writes no reports if it is interrupted or another process takes over its lock', async () => {
    expect(
      await grade(
        1,
        {},
        keywordGrader(() => void process.emit('SIGTERM')),
      ),
    ).toMatchObject({ code: 143, out: '' })
    expect((await withLostLock((grader) => grade(1, {}, grader))).refusal).toMatch(/^Another process took over/)
    expect(filesOf(at('marks'))).toEqual({})
  })

  it.each<[OptionOverrides, string]>([
    [{ out: undefined }, 'Missing required option --out'],
    [{ timeZone: 'Mars' }, 'Unknown time zone "Mars" for --time-zone'],
    [{ encoding: 'morse' }, 'Unknown encoding "morse" for --encoding'],
    [{ dateOrder: 'year-first' }, 'Invalid value "year-first" for --date-order'],
    [{ due: 'friday' }, 'Invalid --due: "friday"'],
    [{ late: '1%/day' }, '--late requires --due'],
  ])('rejects the options %j', async (changes, reason) => {
    await expect(planGrading(withOverrides({ submissions: folder, out: at('marks') }, changes))).rejects.toThrow(reason)
  })

  it('allows --late without --due if a student has a personal deadline, and --dry-run without --out', async () => {
    const plan = async (extensions: string, changes: OptionOverrides) => {
      const request = writeClass(folder, { 'a/gossip.ts': 'deliver' }, `id,extension\nb,\na,${extensions}`)
      return planGrading(withOverrides(request, { late: '1%/day', dryRun: true, out: undefined, ...changes }))
    }
    expect(await plan('2026-11-30', { jobs: '7' })).toMatchObject({
      term: { settings: { due: null } },
      jobs: 7,
      dryRun: true,
    })
    await expect(plan('3', {})).rejects.toThrow('--late requires --due')
    const due = { due: '04/12/2026 10:00', dateOrder: 'month_first', timeZone: 'Asia/Tokyo' }
    expect((await plan('3', due)).term.settings.due).toBe(Date.UTC(2026, 3, 12, 1))
  })
})

it('SandboxedGrader grades a temporary copy of only the submitted files, then deletes the copy', async () => {
  const key = { bytes: new Uint8Array(32), id: '01234567' }
  const calls: { folder: string; files: object; tasks: unknown }[] = []
  const original = Reflect.get(Grader.prototype, 'grade')
  const grade = vi.spyOn(Grader.prototype, 'grade').mockImplementation(function (this: Grader, manifest, submission) {
    calls.push({ folder: submission.folder, files: filesOf(submission.folder), tasks: submission.tasks })
    return original.call(this, manifest, submission) // The lab file is missing, so no sandbox starts.
  })
  const close = vi.spyOn(Grader.prototype, 'close')
  try {
    const grader = new SandboxedGrader(key)
    const labSubmission = labSubmissionOf('ann', { files: [{ path: 'a/b/c.ts', text: 'mine' }] })
    const report = await grader.grade({
      manifest: gossip,
      labSubmission,
      tasks: ['cost'],
      signal: new AbortController().signal,
    })
    await grader.close()
    expect(calls).toMatchObject([{ files: { 'a/b/c.ts': 'mine' }, tasks: ['cost'] }])
    expect(report.terms.key).toEqual(key.id)
    expect(existsSync(calls[0]!.folder)).toBe(false)
    expect(close.mock.calls).toHaveLength(1)
  } finally {
    for (const spy of [grade, close]) spy.mockRestore()
  }
})

describe('class regrade', () => {
  const regrade = (request: object, grader: SubmissionGrader = keywordGrader()) =>
    run((context) => regradeClass(context, { folder: at('marks'), task: 'deliver', ...request }, () => grader))

  it('regrading prints the submissions whose status changed, and writes all submissions to a sorted CSV file', async () => {
    storeClass('marks', {}, { 'bob deliver': 'passed', cem: 'passed', ann: 'crashed', '=dan': 'failed' })
    const file = at('marks', 'regrade-03-gossip-deliver.csv')
    const lines = (await regrade({})).out.replace(/^ +| +(?= )/gm, '').split('\n')
    expect(lines).toContain('Grades that changed: cem: 10 → 0')
    expect(lines.slice(0, 5)).toEqual([
      '03-gossip/deliver: 1 of 4 submissions passed (previously 2).',
      ...['submission before after', 'ann crashed, 0 failed, 0', 'cem passed, 10 failed, 0'],
      `2 results changed. For the full list, see ${file}`,
    ])
    expect(readFileSync(file, 'utf8').split('\r\n')).toEqual([
      'submission,before,points_before,after,points_after,difference',
      "'=dan,failed,0,failed,0,0",
      'ann,crashed,0,failed,0,0',
      'bob deliver,passed,10,passed,10,0',
      'cem,passed,10,failed,0,-10',
      '',
    ])
    expect((await regrade({})).out).toMatch(/^.*: 1 of 4 submissions passed .*\nNo results changed\./)
  })

  it('regrading changes nothing if the grader fails, another process takes the lock, or a grading key is unexpected', async () => {
    storeClass('marks', {}, { ann: 'passed' })
    writeFileSync(at('key'), 'x'.repeat(16))
    const broken = keywordGrader(() => Promise.reject(new Error('no memory')))
    expect((await regrade({}, broken)).refusal).toMatch(/^Couldn't grade ann on this machine: no memory\n/)
    expect((await withLostLock((grader) => regrade({}, grader))).refusal).toMatch(/^Another process took over/)
    expect((await regrade({ key: at('key') })).refusal).toMatch(/^This class was graded without a key/)
    expect(filesOf(at('marks'))).toEqual({})
  })

  it('regrading asks for --lab if two labs have the task, and lists the available tasks if no lab has it', async () => {
    const all = readManifests().flatMap(({ id: lab, tasks }) => tasks.map(({ id }) => ({ lab, id })))
    const [one, other] = [...Map.groupBy(all, ({ id }) => id).values()].find(({ length }) => length > 1)!
    storeClass('marks', { labs: [one!.lab, other!.lab] })
    expect((await regrade({ task: one!.id })).refusal).toBe(
      `The task "${one!.id}" exists in ${one!.lab} and ${other!.lab}.\nChoose a lab, as in --lab ${one!.lab}.`,
    )
    expect((await regrade({ task: 'x', lab: other!.lab })).refusal).toMatch(
      new RegExp(`Choose a task from ${other!.lab}: .*${one!.id}`),
    )
  })
})

it('regrade, merge, and set all reject a class that has not been graded', async () => {
  const out = storeClass('marks', undefined)
  for (const command of [
    (context: Context) => regradeClass(context, { folder: out }),
    (context: Context) => mergeClasses(context, { folders: [out], out: at('all') }),
    (context: Context) => setManualGrade(context, { student: 'ann', lab: 'gossip', points: '1', out }),
  ])
    expect((await run(command)).refusal).toContain("marks hasn't been graded yet")
})

describe('class merge', () => {
  const merge = (folders: string[], out?: string) =>
    run((context) => mergeClasses(context, { folders, ...(out !== undefined && { out }) }))

  it('requires shard directories and a separate --out directory', async () => {
    for (const out of [undefined, ''])
      expect((await merge(['a'], out)).refusal).toContain('Missing required option --out')
    expect((await merge([at('a'), at('marks')], at('marks'))).refusal).toContain('is one of the shards')
    expect((await merge([], at('marks'))).refusal).toContain('No shard directories given')
  })

  it('rejects conflicting results for identical files, and lists at most five missing submissions', async () => {
    const submissions = ['ann', ...'abcdefg']
    const a = storeClass('a', { submissions }, { ann: 'failed' })
    const b = storeClass('b', { submissions }, { ann: 'crashed' })
    expect((await merge([a, b], at('marks'))).refusal).toContain('different results for ann')
    expect((await merge([a], at('marks'))).refusal).toMatch(
      /^These shards have no results for 7 of 8 submissions: a, b, c, d, e and 2 more\.\n/,
    )
    expect(existsSync(at('marks'))).toBe(false)
  })

  it('the merged class is saved without a shard number, and --anyway still applies to its unmatched submissions', async () => {
    const settings = { shard: '1/2', roster: [studentOf('bob')], anyway: true }
    const { out, err, code } = await merge([storeClass('a', settings, { stranger: 'passed' })], at('marks'))
    expect(out).toContain(
      `Merged 1 lab submission from 1 shard. To see the results, open ${at('marks', 'index.html')}\n`,
    )
    expect(out).toMatch(/Not asking, because of "anyway": .*\n {2}"stranger": no student in the roster has this name/)
    expect(err).toBe('')
    expect(code).toBeUndefined()
    expect(readStoredClass(at('marks')).settings).toMatchObject({
      ...settings,
      revisions: Object.fromEntries(readManifests().flatMap(({ id, revision }) => (revision ? [[id, 1]] : []))),
      shard: '1/1',
      submissions: ['stranger'],
    })
  })
})

describe('class set', () => {
  const set = (student: string, points: string) =>
    run((context) => setManualGrade(context, { student, lab: 'gossip', points, why: ' shown ', out: at('marks') }))

  it("accepts a fractional score and prints the student's new total", async () => {
    storeClass('marks', {}, { ann: 'failed', bob: 'passed' })
    expect((await set('BOB', '12,25')).out).toMatch(
      /^bob: set 03-gossip to 12\.25 points\. Total: 12\.25 of 100 points\.\n/,
    )
    expect(readFileSync(at('marks', 'reports', 'bob.json'), 'utf8')).toContain('"why": "shown"')
    expect((await set('bob', 'none')).out).toMatch(/^bob: removed the manual grade for 03-gossip\. Total: 10 of 100/)
  })

  it.each(['50', 'none'])('prints the manual grade that %s replaces, because no file keeps it', async (points) => {
    storeClass('marks', {}, { ann: 'failed', bob: 'passed' })
    await set('ann', '33')
    await set('bob', '77')
    expect((await set('bob', points)).out.split('\n')[1]).toBe(
      'That discards the earlier manual grade of 77, with the reason "shown".',
    )
  })

  it('fails while another process is grading the class', async () => {
    const out = storeClass('marks', {}, { ann: 'failed' })
    const lock = Lock.acquire(join(out, stateFile), { operation: 'grading', onLost: () => undefined })
    const signals = vi.spyOn(process, 'on').mockReturnValue(process)
    const refusal = await setManualGrade(captureOutput().context, {
      student: 'ann',
      lab: 'gossip',
      points: '1',
      out,
    }).catch(formatError)
    signals.mockRestore()
    lock.release()
    expect(refusal).toMatch(/^.* is locked by another grading run .*\nWait for it to finish, or stop it first\./)
  })

  it('lists the candidates for an ambiguous name, and always accepts an exact ID', async () => {
    const roster = [
      studentOf('a', { name: 'Ann Ash', group: 'b' }),
      studentOf('b', { name: 'Ann Ash' }),
      studentOf('c'),
    ]
    storeClass('marks', { roster, due: 1, asOf: 0 })
    expect((await set('Ann Ash', '1')).refusal).toMatch(
      /more than one student\.\nUse one of these students' IDs: Ann Ash \(a\), Ann Ash \(b\)\.$/,
    )
    expect((await set('x', '1')).refusal).toMatch(/Ann Ash \(b\), c\.$/)
    expect((await set('b', 'none')).out).toMatch(/^Ann Ash \(b\): .* Total: no grade yet\.\n/)
    await expect(
      setManualGrade(captureOutput().context, { student: 'c', lab: 'gossip', points: '1', out: at('x') }),
    ).rejects.toThrow('No grading results found')
  })
})
