/** Grading a class again must preserve the instructor's earlier options and manual grades. */
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import type { GradingRequest } from '../../../cli/class/grade-options.ts'
import { setManualGrade } from '../../../cli/class/set-grade.ts'
import { keywordGrader, captureOutput } from '../support/class.ts'
import { call } from '../support/peerlab.ts'
import { withOverrides, gossipWith, writeClass, type OptionOverrides } from '../support/graded-class.ts'

let folder: string
let request: GradingRequest & { readonly out: string }

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerlab-repeated-'))
  const roster = 'id,name,handed_in\nann,Ann Ash,2026-12-02T10:00Z\nbob,Bob Birch,2026-11-30T10:00Z\n'
  const files = { 'ann/gossip.ts': gossipWith('deliver'), 'bob/gossip.ts': gossipWith('deliver') }
  request = writeClass(folder, files, roster)
})
afterEach(() => {
  process.exitCode = undefined
  rmSync(folder, { recursive: true, force: true })
})

async function grade(changes: OptionOverrides = {}): Promise<string> {
  const { context, said } = captureOutput()
  await gradeClass(context, await planGrading(withOverrides(request, changes)), () => keywordGrader())
  return said()
}

function set(student: string, points: string, why?: string, lab = 'gossip'): string {
  const { context, said } = captureOutput()
  setManualGrade(context, { student, lab, points, out: request.out, ...(why === undefined ? {} : { why }) })
  return said()
}

const read = (path: string, out = request.out): string => readFileSync(join(out, path), 'utf8')
/** Returns the scores, keyed by student ID. */
const scores = (out = request.out): Record<string, string> =>
  Object.fromEntries(
    read('gradebook.csv', out)
      .split('\r\n')
      .slice(1, -1)
      .map((row) => row.split(','))
      .map((cells) => [cells[0]!, cells[4]!]),
  )

describe('rerunning class grade', () => {
  const rules = { due: '2026-11-30', late: '10%/day', lateMax: '50%' }
  const plain = { labs: undefined, roster: undefined }

  it('forgets a saved option that is set to "none"', async () => {
    await grade(rules)
    expect(scores()).toEqual({ ann: '8', bob: '10' })
    await grade({ ...plain, due: 'none' })
    expect(scores()).toEqual({ ann: '10', bob: '10' })
    await grade(plain)
    expect(scores()).toEqual({ ann: '10', bob: '10' })
  })

  it('asks the instructor to confirm the saved options when grading a different download', async () => {
    await grade(rules)
    cpSync(request.submissions, join(folder, 'week-2'), { recursive: true })
    const other = { submissions: join(folder, 'week-2'), roster: request.roster! }
    await expect(grade(other)).rejects.toThrow('used --due 2026-11-30 --late 10%/day, but for a different download')
    await grade({ ...other, due: 'none', late: 'none' })
    expect(scores()).toEqual({ ann: '10', bob: '10' })
  })
})

