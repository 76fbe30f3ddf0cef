/** What the commands for a class say, how they end, and what they refuse. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Lock } from '../../../cli/shared/batch/lock.ts'
import type { ClassTerms } from '../../../cli/class/marks/class-terms.ts'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { HandInJudge, type Judge } from '../../../cli/class/judge.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { readGrading, readLabs } from '../../../cli/class/read-grading.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import { setMark } from '../../../cli/class/set-mark.ts'
import { ClassState, stateFile } from '../../../cli/class/history/state.ts'
import type { Context } from '../../../cli/shared/context.ts'
import { Grader } from '../../../cli/grading/grader.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { filesOf, gossip, lenientJudge, listening, reportOf } from '../support/class.ts'
import { handInOf, inLines, range, refusalOf, studentOf, termsOf } from '../support/class-data.ts'
import { changed, writeClass, type Changes } from '../support/graded-class.ts'

let folder: string
const at = (...path: string[]): string => join(folder, ...path)
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'peerlab-commands-'))))
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** Runs a command, which must leave no lock and no listener for signals. */
async function run(command: (context: Context) => unknown) {
  const [out, err] = [listening(), listening()]
  const listeners = process.listenerCount('SIGINT')
  let refusal = ''
  try {
    await command({ ...out.context, err: err.context.err })
  } catch (error) {
    refusal = inLines(error)
  }
  const code = process.exitCode
  process.exitCode = undefined
  expect(process.listenerCount('SIGINT')).toEqual(listeners)
  expect(existsSync(at('marks', `${stateFile}.lock`))).toBe(false)
  return { out: out.said(), err: err.said(), code, refusal }
}

/** Writes a class without grading it. By submission: the status of its first task. */
function keep(
  name: string,
  terms: Partial<ClassTerms> | undefined,
  results: { [name: string]: TaskVerdict['status'] } = {},
): string {
  mkdirSync(at(name), { recursive: true })
  const state = ClassState.open(at(name, stateFile), { make: true })
  if (terms !== undefined) state.terms = termsOf({ submissions: Object.keys(results), ...terms })
  state.setHandIns(Object.keys(results).map((submission) => handInOf(submission)))
  state.setResults(
    Object.entries(results).map(([submission, status]) => ({
      submission,
      digest: '',
      report: reportOf(gossip, [{ task: 'deliver', status }]),
    })),
  )
  state.close()
  return at(name)
}

/** While it judges, a different process takes the lock of the class. */
async function withLostLock<T>(command: (judge: Judge) => Promise<T>): Promise<T> {
  const lock = at('marks', `${stateFile}.lock`)
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  try {
    return await command(lenientJudge(() => (rmSync(lock, { force: true }), void vi.advanceTimersByTime(15_000))))
  } finally {
    vi.useRealTimers()
  }
}

