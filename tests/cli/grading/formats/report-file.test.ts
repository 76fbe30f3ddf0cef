import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ExecutionError, UsageError } from '../../../../cli/shared/failure.ts'
import { formats } from '../../../../cli/grading/formats/registry.ts'
import { createReportFile } from '../../../../cli/grading/formats/report-file.ts'
import { Output } from '../../../../cli/shared/output.ts'
import { call } from '../../support/peerlab.ts'
import { classroom50Environment } from './classroom50-environment.ts'
import { samples } from './sample-reports.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

let dir = ''
beforeEach(() => {
  dir = createTempDir()
})
afterEach(() => vi.unstubAllEnvs())

const reports = samples['a mixture']!

type ReportOptions = Partial<Parameters<typeof createReportFile>[0]>

function createReport(options: ReportOptions): ReturnType<typeof createReportFile> {
  const defaults = { format: undefined, out: undefined, json: false, submission: 'ada', labs: 1, environment: {} }
  return createReportFile({ ...defaults, ...options })
}

/** Writes a report and returns anything that was printed to stdout. */
function write(options: ReportOptions): string {
  let printed = ''
  const stream = { write: (text: string) => ((printed += text), true) } as unknown as NodeJS.WritableStream
  createReport(options)!.write(reports, { out: new Output(stream, true) })
  return printed
}

