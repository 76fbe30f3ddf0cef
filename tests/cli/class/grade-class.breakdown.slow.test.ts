/** A breakdown of the grader is never a mark. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import type { Judge } from '../../../cli/class/judge.ts'
import { readGrading } from '../../../cli/class/read-grading.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { lenientJudge, listening, reportOf, writeFiles } from '../support/class.ts'

const hello = findManifest('00-hello')
const temporary = process.env['TMPDIR']
let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerlab-class-test-'))
  for (const name of ['b', 'c']) {
    cpSync(foldersOf(hello.id).solution, join(folder, 'in', name), { recursive: true })
  }
})

afterEach(() => {
  process.exitCode = undefined
  if (temporary === undefined) delete process.env['TMPDIR']
  else process.env['TMPDIR'] = temporary
  rmSync(folder, { recursive: true, force: true })
})

async function grade(judge?: Judge): Promise<string> {
  const { context, said } = listening()
  const plan = await readGrading({
    submissions: join(folder, 'in'),
    out: join(folder, 'out'),
    labs: hello.id,
    jobs: '1',
  })
  await gradeClass(context, plan, judge && (() => judge))
  return said()
}

/** What each got in the one task; null = no mark. */
const results = (): unknown =>
  Object.fromEntries(
    readdirSync(join(folder, 'out/reports'))
      .filter((name) => name.endsWith('.json'))
      .map((name) => {
        const { labs } = JSON.parse(readFileSync(join(folder, 'out/reports', name), 'utf8')) as {
          readonly labs: readonly (LabReport | null)[]
        }
        return [name.slice(0, -5), labs[0]?.tasks[0]!.status ?? null]
      }),
  )

test('a file that breaks the bundler has 0 points, and harms nobody after it', async () => {
  writeFiles(join(folder, 'in'), { [`a/${hello.files[0]}`]: `export const Hello = (a) => ${'- '.repeat(10_000)}a` })
  await grade()
  expect(results()).toEqual({ a: 'crashed', b: 'passed', c: 'passed' })
  expect(readFileSync(join(folder, 'out/reports/a.md'), 'utf8')).toMatch(/cannot be bundled/)
})

test('where the machine cannot judge, nobody has a mark, and all are tried again', async () => {
  const judgeThere = process.env['TMPDIR']
  process.env['TMPDIR'] = join(folder, 'nowhere')
  expect(await grade()).toContain('2 parts could not be judged on this machine and got no marks')
  expect(process.exitCode).toBe(3)
  expect(results()).toEqual({ b: null, c: null })
  expect(readFileSync(join(folder, 'out/gradebook.csv'), 'utf8')).toContain('not judged yet, so no mark')
  if (judgeThere === undefined) delete process.env['TMPDIR']
  else process.env['TMPDIR'] = judgeThere
  await grade()
  expect(results()).toEqual({ b: 'passed', c: 'passed' })
})

test('zeros that older versions gave for a breakdown are judged again', async () => {
  const message = 'the grader could not judge it: The service is no longer running. This is no fault of the submission'
  const verdicts = hello.tasks.map(({ id }) => ({ task: id, status: 'missing', message }) as const)
  await grade({ judge: async () => reportOf(hello, verdicts), close: async () => undefined })
  const judge = lenientJudge()
  await grade(judge)
  expect(judge.judged).toEqual(['b', 'c'])
})
