/** How the tasks of a submission are shared out: the report knows nothing of it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Judging, missingFile } from '../../../cli/grading/judging.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../support/fast-check.ts'

const manifest = findManifest('03-gossip')
const tasks = manifest.tasks.map(({ id }) => id)

interface Lane {
  task?: string
  kill: () => void
}

interface Plan {
  readonly lanes: number
  readonly first: string | undefined
  readonly endsWithLoss: boolean
  readonly lost: readonly string[]
  /** Which lane ends its task next. */
  readonly turns: readonly number[]
}

/** Judges without a sandbox. A lane that loses its sandbox gets no verdict for whoever was told to end. */
function judge({ lanes: count, first, endsWithLoss, lost, turns }: Plan): Pick<Judging<Lane>, 'verdicts' | 'output'> {
  const judging = new Judging<Lane>(manifest, { folder: '', first, endsWithLoss })
  const lanes = Array.from({ length: count }, (): Lane => ({ kill: () => undefined }))
  const take = (lane: Lane): void => {
    const task = judging.next(lane)
    if (task === undefined) delete lane.task
    else lane.task = task
  }
  judging.listen()('loaded\n')
  for (const lane of lanes) {
    judging.listen()('loaded\n') // by its own sandbox
    take(lane)
  }
  for (let i = 0; lanes.some(({ task }) => task !== undefined); i++) {
    const busy = lanes.filter(({ task }) => task !== undefined)
    const lane = busy[(turns[i % turns.length] ?? 0) % busy.length]!
    const task = lane.task!
    judging.listen(task)(`${task}\n`)
    const isLost = lost.includes(task)
    if (isLost) judging.lose(task)
    judging.add({ task, status: isLost ? 'timed-out' : 'passed' })
    take(lane)
  }
  return judging
}

test('verdicts and output depend neither on the number of lanes, nor on who is quicker, nor on the first task', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 4 }),
      fc.option(fc.constantFrom(...tasks), { nil: undefined }),
      fc.boolean(),
      fc.subarray(tasks),
      fc.array(fc.nat(), { minLength: 1 }),
      (lanes, first, endsWithLoss, lost, turns) => {
        const alone = judge({ lanes: 1, first: undefined, endsWithLoss, lost, turns: [0] })
        const shared = judge({ lanes, first, endsWithLoss, lost, turns })
        expect(shared.verdicts).toEqual(alone.verdicts)
        // Whoever watches hears of no task behind the first one that was lost.
        const last = endsWithLoss ? tasks.findIndex((task) => lost.includes(task)) : -1
        const judged = tasks.slice(0, last < 0 ? undefined : last + 1)
        expect(shared.verdicts.map(({ task, status }) => [task, status])).toEqual(
          tasks.map((task) => {
            if (!judged.includes(task)) return [task, 'missing']
            return [task, lost.includes(task) ? 'timed-out' : 'passed']
          }),
        )
        expect(shared.output).toBe(['loaded', ...judged, ''].join('\n'))
        expect(shared.output).toBe(alone.output)
      },
    ),
    cases(200),
  )
})

test('whoever waits for a task is told of it first', () => {
  const told: string[] = []
  const onVerdict = ({ task }: TaskVerdict): void => void told.push(task)
  const judging = new Judging<Lane>(manifest, { folder: '', first: 'restart', onVerdict })
  const lane = { kill: () => undefined }
  for (let task = judging.next(lane); task !== undefined; task = judging.next(lane)) {
    judging.add({ task, status: 'passed' })
  }
  expect(told).toEqual(['restart', ...tasks.filter((task) => task !== 'restart')])
})

test('who judges a later task is told to end when an earlier one is lost, and only for whoever watches', () => {
  for (const endsWithLoss of [true, false]) {
    const judging = new Judging<Lane>(manifest, { folder: '', endsWithLoss })
    const ended: string[] = []
    const lanes = ['front', 'back'].map((name) => ({ kill: () => void ended.push(name) }))
    const [first, last] = lanes.map((lane) => judging.next(lane)!)
    judging.lose(last!)
    expect(ended).toEqual([])
    judging.lose(first!)
    expect(ended).toEqual(endsWithLoss ? ['back'] : [])
  }
})

test('what is printed for a task that is judged again counts once, and only its beginning', () => {
  const judging = new Judging<Lane>(manifest, { folder: '' })
  expect(judging.verdicts).toEqual([])
  judging.listen(tasks[0])('lost')
  judging.listen(tasks[0])('a'.repeat(4000))
  expect(judging.output).toBe('a'.repeat(4000))
  judging.listen(tasks[1])('b')
  expect(judging.output).toBe(`${'a'.repeat(4000)}\n…`)
})

test('a missing file is told with what is there instead, without hidden files and long lists', () => {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-missing-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const place of [folder, join(folder, 'nowhere')])
    expect(missingFile(place, 'a.ts')).toBe('there is no file a.ts; the folder is empty')
  for (const name of ['.git', ...'123456789']) writeFileSync(join(folder, name), '')
  expect(missingFile(folder, 'a.ts')).toBe('there is no file a.ts; there is 1, 2, 3, 4, 5, 6, 7, 8')
})

test('a failure of the grader ends all lanes, and a later one does not hide it', () => {
  const judging = new Judging<Lane>(manifest, { folder: '' })
  const failure = new Error('no memory')
  judging.fail(failure)
  judging.fail(new Error('killed'))
  expect(judging.error).toBe(failure)
  expect(judging.next({ kill: () => undefined })).toBeUndefined()
})

test.each([
  [undefined, [tasks[0], tasks.at(-1), tasks[1], tasks.at(-2)]],
  ['restart', ['restart', ...tasks.filter((task) => task !== 'restart').slice(0, 3)]],
])('two judges begin at both ends, unless somebody waits for a task: %s', (first, taken) => {
  const judging = new Judging<Lane>(manifest, { folder: '', first })
  const [one, other] = [{ kill: () => undefined }, { kill: () => undefined }]
  expect([one, other, one, other].map((lane) => judging.next(lane))).toEqual(taken)
})
