/** The grader must return a complete report, no matter what a submission does. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import type { LabReport, TaskReport } from '../../../cli/grading/report.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { waitForExit, start } from '../support/peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const manifest = findManifest('03-gossip')
const solution = readFileSync(join(foldersOf('03-gossip').solution, 'gossip.ts'), 'utf8')

let dir = ''
beforeEach(() => {
  dir = createTempDir()
})

/** The tests share one grader, because each new one would have to load the checks again. */
const grader = new Grader()
afterAll(() => grader.close())

async function grade(source: string, overrides: Partial<Submission> = {}): Promise<LabReport> {
  writeFileSync(join(dir, 'gossip.ts'), source)
  return checkInvariants(await grader.grade(manifest, { folder: dir, timeout: 20_000, ...overrides }))
}

/** Patches the reference solution, and fails if the search string isn't found. */
function solutionWith(search: string, replacement: string): string {
  expect(solution).toContain(search)
  return solution.replace(search, () => replacement)
}

/** Asserts the invariants that every report must satisfy. */
function checkInvariants(report: LabReport): LabReport {
  expect(report.tasks.map(({ id }) => id)).toEqual(manifest.tasks.map(({ id }) => id))
  expect(report.max).toBe(100)
  expect(report.score).toBe(report.tasks.reduce((sum, { score }) => sum + score, 0))
  for (const { status, score, max } of report.tasks) expect(score).toBe(status === 'passed' ? max : 0)
  return report
}

function task({ tasks }: LabReport, id: string): TaskReport {
  return tasks.find((candidate) => candidate.id === id)!
}

function withoutTimes(report: LabReport): unknown {
  return JSON.parse(JSON.stringify(report, (key, value: unknown) => (/^(seconds|gradedAt)$/.test(key) ? 0 : value)))
}

const statuses = ({ tasks }: LabReport): string[] => [...new Set(tasks.map(({ status }) => status))]

test('a submission can have a byte order mark, CRLF line endings, enums, and parameter properties', async () => {
  const more = 'enum Kind { A }\nexport class Extra {\n  constructor(readonly kind = Kind.A) {}\n}\n'
  const report = await grade(`\uFEFF${solution}\n${more}`.replaceAll('\n', '\r\n'), { tasks: ['deliver'] })
  expect(task(report, 'deliver').status).toBe('passed')
})

test.skipIf(process.platform === 'win32')(
  'grading ignores a stray package.json and a source map comment, and rejects an import of a named pipe',
  async () => {
    writeFileSync(join(dir, 'package.json'), 'broken {')
    execFileSync('mkfifo', [join(dir, 'pipe')])
    const text = `${solution}\nconsole.log('from the top')\n//# sourceMappingURL=pipe`
    const report = await grade(text, { tasks: ['deliver'] })
    expect(task(report, 'deliver').status).toBe('passed')
    expect(report.output).toBe('from the top\n')
    execFileSync('mkfifo', [join(dir, 'pipe.ts')])
    expect(task(await grade(`import './pipe.ts'\n${solution}`), 'deliver').message).toMatch(/pipe\.ts is not a file/)
  },
)

describe('a submission that hangs or crashes', () => {
  test('a submission times out only in the tasks that reach its infinite loop, and another grader agrees exactly', async () => {
    const loops = solutionWith('  onTimer(): void {', '  onTimer(): void {\n    for (;;);')
    const overrides = { timeout: 2000, tasks: ['deliver', 'once', 'repair'] }
    const report = await grade(loops.replace('peer !== from', 'true'), overrides)
    expect(overrides.tasks.map((id) => task(report, id).status)).toEqual(['passed', 'failed', 'timed-out'])
    expect(task(report, 'repair').message).toMatch(/infinite loop in onTimer/)
    const serialGrader = new Grader({ concurrency: 1 })
    const other = await serialGrader.grade(manifest, { folder: dir, ...overrides }).finally(() => serialGrader.close())
    expect(withoutTimes(other)).toEqual(withoutTimes(report))
  })

  test('a submission times out if it has an infinite loop at the top level', async () => {
    const report = await grade(`for (;;);\n${solution}`, { timeout: 2000, tasks: ['deliver'] })
    expect(task(report, 'deliver').status).toBe('timed-out')
    expect(task(report, 'deliver').message).toMatch(/infinite loop at the top of the file/)
    expect(report.score).toBe(0)
  })

  test('a submission scores zero if it never finishes loading', async () => {
    const report = await grade(`await new Promise(() => {})\n${solution}`, { timeout: 2000, tasks: ['deliver'] })
    expect(['timed-out', 'crashed']).toContain(task(report, 'deliver').status)
    expect(report.score).toBe(0)
  })

  test('every task is marked as crashed if a submission calls process.exit while loading', async () => {
    const report = await grade(`process.exit(0)\n${solution}`)
    expect(report.score).toBe(0)
    expect(statuses(report)).toEqual(['crashed'])
  })

  test('a submission gets a hint about infinite loops if one handler sends a million messages', async () => {
    const head = '  #push(rumor: Rumor, from: Address | undefined): void {'
    const storm = `${head}\n    for (let i = 0; i < 1e6; i++) this.#host.send(this.#host.neighbors[0]!, rumor)`
    const spread = task(await grade(solutionWith(head, storm), { tasks: ['spread'] }), 'spread')
    expect(spread.status).toBe('crashed')
    expect(spread.message).toMatch(/more than 10000 actions.*Check for an infinite loop/)
  })

  test('a submission gets a memory error if it allocates without limit', async () => {
    const bomb = 'const all: unknown[] = []\nfor (;;) all.push(new Array(1e5).fill(0.5))'
    const report = await grade(`${bomb}\n${solution}`, { timeout: 60_000, tasks: ['deliver'] })
    expect(task(report, 'deliver')).toMatchObject({ status: 'crashed', score: 0 })
    expect(task(report, 'deliver').message).toMatch(/memory/)
  })

  test('the report advises removing async if a handler is asynchronous', async () => {
    const report = await grade(solutionWith('  onMessage(', '  async onMessage('), { tasks: ['deliver'] })
    expect(task(report, 'deliver').message).toMatch(/remove async and await/)
  })
})

