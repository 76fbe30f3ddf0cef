/** `peerlab grade` with a fake grader: which labs it judges, what it prints, and how it ends. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { CouldNotRun, WrongUse } from '../../../cli/shared/failure.ts'
import { gradeLabs, type GradeOptions } from '../../../cli/labs/grade-labs.ts'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { Output } from '../../../cli/shared/output.ts'
import { listening, reportOf } from '../support/class.ts'

let folder: string
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'peerlab-grade-labs-'))))
afterEach(() => rmSync(folder, { recursive: true }))

interface Setting extends GradeOptions {
  /** Its first task fails. */
  readonly failing?: string
  /** The grader fails in it. */
  readonly broken?: string
  readonly isTerminal?: boolean
}

async function grade(labs: readonly string[], { failing, broken, isTerminal = false, ...options }: Setting = {}) {
  const judged = new Map<string, Submission>()
  const grader = vi.spyOn(Grader.prototype, 'grade').mockImplementation(async (manifest, submission) => {
    judged.set(manifest.id, submission)
    if (manifest.id === broken) throw new Error('no\nmemory')
    const failed = { status: 'failed', message: '::error::wrong' } as const
    const verdicts = manifest.tasks.map(({ id: task }, i) =>
      i === 0 && manifest.id === failing ? { task, ...failed } : ({ task, status: 'passed' } as const),
    )
    return reportOf(manifest, verdicts)
  })
  const close = vi.spyOn(Grader.prototype, 'close')
  const on = vi.spyOn(process, 'on').mockReturnValue(process)
  const { context, said } = listening()
  let progress = ''
  const stream = new Writable({ write: (text: Buffer, _, done) => ((progress += text.toString()), done()) })
  const err = Object.assign(new Output(stream, true), { isLive: isTerminal })
  try {
    const error = await gradeLabs({ ...context, err }, labs, options).catch((thrown: unknown) => thrown)
    const signals = on.mock.calls.map(([name]) => name)
    return { error, code: process.exitCode, said: said(), progress, judged, closed: close.mock.calls.length, signals }
  } finally {
    process.exitCode = undefined
    for (const spy of [grader, close, on]) spy.mockRestore()
  }
}

test('without names it judges all graded labs in their own folders, and prints the total', async () => {
  const ids = readManifests().flatMap(({ id, graded }) => (graded ? id : []))
  const { code, said, judged, progress, closed, signals } = await grade([])
  expect([...judged]).toEqual(ids.map((id) => [id, { folder: foldersOf(id).work, questions: false }]))
  expect(code).toBe(0)
  expect(progress).toBe('')
  expect(closed).toBe(1)
  expect(signals).toContain('SIGINT')
  expect(said).toMatch(
    new RegExp(`Judged in isolation.*\ntotal {2}${100 * ids.length} of ${100 * ids.length} points\n$`),
  )
})

test('a lab may be named by its folder, and one lab has no total', async () => {
  const { said, judged } = await grade([foldersOf('03-gossip').work], { submission: folder, questions: true })
  expect([...judged]).toEqual([['03-gossip', { folder, questions: true }]])
  expect(said).not.toContain('total ')
})

test.each([
  [{}, 1],
  [{ json: true }, 1],
  [{ format: 'junit' }, 1],
  [{ format: 'csv' }, 0],
])(
  'one failed task in one of two labs decides the exit code, except in a report for a platform: %j',
  async (how, code) => {
    expect((await grade(['hello', 'gossip'], { ...how, failing: '03-gossip' })).code).toBe(code)
    expect((await grade(['hello', 'gossip'], how)).code).toBe(0)
  },
)

test('JSON and a report without a file are the only text that is printed', async () => {
  expect(JSON.parse((await grade(['hello', 'gossip'], { json: true })).said)).toMatchObject([
    { lab: '00-hello' },
    { score: 100 },
  ])
  expect((await grade(['hello', 'gossip'], { format: 'csv' })).said).toMatch(/^id,.*\r\n.*\r\n$/)
  expect((await grade(['gossip'])).said).not.toContain('Questions')
})

test('next to a report file, the printed text of a student is not a command for the CI', async () => {
  const out = join(folder, 'report.xml')
  expect((await grade(['gossip'], { failing: '03-gossip' })).said).toMatch(/^ *::error::wrong/m)
  const { said } = await grade(['gossip'], { failing: '03-gossip', format: 'junit', out })
  expect(said).toContain('wrong')
  expect(said).not.toMatch(/^ *::error/m)
  expect(readFileSync(out, 'utf8')).toContain('<failure')
})

test('if the grader fails in one lab, the others are shown, and there is no report', async () => {
  const out = join(folder, 'report.xml')
  const { error, said, closed } = await grade(['hello', 'gossip'], { broken: '00-hello', format: 'junit', out })
  expect(error).toBeInstanceOf(CouldNotRun)
  expect(error).toHaveProperty('message', '00-hello could not be judged on this machine: no memory.')
  expect(said.split('\n')[0]).toBe('03-gossip  100 of 100 points')
  expect(existsSync(out)).toBe(false)
  expect(closed).toBe(1)
  expect(await grade(['hello'], { broken: '00-hello' })).toMatchObject({ error, said: '' })
})

test('a terminal shows which lab is being judged, and the line is then erased', async () => {
  expect((await grade(['gossip'], { isTerminal: true })).progress).toBe('\rJudging 03-gossip …\r\u001b[K')
})

test('a wrong folder or key is refused before anything is judged', async () => {
  const file = join(folder, 'short')
  writeFileSync(file, 'short')
  for (const [labs, options, reason] of [
    [[folder], {}, 'is a folder outside of'],
    [[join(folder, 'none')], {}, 'There is no lab'],
    [['gossip'], { submission: join(folder, 'none') }, 'There is no folder'],
    [['gossip'], { submission: file }, 'is a file'],
    [['gossip'], { key: file }, 'has 5 bytes'],
  ] as const) {
    const { error, judged } = await grade(labs, options)
    expect(error).toBeInstanceOf(WrongUse)
    expect((error as Error).message).toEqual(expect.stringContaining(reason))
    expect(judged.size).toBe(0)
  }
})
