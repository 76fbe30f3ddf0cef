/** A grader failure must never be recorded as a student's grade. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import type { SubmissionGrader } from '../../../cli/class/submission-grader.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { captureOutput, writeFiles } from '../support/class.ts'

const hello = findManifest('00-hello')
const originalTmpdir = process.env['TMPDIR']
let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerlab-class-test-'))
  for (const name of ['b', 'c']) {
    cpSync(foldersOf(hello.id).solution, join(folder, 'in', name), { recursive: true })
  }
})

afterEach(() => {
  process.exitCode = undefined
  if (originalTmpdir === undefined) delete process.env['TMPDIR']
  else process.env['TMPDIR'] = originalTmpdir
  rmSync(folder, { recursive: true, force: true })
})

async function grade(grader?: SubmissionGrader): Promise<string> {
  const { context, said } = captureOutput()
  const plan = await planGrading({
    submissions: join(folder, 'in'),
    out: join(folder, 'out'),
    labs: hello.id,
    jobs: '1',
  })
  await gradeClass(context, plan, grader && (() => grader))
  return said()
}

/** Returns each student's status for the lab's only task, or null if they have no grade. */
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

test('gives 0 points to a file that crashes the bundler, without affecting later submissions', async () => {
  writeFiles(join(folder, 'in'), { [`a/${hello.files[0]}`]: `export const Hello = (a) => ${'- '.repeat(10_000)}a` })
  await grade()
  expect(results()).toEqual({ a: 'crashed', b: 'passed', c: 'passed' })
  expect(readFileSync(join(folder, 'out/reports/a.md'), 'utf8')).toMatch(
    /bundling hello\.ts exceeded the time or memory limit/,
  )
})

test('assigns no grades if the grader cannot run, and retries every submission on the next run', async () => {
  const previousTmpdir = process.env['TMPDIR']
  process.env['TMPDIR'] = join(folder, 'nowhere')
  expect(await grade()).toContain("2 lab submissions couldn't be graded on this machine")
  expect(process.exitCode).toBe(3)
  expect(results()).toEqual({ b: null, c: null })
  expect(readFileSync(join(folder, 'out/gradebook.csv'), 'utf8')).toContain('00-hello: not graded yet')
  if (previousTmpdir === undefined) delete process.env['TMPDIR']
  else process.env['TMPDIR'] = previousTmpdir
  await grade()
  expect(results()).toEqual({ b: 'passed', c: 'passed' })
})