describe('ReportFile', () => {
  it.each(formats.map(({ id }) => id))('writes a %s report to the --out file without leaving temporary files', (id) => {
    const printed = write({ format: id, out: join(dir, 'report'), environment: classroom50Environment })
    expect(printed).toBe('')
    expect(readdirSync(dir)).toEqual(['report'])
    expect(readFileSync(join(dir, 'report'), 'utf8')).toMatch(/\n$/)
  })

  it("uses the platform's filename when --out is a directory", () => {
    write({ format: 'exercism', out: dir })
    write({ format: 'junit', out: `${dir}/` })
    expect(readdirSync(dir).sort()).toEqual(['junit.xml', 'results.json'])
  })

  it.each([
    ['gradescope', 'AUTOGRADER_ROOT'],
    ['prairielearn', 'GRADE_ROOT'],
  ])("creates the results directory for %s if it's missing", (format, variable) => {
    const printed = write({ format, environment: { [variable]: dir } })
    expect(printed).toBe('')
    expect(readdirSync(join(dir, 'results'))).toEqual(['results.json'])
  })

  it("writes Classroom 50's release page next to its report, over one that the student committed", () => {
    const cwd = vi.spyOn(process, 'cwd').mockReturnValue(dir)
    writeFileSync(join(dir, 'release-body.md'), 'Full points')
    write({ format: 'classroom50', environment: classroom50Environment })
    cwd.mockRestore()
    expect(readdirSync(dir).sort()).toEqual(['release-body.md', 'result.json'])
    expect(readFileSync(join(dir, 'release-body.md'), 'utf8')).toMatch(/^### 10 of \d+ points/)
  })

  it.skipIf(process.platform === 'win32')("doesn't follow a symlink in the student's checkout", () => {
    writeFileSync(join(dir, 'precious'), 'old')
    mkdirSync(join(dir, 'results'))
    symlinkSync(join(dir, 'precious'), join(dir, 'results', 'results.json'))
    write({ format: 'gradescope', environment: { AUTOGRADER_ROOT: dir } })
    expect(readFileSync(join(dir, 'precious'), 'utf8')).toBe('old')
    expect(readFileSync(join(dir, 'results', 'results.json'), 'utf8')).toContain('"score": 10')
  })

  it.skipIf(process.platform !== 'linux')('reports a full disk', () => {
    expect(() => write({ format: 'csv', out: '/dev/full' })).toThrow("Couldn't write /dev/full: the disk is full.")
  })

  it('appends to GITHUB_OUTPUT only for the GitHub Classroom format', () => {
    const output = join(dir, 'output')
    writeFileSync(output, 'other=1\n')
    write({ format: 'junit', environment: { GITHUB_OUTPUT: output } })
    expect(readFileSync(output, 'utf8')).toBe('other=1\n')
    write({ format: 'github-classroom', environment: { GITHUB_OUTPUT: output } })
    expect(readFileSync(output, 'utf8')).toMatch(/^other=1\nresult=[A-Za-z0-9+/]+=*\n$/)
  })
})

it('peerlab grade prints only the report when --out is omitted, and exits with 0 even if the file is missing', async () => {
  vi.stubEnv('GITHUB_OUTPUT', '')
  const args = ['grade', 'gossip', '03-gossip', '--submission', dir, '--format', 'github-classroom']
  const { code, stdout, stderr } = await call(args, { cwd: dir })
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  expect(JSON.parse(stdout)).toMatchObject({ status: 'error', max_score: 100 })
  expect(readdirSync(dir)).toEqual([])
})

describe('validating report options before grading', () => {
  it('fails if the parent of the results directory is missing', () => {
    const environment = { AUTOGRADER_ROOT: join(dir, 'not', 'there') }
    expect(() => createReport({ format: 'gradescope', environment })).toThrow(/not.there.results/)
    expect(readdirSync(dir)).toEqual([])
  })

  // Permissions don't stop root, so we use a path that isn't a real directory.
  it.skipIf(process.platform === 'win32')("fails if the destination isn't writable", () => {
    expect(() => createReport({ format: 'csv', out: '/dev/fd/grades.csv' })).toThrow(ExecutionError)
  })

  it('fails if the path of the results directory is an existing file', () => {
    writeFileSync(join(dir, 'results'), '')
    expect(() => createReport({ format: 'prairielearn', environment: { GRADE_ROOT: dir } })).toThrow(
      expect.objectContaining({
        message: `Couldn't write the report, because ${join(dir, 'results')} is a file rather than a directory.`,
        fix: 'Rename the file, or choose another path with --out.',
      }),
    )
  })

  it("fails if GITHUB_OUTPUT isn't a file", () => {
    expect(() => createReport({ format: 'github-classroom', environment: { GITHUB_OUTPUT: dir } })).toThrow(
      /GITHUB_OUTPUT/,
    )
  })

  it('rejects --out without --format, --json with --format, several labs for Exercism, and unknown formats', () => {
    for (const options of [
      { out: 'a' },
      { format: 'csv', json: true },
      { format: 'exercism', labs: 2 },
      { format: 'jnuit' },
    ]) {
      expect(() => createReport(options)).toThrow(UsageError)
    }
    expect(() => createReport({ format: 'jnuit' })).toThrow('Did you mean "junit"?')
  })
})

it('exits with code 3 without grading or writing anything if a required environment variable is missing', async () => {
  for (const [name, value] of Object.entries({ ...classroom50Environment, RELEASE_URL: '' })) vi.stubEnv(name, value)
  const { code, stdout, stderr } = await call(['grade', '03-gossip', '--format', 'classroom50'], { cwd: dir })
  expect({ code, stdout }).toEqual({ code: 3, stdout: '' })
  expect(stderr).toMatch(/^Error: Nothing was graded: the environment variable RELEASE_URL is not set\.\n.+\n$/)
  expect(readdirSync(dir)).toEqual([])
})

it.each([
  ['gradescope', { score: 0, tests: [{ output: 'No compiler', visibility: 'visible' }] }],
  ['exercism', { status: 'error', message: 'No compiler' }],
  ['prairielearn', { gradable: false, format_errors: ['No compiler'] }],
])("a %s report tells the student why there's no grade", (format, expected) => {
  const out = join(dir, 'results.json')
  expect(createReport({ format, out })!.writeNotGraded('No compiler')).toBe(true)
  expect(JSON.parse(readFileSync(out, 'utf8'))).toMatchObject(expected)
})
