/** One grader judges one submission after the other: each report is of its own code alone. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { gossip } from '../support/class.ts'

const key = { bytes: new Uint8Array(32).fill(7), id: '01234567' }
let folder: string
let grader: Grader
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerlab-submissions-'))
  grader = new Grader({ key, lanes: 1 })
})
afterAll(async () => {
  await grader.close()
  rmSync(folder, { recursive: true, force: true })
})

const solution = readFileSync(join(foldersOf(gossip.id).solution, 'gossip.ts'), 'utf8')
const others = { status: 'missing', message: 'the judge did not report on this task' }

async function judge(source: string | undefined, how: Partial<Submission> = {}) {
  if (source !== undefined) writeFileSync(join(folder, 'gossip.ts'), source)
  const report = await grader.grade(gossip, { folder, tasks: ['deliver'], ...how })
  const [first, ...rest] = report.tasks
  for (const task of rest) if (how.tasks?.includes(task.id) !== true) expect(task).toMatchObject(others)
  return { ...report, first: first! }
}

test('a missing file, right code, code that fails, and a file that throws get each what they earn', async () => {
  expect((await judge(undefined)).first).toMatchObject({
    status: 'missing',
    message: expect.stringContaining('is empty'),
  })

  const told: string[] = []
  const right = await judge(`console.log('loaded')\n${solution}`, {
    questions: true,
    onVerdict: ({ task, status }) => void told.push(`${task} ${status}`),
  })
  expect(right).toMatchObject({
    ...{ lab: '03-gossip', score: gossip.tasks[0]!.points, max: 100, output: 'loaded\n', unexpected: [] },
    terms: { seeds: 'public and hidden', key: key.id },
  })
  expect(right.questions!.length).toBeGreaterThan(2)
  expect(told).toEqual(['deliver passed'])

  // It delivers what arrives, and sends nothing on.
  const silent = await judge(solution.replaceAll('this.#host.send(', 'void ('), { tasks: ['deliver', 'spread'] })
  expect(silent).toMatchObject({ score: gossip.tasks[0]!.points, output: '' })
  expect(silent.questions).toBeUndefined()
  expect(silent.tasks.slice(0, 2)).toMatchObject([
    { status: 'passed' },
    {
      ...{ status: 'failed', seed: expect.any(Number), replay: expect.stringMatching(/^peerlab:gossip\?/) },
      message: expect.stringContaining('expected'),
    },
  ])

  const broken = await judge("console.log('b')\nthrow new Error('no')\nexport class Gossip {}", {
    questions: true,
  })
  expect(broken).toMatchObject({ score: 0, output: 'b\n', questions: [] })
  expect(broken.first).toMatchObject({
    status: 'crashed',
    message: 'the file could not be loaded: Error: no, at gossip.ts:2',
  })
})

test('a loop without end costs its task, and whoever watches waits for no other; what does not compile has its line', async () => {
  const endless = solution.replace(/(onMessage\(.*\{\n)/, '$1for (;;);\n')
  const { tasks } = await judge(endless, { tasks: ['deliver', 'spread'], endsWithLoss: true })
  expect(tasks.slice(0, 2)).toMatchObject([
    {
      status: 'timed-out',
      message: expect.stringMatching(/^a loop in onMessage does not end: .*, at gossip\.ts:\d+$/),
    },
    { status: 'missing', message: 'not judged: an earlier task did not end' },
  ])
  expect((await judge('\nclass {')).first).toMatchObject({
    ...{ status: 'crashed', message: expect.stringContaining('gossip.ts:2') },
  })
})