describe('class grade', () => {
  const grade = (count: number, changes: Changes, judge: Judge = lenientJudge()) => {
    const request = writeClass(folder, Object.fromEntries(range(count).map((i) => [`s${i}/gossip.ts`, 'deliver'])))
    return run(async (context) =>
      gradeClass(context, await readGrading(changed(request, { jobs: '1', ...changes })), () => judge),
    )
  }

  it('prints only its result to stdout, and warns if there is no key', async () => {
    const { out, err, code } = await grade(1, {})
    expect(out).toBe(`1 part judged. Open ${at('marks', 'index.html')}\n`)
    expect(code).toBeUndefined()
    expect(err).toMatch(/\nLabs: 03-gossip\.\nWithout --key, .*\nResults go to .*marks, 1 part at a time\.\n$/)
  })

  it('asks about open marks unless --anyway is given, and has a judge of its own', async () => {
    const request = writeClass(folder, { 'ann/gossip.ts': 'a', 'bob/notes.md': '' })
    const dry = (changes: Changes) =>
      run(async (context) => gradeClass(context, await readGrading(changed(request, { dryRun: true, ...changes }))))
    expect(await dry({})).toMatchObject({ code: 1, err: '', out: expect.stringContaining('bob: 03-gossip') as string })
    expect((await dry({ anyway: true })).code).toBeUndefined()
    expect(existsSync(at('marks'))).toBe(false)
    // Without any file the real judge starts no process.
    rmSync(at('submissions', 'ann'), { recursive: true })
    expect((await dry({})).refusal).toMatch(/^No submission has work/)
    expect(await dry({ anyway: true, dryRun: false })).toMatchObject({
      code: undefined,
      refusal: '',
      out: expect.stringMatching(/^1 part judged/) as string,
    })
    const again = await run((context) => regradeClass(context, { folder: at('marks'), task: 'cost' }))
    expect(again.out).toContain('0 of 1 submission passed')
  })

  it('of a shard writes no reports, and says how to merge', async () => {
    writeFileSync(at('key'), 'x'.repeat(16))
    const { out, err } = await grade(5, { shard: '1/2', key: at('key') })
    expect(err).toMatch(/\nShard 1\/2 has [23] submissions\. Labs: 03-gossip\.\nResults go to/)
    expect(out).toEqual(expect.stringContaining('class merge'))
    expect(filesOf(at('marks'))).toEqual({})
  })

  it('names ten parts that could not be judged, each on one line, and ends with 3', async () => {
    const { err, code } = await grade(
      11,
      {},
      lenientJudge(() => Promise.reject(new Error('no memory\nat all'))),
    )
    expect(err).toMatch(/\n11 parts could not be judged.*\n(?: {2}"s\d+, 03-gossip: no memory"\n){10}To try them again/)
    expect(code).toBe(3)
  })

  it('writes no reports if it is stopped, or if it loses its lock', async () => {
    expect(
      await grade(
        1,
        {},
        lenientJudge(() => void process.emit('SIGTERM')),
      ),
    ).toMatchObject({ code: 143, out: '' })
    expect((await withLostLock((judge) => grade(1, {}, judge))).refusal).toMatch(/^Another process has taken over/)
    expect(filesOf(at('marks'))).toEqual({})
  })

  it.each<[Changes, string]>([
    [{ out: undefined }, 'needs a folder for its results'],
    [{ timeZone: 'Mars' }, '--time-zone cannot be "Mars"'],
    [{ encoding: 'morse' }, '--encoding cannot be "morse"'],
    [{ dateOrder: 'year-first' }, '--date-order cannot be "year-first"'],
    [{ due: 'friday' }, 'Invalid --due: "friday"'],
    [{ late: '1%/day' }, '--late needs to know when'],
  ])('refuses %j', async (changes, reason) => {
    await expect(readGrading(changed({ submissions: folder, out: at('marks') }, changes))).rejects.toThrow(reason)
  })

  it('needs no --due for --late if a student has a date of their own, and no --out for a dry run', async () => {
    const plan = async (extensions: string, changes: Changes) => {
      const request = writeClass(folder, { 'a/gossip.ts': 'deliver' }, `id,extension\nb,\na,${extensions}`)
      return readGrading(changed(request, { late: '1%/day', dryRun: true, out: undefined, ...changes }))
    }
    expect(await plan('2026-11-30', { jobs: '7' })).toMatchObject({ due: null, jobs: 7, dryRun: true })
    await expect(plan('3', {})).rejects.toThrow('--late needs to know when')
    const due = { due: '04/12/2026 10:00', dateOrder: 'month_first', timeZone: 'Asia/Tokyo' }
    expect((await plan('3', due)).due).toBe(Date.UTC(2026, 3, 12, 1))
    expect(readLabs(' gossip , hello').map(({ id }) => id)).toEqual(['00-hello', '03-gossip'])
  })
})