describe('a manual grade', () => {
  it('a manual grade appears in the report with its reason, and survives grading, regrading, and merging', async () => {
    await grade({ due: '2026-11-30', late: '10%/day' })
    expect(set('ash, ann', '85', 'Shown to me <in the lab>')).toContain('Ann Ash (ann): set 03-gossip to 85 points')
    const report = read('reports/ann.md')
    expect(report).toContain('85 of 100 points** (manual grade): Shown to me \\<in the lab\\>')
    expect(report).not.toContain('deducted')

    writeClass(folder, { 'ann/gossip.ts': gossipWith('spread') })
    await grade()
    expect(scores()).toEqual({ ann: '85', bob: '10' })
    await regradeClass(captureOutput().context, { folder: request.out, task: 'deliver' }, () => keywordGrader())
    expect(scores()).toEqual({ ann: '85', bob: '10' })
    mergeClasses(captureOutput().context, { folders: [request.out], out: join(folder, 'merged') })
    expect(scores(join(folder, 'merged'))).toEqual({ ann: '85', bob: '10' })

    set('ann', 'none')
    expect(scores()).toEqual({ ann: '12', bob: '10' })
  })

  it('a manual grade can award full points, and can be removed for a single lab', async () => {
    await grade({ labs: 'gossip,partitions', anyway: true })
    for (const lab of ['gossip', 'partitions']) set('ann', '100', 'shown', lab)
    expect(scores()['ann']).toBe('200')
    set('ann', 'none', undefined, 'partitions')
    expect(scores()['ann']).toBe('100')
  })

  it('keeps the later change to a manual grade regardless of the clocks and the order in which shards are merged', async () => {
    await grade()
    const other = join(folder, 'other')
    const merged = join(folder, 'merged')
    const setIn = (out: string, points: string, now: number): void =>
      setManualGrade(captureOutput().context, { student: 'ann', lab: 'gossip', points, out, why: 'shown' }, now)
    const merge = (...folders: readonly string[]): string | undefined => {
      mergeClasses(captureOutput().context, { folders, out: merged })
      return scores(merged)['ann']
    }
    setIn(request.out, '50', 2)
    cpSync(request.out, other, { recursive: true })
    setIn(request.out, '60', 1)
    expect(merge(request.out, other)).toBe('60')
    expect(merge(other, request.out)).toBe('60')
    setIn(merged, '70', 3)
    expect(merge(request.out, other)).toBe('70')
  })

  it('a manual grade is rejected for an unknown student or lab, invalid points, or a missing reason, and nothing changes', async () => {
    await grade()
    expect(() => set('eve', '85', 'x')).toThrow('No student matches "eve"')
    expect(() => set('ann', '85', 'x', 'partitions')).toThrow("04-partitions wasn't graded for this class")
    for (const points of ['101', 'good', '8 5', '85 %', '-1', '']) {
      expect(() => set('ann', points, 'x')).toThrow(`Invalid points "${points}"`)
    }
    for (const why of [' ', undefined]) expect(() => set('ann', '85', why)).toThrow('requires a reason')
    expect(scores()).toEqual({ ann: '10', bob: '10' })
  })
})

describe('class set without --out', () => {
  const runSet = async (cwd: string, points: string) =>
    call(['class', 'set', 'ann', 'gossip', points, '--why', 'shown'], { cwd: join(folder, cwd) })

  it('finds the results directory regardless of its name, but fails unless there is exactly one such directory', async () => {
    expect(await runSet('.', '50')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('No grading results found in the current directory'),
    })
    await grade()
    cpSync(request.out, join(folder, 'other'), { recursive: true })
    for (const [cwd, points] of [
      ['marks', '51'],
      ['.', '52'],
    ] as const) {
      expect(await runSet(cwd, points)).toMatchObject({ code: 0 })
      expect(scores()['ann']).toBe(points)
    }
    renameSync(request.out, join(folder, 'first'))
    const several = { code: 2, stderr: expect.stringMatching(/more than one results directory: (?:first|other)/) }
    expect(await runSet('.', '53')).toMatchObject(several)
    rmSync(join(folder, 'other'), { recursive: true })
    expect(await runSet('.', '54')).toMatchObject({ code: 0 })
    expect(scores(join(folder, 'first'))['ann']).toBe('54')
  })
})

describe('results from the first release', () => {
  const released = resolve(import.meta.dirname, '..', '..', 'released', '1ec9040', 'marks')

  it("a class graded by Peerlab's first release accepts a manual grade and keeps its late penalty", async () => {
    cpSync(released, join(folder, 'old'), { recursive: true })
    request = { ...request, out: join(folder, 'old') }
    set('ann', '50', 'Agreed', '06a-multiaddr')
    expect(scores()).toEqual({ ann: '150', bob: '0' })
    expect(read('reports/ann.md')).toContain('(manual grade): Agreed')
    await expect(grade({ roster: undefined })).rejects.toThrow(
      "--roster <file> --key <file>, which Peerlab can't restore",
    )
    const output = await grade({ key: 'none' })
    expect(output).toContain(
      'Reusing options from the previous run: --due 2026-11-30T17:00:00.000Z --late 10%/day --late-max 100%',
    )
    expect(existsSync(join(folder, 'old', 'reports.zip'))).toBe(true)
  })
})
