/** These tests share one grader, to verify that no state leaks from one submission into the next. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { gossip } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const key = { bytes: new Uint8Array(32).fill(7), id: '01234567' }
let dir: string
let grader: Grader
beforeAll(() => {
  dir = createTempDir()
  grader = new Grader({ key, concurrency: 1 })
})
afterAll(() => grader.close())

const solution = readFileSync(join(foldersOf(gossip.id).solution, 'gossip.ts'), 'utf8')
const notGraded = { status: 'missing', message: 'the grader returned no result for this task' }

async function grade(source: string | undefined, overrides: Partial<Submission> = {}) {
  if (source !== undefined) writeFileSync(join(dir, 'gossip.ts'), source)
  const report = await grader.grade(gossip, { folder: dir, tasks: ['deliver'], ...overrides })
  const [first, ...rest] = report.tasks
  for (const task of rest) if (overrides.tasks?.includes(task.id) !== true) expect(task).toMatchObject(notGraded)
  return { ...report, first: first! }
}

test('grades a missing file, a correct solution, a failing solution, and a throwing file in sequence', async () => {
  expect((await grade(undefined)).first).toMatchObject({
    status: 'missing',
    message: expect.stringContaining('is empty'),
  })

  const verdicts: string[] = []
  const correct = await grade(`console.log('loaded')\n${solution}`, {
    questions: true,
    onVerdict: ({ task, status }) => void verdicts.push(`${task} ${status}`),
  })
  expect(correct).toMatchObject({
    ...{ lab: '03-gossip', score: gossip.tasks[0]!.points, max: 100, output: 'loaded\n', unexpected: [] },
    terms: { seeds: 'public and hidden', key: key.id },
  })
  expect(correct.questions!.length).toBeGreaterThan(2)
  for (const { run } of correct.questions!) expect(run!.trace).not.toEqual([])
  expect(verdicts).toEqual(['deliver passed'])

  // This version delivers messages but never forwards them.
  const silent = await grade(solution.replaceAll('this.#host.send(', 'void ('), { tasks: ['deliver', 'spread'] })
  expect(silent).toMatchObject({ score: gossip.tasks[0]!.points, output: '' })
  expect(silent.questions).toBeUndefined()
  expect(silent.tasks.slice(0, 2)).toMatchObject([
    { status: 'passed' },
    {
      ...{ status: 'failed', seed: expect.any(Number), replay: expect.stringMatching(/^peerlab:gossip\?/) },
      message: expect.stringContaining('expected'),
    },
  ])

  const broken = await grade("console.log('b')\nthrow new Error('no')\nexport class Gossip {}", {
    questions: true,
  })
  expect(broken).toMatchObject({ score: 0, output: 'b\n', questions: [] })
  expect(broken.first).toMatchObject({
    status: 'crashed',
    message: 'the file failed to load: Error: no, at gossip.ts:2',
  })
})

test('skips later tasks after an infinite loop in watch mode, then reports the line of a syntax error', async () => {
  const endless = solution.replace(/(onMessage\(.*\{\n)/, '$1for (;;);\n')
  const { tasks } = await grade(endless, { tasks: ['deliver', 'spread'], stopOnSandboxLoss: true })
  expect(tasks.slice(0, 2)).toMatchObject([
    {
      status: 'timed-out',
      message: expect.stringMatching(/^infinite loop in onMessage: .*, at gossip\.ts:\d+$/),
    },
    { status: 'missing', message: "skipped because an earlier task didn't finish" },
  ])
  expect((await grade('\nclass {')).first).toMatchObject({
    ...{ status: 'crashed', message: expect.stringContaining('gossip.ts:2') },
  })
})