it('a judge of a class grades a copy that has only the hand-in, with its key, and removes the copy', async () => {
  const key = { bytes: new Uint8Array(32), id: '01234567' }
  const asked: { folder: string; files: object; tasks: unknown }[] = []
  const original = Reflect.get(Grader.prototype, 'grade')
  const grade = vi.spyOn(Grader.prototype, 'grade').mockImplementation(function (this: Grader, manifest, submission) {
    asked.push({ folder: submission.folder, files: filesOf(submission.folder), tasks: submission.tasks })
    return original.call(this, manifest, submission) // the lab's file is missing, so nothing starts
  })
  const close = vi.spyOn(Grader.prototype, 'close')
  try {
    const judge = new HandInJudge(key)
    const handIn = handInOf('ann', { files: [{ path: 'a/b/c.ts', text: 'mine' }] })
    const report = await judge.judge({
      manifest: gossip,
      handIn,
      tasks: ['cost'],
      signal: new AbortController().signal,
    })
    await judge.close()
    expect(asked).toMatchObject([{ files: { 'a/b/c.ts': 'mine' }, tasks: ['cost'] }])
    expect(report.terms.key).toEqual(key.id)
    expect(existsSync(asked[0]!.folder)).toBe(false)
    expect(close.mock.calls).toHaveLength(1)
  } finally {
    for (const spy of [grade, close]) spy.mockRestore()
  }
})

describe('class regrade', () => {
  const regrade = (request: object, judge: Judge = lenientJudge()) =>
    run((context) => regradeClass(context, { folder: at('marks'), task: 'deliver', ...request }, () => judge))

  it('shows each submission whose status changed, and its file has all of them in order', async () => {
    keep('marks', {}, { 'bob deliver': 'passed', cem: 'passed', ann: 'crashed', dan: 'failed' })
    const file = at('marks', 'regrade-03-gossip-deliver.csv')
    expect((await regrade({})).out.replace(/^ +| +(?= )/gm, '').split('\n')).toEqual([
      '03-gossip/deliver: 2 of 4 submissions passed before, 1 now.',
      ...['submission before after', 'ann crashed, 0 failed, 0', 'cem passed, 10 failed, 0'],
      ...[`2 submissions differ. All of them: ${file}`, ''],
    ])
    expect(readFileSync(file, 'utf8').match(/-?\d+(?=\r)/g)).toEqual(['0', '0', '-10', '0'])
    expect((await regrade({})).out).toMatch(/^.* 1 now\.\nNothing is different\./)
  })

  it('changes nothing if the judge fails, the lock is lost, or a key is given that the class did not have', async () => {
    keep('marks', {}, { ann: 'passed' })
    writeFileSync(at('key'), 'x'.repeat(16))
    const broken = lenientJudge(() => Promise.reject(new Error('no memory')))
    expect((await regrade({}, broken)).refusal).toMatch(/^ann could not be judged on this machine: no memory\n/)
    expect((await withLostLock((judge) => regrade({}, judge))).refusal).toMatch(/^Another process has taken over/)
    expect((await regrade({ key: at('key') })).refusal).toMatch(/^This class was graded without a key/)
    expect(filesOf(at('marks'))).toEqual({})
  })

  it('asks for the lab if two labs have the task, and lists the tasks if none has it', async () => {
    const all = readManifests().flatMap(({ id: lab, tasks }) => tasks.map(({ id }) => ({ lab, id })))
    const [one, other] = [...Map.groupBy(all, ({ id }) => id).values()].find(({ length }) => length > 1)!
    keep('marks', { labs: [one!.lab, other!.lab] })
    expect((await regrade({ task: one!.id })).refusal).toBe(
      `${one!.lab} and ${other!.lab} have a task "${one!.id}".\nSay which one: --lab ${one!.lab}`,
    )
    expect((await regrade({ task: 'x', lab: other!.lab })).refusal).toMatch(
      new RegExp(`There is ${other!.lab}: .*${one!.id}`),
    )
  })
})

it('a class that was never graded cannot be regraded, merged, or get a mark', async () => {
  const out = keep('marks', undefined)
  for (const command of [
    (context: Context) => regradeClass(context, { folder: out }),
    (context: Context) => mergeClasses(context, { folders: [out], out: at('all') }),
    (context: Context) => setMark(context, { student: 'ann', lab: 'gossip', points: '1', out }),
  ])
    expect((await run(command)).refusal).toContain('marks was never graded')
})