describe("a submission that can't be graded", () => {
  test('reports a missing file and lists the files that exist', async () => {
    writeFileSync(join(dir, 'gosip.ts'), solution)
    const report = checkInvariants(await grader.grade(manifest, { folder: dir }))
    expect(statuses(report)).toEqual(['missing'])
    expect(report.tasks[0]?.message).toBe("couldn't find gossip.ts (the directory contains gosip.ts)")
  })

  test('reports a missing class and lists the actual exports', async () => {
    const report = await grade(solutionWith('class Gossip ', 'class Gosip '))
    expect(statuses(report)).toEqual(['missing'])
    expect(report.tasks[0]?.message).toMatch(/must export a class named Gossip, but it exports Gosip/)
  })
})

describe('a submission with a forbidden import', () => {
  const importError = /can't import ".*": a lab may import only "@peerlab\/engine\/lab" and files in its own directory/
  const engine = join(projectRoot, 'engine', 'protocols', 'gossip.ts').replaceAll('\\', '/')

  test.each([
    ['the engine package', "export { Gossip } from '@peerlab/engine'"],
    ['an absolute path', `export { Gossip } from "${engine}"`],
    ['a dynamic import', `export const Gossip = (await import("${engine}")).Gossip`],
    ['a Node module', "import { readFileSync } from 'node:fs'\nexport const Gossip = readFileSync"],
  ])('a submission is rejected if it uses %s', async (_how, source) => {
    const report = await grade(source)
    expect(report.score).toBe(0)
    expect(report.tasks[0]?.message).toMatch(importError)
  })

  test.skipIf(process.platform === 'win32')(
    'a submission is rejected if it imports through a symlink that leads out of its directory',
    async () => {
      symlinkSync(engine, join(dir, 'mine.ts'))
      const report = await grade("export { Gossip } from './mine.ts'")
      expect(report.score).toBe(0)
      expect(report.tasks[0]?.message).toMatch(importError)
    },
  )
})

/** Lists the PIDs of a process's running sandboxes. */
const sandboxesOf = (pid: number): string[] =>
  readdirSync('/proc').filter((id) => {
    try {
      return readFileSync(`/proc/${id}/cmdline`, 'utf8').includes(`peerlab-sandbox-${pid}-`)
    } catch {
      return false // The entry isn't a process, or the process has exited.
    }
  })

test.runIf(process.platform === 'linux')(
  'the grader stops immediately when canceled, and leaves no processes running after it is closed',
  async () => {
    writeFileSync(join(dir, 'gossip.ts'), solution)
    const freshGrader = new Grader({ concurrency: 2 })
    const controller = new AbortController()
    const onVerdict = (): void => controller.abort()
    const { tasks } = await freshGrader.grade(manifest, { folder: dir, signal: controller.signal, onVerdict })
    expect(tasks.filter(({ status }) => status !== 'missing')).toHaveLength(1)
    await freshGrader.warmUp()
    expect(sandboxesOf(process.pid)).not.toEqual([])
    await freshGrader.close()
    expect(sandboxesOf(process.pid)).toEqual([])
  },
)

test.runIf(process.platform === 'linux')(
  'kills a sandbox that is stuck in an infinite loop when the command is interrupted',
  async () => {
    writeFileSync(join(dir, 'gossip.ts'), `for (;;);\n${solution}`)
    const child = start(['grade', '03-gossip', '--submission', dir])
    const ended = waitForExit(child)
    await vi.waitUntil(() => sandboxesOf(child.pid!).length > 0, { timeout: 20_000 })
    child.kill('SIGINT')
    expect((await ended).code).toBe(130)
    await vi.waitUntil(() => sandboxesOf(child.pid!).length === 0, { timeout: 20_000 })
  },
)
