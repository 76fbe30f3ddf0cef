/** Tests `peerlab grade` with a fake grader. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ExecutionError } from '../../../cli/shared/failure.ts'
import { gradeLabs, type GradeOptions } from '../../../cli/labs/grade-labs.ts'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { CompilerUnavailable } from '../../../cli/grading/lab-program.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { Output } from '../../../cli/shared/output.ts'
import { validateReport } from '../grading/formats/schemas.ts'
import { captureOutput, reportOf, writeFiles } from '../support/class.ts'

let dir: string
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'peerlab-grade-labs-'))))
afterEach(() => rmSync(dir, { recursive: true }))

interface TestOptions extends GradeOptions {
  /** The ID of a lab whose first task fails. */
  readonly failing?: string
  /** The ID of a lab for which the grader throws. */
  readonly broken?: string
  /** The error that it throws. */
  readonly thrown?: Error
  readonly isTerminal?: boolean
}

async function grade(
  labs: readonly string[],
  { failing, broken, thrown, isTerminal = false, ...options }: TestOptions = {},
) {
  const submissions = new Map<string, Submission>()
  const grader = vi.spyOn(Grader.prototype, 'grade').mockImplementation(async (manifest, submission) => {
    submissions.set(manifest.id, submission)
    if (manifest.id === broken) throw thrown ?? new Error('no\nmemory')
    const failed = { status: 'failed', message: '::error::wrong' } as const
    const verdicts = manifest.tasks.map(({ id: task }, i) =>
      i === 0 && manifest.id === failing ? { task, ...failed } : ({ task, status: 'passed' } as const),
    )
    return reportOf(manifest, verdicts)
  })
  const close = vi.spyOn(Grader.prototype, 'close')
  const on = vi.spyOn(process, 'on').mockReturnValue(process)
  const { context, said: output } = captureOutput()
  let progress = ''
  const stream = new Writable({ write: (text: Buffer, _, done) => ((progress += text.toString()), done()) })
  const err = Object.assign(new Output(stream, true), { isLive: isTerminal })
  try {
    const error = await gradeLabs({ ...context, err }, labs, options).catch((caught: unknown) => caught)
    const signals = on.mock.calls.map(([name]) => name)
    return {
      error,
      code: process.exitCode,
      stdout: output(),
      progress,
      submissions,
      closed: close.mock.calls.length,
      signals,
    }
  } finally {
    process.exitCode = undefined
    for (const spy of [grader, close, on]) spy.mockRestore()
  }
}

test('by default, grades each required lab that is worth points', async () => {
  const ids = readManifests().flatMap(({ id, graded, optional }) => (graded && !optional ? id : []))
  const { code, submissions, progress, signals } = await grade([])
  expect([...submissions.keys()]).toEqual(ids)
  expect(code).toBe(0)
  expect(progress).toBe('')
  expect(signals).toContain('SIGINT')
})

test('passes the directory and the request for questions to the grader', async () => {
  const { submissions } = await grade([foldersOf('03-gossip').work], { submission: dir, questions: true })
  expect([...submissions]).toEqual([['03-gossip', { folder: dir, questions: true }]])
})

test.each([
  [{}, 1],
  [{ json: true }, 1],
  [{ format: 'junit' }, 1],
  [{ format: 'csv' }, 0],
])(
  "a failed task gives a nonzero exit code unless a grading platform's report format is requested: %j",
  async (options, code) => {
    expect((await grade(['hello', 'gossip'], { ...options, failing: '03-gossip' })).code).toBe(code)
    expect((await grade(['hello', 'gossip'], options)).code).toBe(0)
  },
)

test('prints no other output when JSON or a report is written to stdout', async () => {
  expect(JSON.parse((await grade(['hello', 'gossip'], { json: true })).stdout)).toMatchObject([
    { lab: '00-hello' },
    { score: 100 },
  ])
  expect((await grade(['hello', 'gossip'], { format: 'csv' })).stdout).toMatch(/^id,.*\r\n.*\r\n$/)
  expect((await grade(['gossip'])).stdout).not.toContain('Questions')
})

