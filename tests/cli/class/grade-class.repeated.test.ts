/** A class that is graded again: nothing that was decided before is lost. */
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { readGrading } from '../../../cli/class/read-grading.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import type { GradingRequest } from '../../../cli/class/remembered.ts'
import { setMark } from '../../../cli/class/set-mark.ts'
import { lenientJudge, listening } from '../support/class.ts'
import { call } from '../support/peerlab.ts'
import { changed, gossipWith, writeClass, type Changes } from '../support/graded-class.ts'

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

async function grade(changes: Changes = {}): Promise<string> {
  const { context, said } = listening()
  await gradeClass(context, await readGrading(changed(request, changes)), () => lenientJudge())
  return said()
}

function set(student: string, points: string, why?: string, lab = 'gossip'): string {
  const { context, said } = listening()
  setMark(context, { student, lab, points, out: request.out, ...(why === undefined ? {} : { why }) })
  return said()
}

const read = (path: string, out = request.out): string => readFileSync(join(out, path), 'utf8')
/** By id: the score. */
const scores = (out = request.out): Record<string, string> =>
  Object.fromEntries(
    read('gradebook.csv', out)
      .split('\r\n')
      .slice(1, -1)
      .map((row) => row.split(','))
      .map((cells) => [cells[0]!, cells[4]!]),
  )

describe('a command that is repeated', () => {
  const rules = { due: '2026-11-30', late: '10%/day', lateMax: '50%' }
  const plain = { labs: undefined, roster: undefined }

  it('keeps its penalties, labs and roster where they are left out, and says so', async () => {
    await grade(rules)
    expect(scores()).toEqual({ ann: '8', bob: '10' })
    const said = await grade(plain)
    expect(said).toContain('--due 2026-11-30 --late 10%/day --late-max 50%. "none" ends one of them: --due none.')
    expect(scores()).toEqual({ ann: '8', bob: '10' })
    await grade({ ...plain, due: 'none' })
    expect(scores()).toEqual({ ann: '10', bob: '10' })
    await grade(plain)
    expect(scores()).toEqual({ ann: '10', bob: '10' })
  })

  it('asks for them where the submissions are others', async () => {
    await grade(rules)
    cpSync(request.submissions, join(folder, 'week-2'), { recursive: true })
    const other = { submissions: join(folder, 'week-2'), roster: request.roster! }
    await expect(grade(other)).rejects.toThrow('had --due 2026-11-30 --late 10%/day, and these are other submissions')
    await grade({ ...other, due: 'none', late: 'none' })
    expect(scores()).toEqual({ ann: '10', bob: '10' })
  })
})

describe('a mark that is set by hand', () => {
  it('stands in the report with its reason, and survives all that judges again', async () => {
    await grade({ due: '2026-11-30', late: '10%/day' })
    expect(set('ash, ann', '85', 'Shown to me <in the lab>')).toContain('Ann Ash (ann): 03-gossip has 85 points')
    const report = read('reports/ann.md')
    expect(report).toContain('85 of 100 points**, set by hand: Shown to me \\<in the lab\\>')
    expect(report).not.toContain('taken off')

    writeClass(folder, { 'ann/gossip.ts': gossipWith('spread') })
    await grade()
    expect(scores()).toEqual({ ann: '85', bob: '10' })
    await regradeClass(listening().context, { folder: request.out, task: 'deliver' }, () => lenientJudge())
    expect(scores()).toEqual({ ann: '85', bob: '10' })
    mergeClasses(listening().context, { folders: [request.out], out: join(folder, 'merged') })
    expect(scores(join(folder, 'merged'))).toEqual({ ann: '85', bob: '10' })

    set('ann', 'none')
    expect(scores()).toEqual({ ann: '12', bob: '10' })
  })

  it('may be all points of a lab, and is taken back for one lab alone', async () => {
    await grade({ labs: 'gossip,partitions', anyway: true })
    for (const lab of ['gossip', 'partitions']) set('ann', '100', 'shown', lab)
    expect(scores()['ann']).toBe('200')
    set('ann', 'none', undefined, 'partitions')
    expect(scores()['ann']).toBe('100')
  })

  it('is the last one that was set, in whichever order classes are merged', async () => {
    await grade()
    const other = join(folder, 'other')
    const merged = join(folder, 'merged')
    const setIn = (out: string, points: string, now: number): void =>
      setMark(listening().context, { student: 'ann', lab: 'gossip', points, out, why: 'shown' }, now)
    const merge = (...folders: readonly string[]): string | undefined => {
      mergeClasses(listening().context, { folders, out: merged })
      return scores(merged)['ann']
    }
    cpSync(request.out, other, { recursive: true })
    setIn(request.out, '60', 2)
    setIn(other, '50', 1)
    expect(merge(request.out, other)).toBe('60')
    expect(merge(other, request.out)).toBe('60')
    setIn(merged, '70', 3)
    expect(merge(request.out, other)).toBe('70')
  })

  it('is refused for nobody, for what is no number of its points, and without a reason; nothing changes then', async () => {
    await grade()
    expect(() => set('eve', '85', 'x')).toThrow('There is no student "eve"')
    expect(() => set('ann', '85', 'x', 'partitions')).toThrow('was not graded in 04-partitions')
    for (const points of ['101', 'good', '8 5', '85 %', '-1', '']) {
      expect(() => set('ann', points, 'x')).toThrow(`cannot be "${points}"`)
    }
    for (const why of [' ', undefined]) expect(() => set('ann', '85', why)).toThrow('needs a reason')
    expect(scores()).toEqual({ ann: '10', bob: '10' })
  })
})

describe('without --out, a mark is set', () => {
  const ended = async (cwd: string, points: string) =>
    call(['class', 'set', 'ann', 'gossip', points, '--why', 'shown'], { cwd: join(folder, cwd) })

  it('in the class that is here, under whichever name, and in none where there are several', async () => {
    expect(await ended('.', '50')).toMatchObject({ code: 2, stderr: expect.stringContaining('no graded class here') })
    await grade()
    cpSync(request.out, join(folder, 'other'), { recursive: true })
    for (const [cwd, points] of [
      ['marks', '51'],
      ['.', '52'],
    ] as const) {
      expect(await ended(cwd, points)).toMatchObject({ code: 0 })
      expect(scores()['ann']).toBe(points)
    }
    renameSync(request.out, join(folder, 'first'))
    const several = { code: 2, stderr: expect.stringMatching(/several classes here: (?:first|other)/) }
    expect(await ended('.', '53')).toMatchObject(several)
    rmSync(join(folder, 'other'), { recursive: true })
    expect(await ended('.', '54')).toMatchObject({ code: 0 })
    expect(scores(join(folder, 'first'))['ann']).toBe('54')
  })
})

describe('a class that the first release has graded', () => {
  const released = resolve(import.meta.dirname, '..', '..', 'released', '1ec9040', 'marks')

  it('takes a mark by hand, and keeps its penalties', async () => {
    cpSync(released, join(folder, 'old'), { recursive: true })
    request = { ...request, out: join(folder, 'old') }
    set('ann', '50', 'Agreed', '06a-multiaddr')
    expect(scores()).toEqual({ ann: '150', bob: '0' })
    expect(read('reports/ann.md')).toContain('set by hand: Agreed')
    await expect(grade({ roster: undefined })).rejects.toThrow('--roster FILE --key FILE, which is left out now')
    const said = await grade({ key: 'none' })
    expect(said).toContain('As in the last run: --due 2026-11-30T17:00:00.000Z --late 10%/day --late-max 100%')
    expect(existsSync(join(folder, 'old', 'reports.zip'))).toBe(true)
  })
})
