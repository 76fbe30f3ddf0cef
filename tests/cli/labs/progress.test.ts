/** What a student has done, and which lab a command without a name means. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { askedLab } from '../../../cli/labs/asked-lab.ts'
import { readManifests, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import { nextTask, progressInWords } from '../../../cli/labs/next-step.ts'
import { ProgressFile } from '../../../cli/labs/progress.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { gossip } from '../support/class.ts'

let folder: string
let progress: ProgressFile
beforeEach(() => {
  let minute = 10
  vi.spyOn(Date.prototype, 'toISOString').mockImplementation(() => `2026-12-21T10:${minute++}:00.000Z`)
  folder = mkdtempSync(join(tmpdir(), 'peerlab-progress-'))
  progress = new ProgressFile(join(folder, 'new', 'progress.json'))
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true, force: true })
})

/** All tasks of the lab pass, or all but the last, one minute after what was done before. */
function work({ id, tasks }: Manifest, isComplete: boolean): void {
  const passed = tasks.slice(0, isComplete ? undefined : -1).map((task) => task.id)
  progress.update(id, (before) => ({ ...before, passed }))
}

test('without a name it is the lab that was worked on last, or else the first that is not complete', () => {
  const labs = readManifests()
  const meant = (): number => labs.findIndex(({ id }) => id === askedLab(undefined, progress).id)
  expect(meant()).toBe(0)
  work(labs[4]!, false)
  work(labs[2]!, false)
  expect(meant()).toBe(2)
  work(labs[0]!, true)
  expect(meant()).toBe(1)
  for (const lab of labs) work(lab, true)
  expect(meant()).toBe(labs.length - 1)
  expect(askedLab('gossip', progress).id).toBe(gossip.id)
  expect(() => askedLab('gosip', progress)).toThrow('There is no lab "gosip". Did you mean "03-gossip"?')
})

test('tasks may pass in any order: the next is the first that is left, and points are those of the others', () => {
  fc.assert(
    fc.property(fc.subarray(gossip.tasks.map(({ id }) => id)), (passed) => {
      const done = { passed, hints: {} }
      const [points, left] = [true, false].map((isDone) =>
        gossip.tasks.filter(({ id }) => passed.includes(id) === isDone),
      )
      expect(nextTask(gossip, done)).toBe(left![0])
      const sum = points!.reduce((all, task) => all + task.points, 0)
      expect(progressInWords(gossip, done)).toBe(
        `${passed.length} of ${gossip.tasks.length} tasks, ${sum} of 100 points`,
      )
    }),
    cases(30),
  )
})

test('a progress file that is broken is kept beside the new one', () => {
  work(gossip, false)
  writeFileSync(progress.path, '{"03-gossip":')
  expect(progress.of(gossip.id)).toEqual({ passed: [], hints: {} })
  expect(progress.last).toBeUndefined()
  work(gossip, true)
  expect(progress.last).toBe(gossip.id)
  expect(readFileSync(`${progress.path}.broken`, 'utf8')).toBe('{"03-gossip":')
})