test('escapes GitHub Actions workflow commands in student-supplied text when writing a report file', async () => {
  const out = join(dir, 'report.xml')
  expect((await grade(['gossip'], { failing: '03-gossip' })).stdout).toMatch(/^ *::error::wrong/m)
  const { stdout } = await grade(['gossip'], { failing: '03-gossip', format: 'junit', out })
  expect(stdout).toContain('wrong')
  expect(stdout).not.toMatch(/^ *::error/m)
  expect(readFileSync(out, 'utf8')).toContain('<failure')
})

test("if the grader fails on one lab, prints the other labs' scores but writes no report", async () => {
  const out = join(dir, 'report.xml')
  const { error, stdout, closed } = await grade(['hello', 'gossip'], { broken: '00-hello', format: 'junit', out })
  expect(error).toBeInstanceOf(ExecutionError)
  expect(error).toHaveProperty('message', "Couldn't grade 00-hello on this machine: no memory.")
  expect(stdout.split('\n')[0]).toBe('03-gossip  100 of 100 points')
  expect(existsSync(out)).toBe(false)
  expect(closed).toBe(1)
  expect(await grade(['hello'], { broken: '00-hello' })).toMatchObject({ error, stdout: '' })
})

test('shows which lab is being graded on a terminal status line, and clears the line afterward', async () => {
  expect((await grade(['gossip'], { isTerminal: true })).progress).toBe('\rGrading 03-gossip …\r\u001b[K')
})

test('says which of several versions was graded', async () => {
  writeFiles(dir, { 'gossip.ts': 'a', 'labs/03-gossip/gossip.ts': 'b' })
  expect((await grade(['gossip'], { submission: dir })).stdout).toContain('graded gossip.ts instead of labs/03-gossip')
})

test('writes no report and exits with 1 if there are too many versions to compare', async () => {
  for (const name of 'abcdef') writeFiles(dir, { [`${name}/gossip.ts`]: name })
  const { error, stdout } = await grade(['gossip'], { submission: dir, format: 'csv' })
  expect(error).toMatchObject({ exitCode: 1, message: expect.stringContaining('found 6 versions') as unknown })
  expect(stdout).toBe('')
})

const withoutGo = { broken: '03-gossip', thrown: new CompilerUnavailable("Go isn't installed.", 'Install it.', 'go') }

test.each(['gradescope', 'prairielearn', 'exercism'] as const)(
  "the %s report tells the student and the instructor that a submission wasn't graded if its toolchain is missing",
  async (format) => {
    const out = join(dir, 'results.json')
    const { error, progress } = await grade(['gossip'], { ...withoutGo, format, out })
    expect(error).toBeUndefined()
    expect(progress).toContain("Go isn't installed")
    const text = readFileSync(out, 'utf8')
    expect(validateReport(format, JSON.parse(text))).toEqual([])
    expect(text).toMatch(/wasn't graded.*Students: ask your instructor to enable Go.*Instructors: .*--lang go/)
  },
)

test('a format whose log students can read gets no report if the toolchain is missing', async () => {
  const out = join(dir, 'result.json')
  const { error } = await grade(['gossip'], { ...withoutGo, format: 'github-classroom', out })
  expect(error).toMatchObject({ exitCode: 3, fix: expect.stringContaining('Students: ask your instructor') as unknown })
  expect(existsSync(out)).toBe(false)
})

test("a compiler's timeout produces no Gradescope report", async () => {
  const out = join(dir, 'results.json')
  const thrown = new CompilerUnavailable('The compiler took too long.', 'Try again.')
  expect((await grade(['gossip'], { ...withoutGo, thrown, format: 'gradescope', out })).error).toBeInstanceOf(
    ExecutionError,
  )
  expect(existsSync(out)).toBe(false)
})