describe('class merge', () => {
  const merge = (folders: string[], out?: string) =>
    run((context) => mergeClasses(context, { folders, ...(out !== undefined && { out }) }))

  it('needs shards, and a different folder for the result', async () => {
    for (const out of [undefined, '']) expect((await merge(['a'], out)).refusal).toContain('needs a folder')
    expect((await merge([at('a'), at('marks')], at('marks'))).refusal).toContain('is one of the shards')
    expect((await merge([], at('marks'))).refusal).toContain('Name the folders')
  })

  it('refuses different verdicts on the same files, and names five submissions that are missing', async () => {
    const submissions = ['ann', ...'abcdefg']
    const [a, b] = [keep('a', { submissions }, { ann: 'failed' }), keep('b', { submissions }, { ann: 'crashed' })]
    expect((await merge([a, b], at('marks'))).refusal).toContain('different results for ann')
    expect((await merge([a], at('marks'))).refusal).toMatch(/^7 submissions of 8 .*: a, b, c, d, e and 2 more\.\n/)
  })

  it('makes a whole class, and asks nothing that the instructor already answered with --anyway', async () => {
    const terms = { shard: '1/2', roster: [studentOf('bob')], anyway: true }
    const { out, err, code } = await merge([keep('a', terms, { stranger: 'passed' })], at('marks'))
    expect(out).toBe(`1 part of 1 shard merged. Open ${at('marks', 'index.html')}\n`)
    expect(err).toBe('')
    expect(code).toBeUndefined()
    const state = ClassState.open(at('marks', stateFile))
    expect(state.terms).toEqual(termsOf({ ...terms, shard: '1/1', submissions: ['stranger'] }))
    state.close()
  })
})

describe('class set', () => {
  const set = (student: string, points: string) =>
    run((context) => setMark(context, { student, lab: 'gossip', points, why: ' shown ', out: at('marks') }))

  it('takes decimals, and says the total of that student', async () => {
    keep('marks', {}, { ann: 'failed', bob: 'passed' })
    expect((await set('BOB', '12,25')).out).toMatch(
      /^bob: 03-gossip has 12\.25 points, set by hand\. In all: 12\.25 of 100 points\.\n/,
    )
    expect(readFileSync(at('marks', 'reports', 'bob.json'), 'utf8')).toContain('"why": "shown"')
    expect((await set('bob', 'none')).out).toMatch(/^bob: 03-gossip has the judged points again\. In all: 10 of 100/)
  })

  it('is refused while the class is being graded', () => {
    const out = keep('marks', {}, { ann: 'failed' })
    const lock = Lock.take(join(out, stateFile), { work: 'grading', onLost: () => undefined })
    const signals = vi.spyOn(process, 'on').mockReturnValue(process)
    const refusal = refusalOf(() => setMark(listening().context, { student: 'ann', lab: 'gossip', points: '1', out }))
    signals.mockRestore()
    lock.release()
    expect(refusal).toMatch(/^Another grading writes to .*\nWait until it has finished, or stop it first\./)
  })

  it('lists the students that a name may mean, and an exact id always counts', async () => {
    const roster = [
      studentOf('a', { name: 'Ann Ash', group: 'b' }),
      studentOf('b', { name: 'Ann Ash' }),
      studentOf('c'),
    ]
    keep('marks', { roster, due: 1, asOf: 0 })
    expect((await set('Ann Ash', '1')).refusal).toMatch(
      /several students\.\nUse the id: Ann Ash \(a\), Ann Ash \(b\)\.$/,
    )
    expect((await set('x', '1')).refusal).toMatch(/Ann Ash \(b\), c\.$/)
    expect((await set('b', 'none')).out).toMatch(/^Ann Ash \(b\): .* In all: no mark yet\.\n/)
    expect(
      refusalOf(() => setMark(listening().context, { student: 'c', lab: 'gossip', points: '1', out: at('x') })),
    ).toContain('no graded class')
  })
})
