/** A presenter's computer with the real logs, cache, and report, but no HTTP and no sandbox. It needs mock-checks.ts. */
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { onTestFinished, vi } from 'vitest'
import { createTempDir } from '../../../support/temp-dir.ts'
import { JobQueue } from '../../../../stage/labs/job-queue.ts'
import { checks } from './mock-checks.ts'

// The mock has to be ready before any module that uses it loads.
await import('../../../../cli/class/submission-grader.ts')
const { CompilerUnavailable } = await import('../../../../cli/grading/lab-program.ts')
const { findManifest } = await import('../../../../cli/grading/lab/manifest.ts')
const { WorkshopRecorder } = await import('../../../../cli/present/room/record-workshop.ts')
const { sessionsDir } = await import('../../../../cli/present/room/saved-room.ts')
const { scoreSubmission } = await import('../../../../cli/present/scoring/score-submission.ts')
const { Store } = await import('../../../../stage/session/store.ts')
const { SessionSubmissions } = await import('../../../../stage/submissions/session-submissions.ts')
const { fakeGrader } = await import('../../support/fake-grader.ts')
const { call } = await import('../../support/peerlab.ts')
const { terminal } = await import('../../support/terminal.ts')

export const gossip = '03-gossip'
export const multiaddr = '06a-multiaddr'
export const nat = '07-nat'

/** Returns a file that passes a lab's first few tasks, and one more once the checks are fixed. */
export const passing = (count: number): string => `export const passes = ${count}\n`

/** With this count, a file can't be graded on the presenter's computer. */
export const needsCompiler = 13

export function pointsFor(lab: string, count: number): number {
  const passed = findManifest(lab).tasks.slice(0, count + Number(checks.areFixed))
  return passed.reduce((sum, { points }) => sum + points, 0)
}

export function fakeWorkshop() {
  rmSync(sessionsDir, { recursive: true, force: true })
  checks.areFixed = false
  vi.setSystemTime('2027-01-09T10:00:00.000Z')
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks())
  const wait = (minutes: number) => vi.setSystemTime(Date.now() + minutes * 60_000)
  const { grade } = fakeGrader(({ folder }, { files, tasks }) => {
    const [count] = /\d+/.exec(readFileSync(join(folder, files[0]), 'utf8'))!
    if (count === String(needsCompiler)) throw new CompilerUnavailable('Go is missing.', 'Install it.', 'go')
    const failed = tasks.slice(Number(count) + Number(checks.areFixed))
    return { verdicts: failed.map(({ id }) => ({ task: id, status: 'failed', message: 'it failed' })) }
  })
  grade.mockClear()
  const cwd = createTempDir()
  let queue = new JobQueue()
  let server: InstanceType<typeof SessionSubmissions> | undefined

  /** Without labs, it shows a deck instead of a plan. */
  function start({ labs = [] as string[], plan = 'ours', port = 3030, startsNew = false, hasAnswers = false } = {}) {
    queue.end()
    queue = new JobQueue()
    wait(1)
    const recorder = new WorkshopRecorder(terminal(), { port, isShared: true, hasAnswers, startsNew })
    const shown = {
      plan: labs.length > 0 ? { id: plan, workshop: { agenda: labs.map((lab) => ({ lab })) } } : undefined,
    }
    server = new SessionSubmissions(recorder.start(shown, new Store(), false), scoreSubmission, queue)
  }

  /** Resolves once every version has its result. */
  async function receipts(computer: string, lab: string) {
    const read = () => server!.status(computer, lab)?.receipts ?? []
    while (read().some(({ score, problem }) => (score ?? problem) === undefined)) await new Promise(setImmediate)
    return read()
  }

  async function submit(computer: string, identity: object, lab: string, count: number, challengeCount?: number) {
    wait(1)
    const filesOf = (id: string, passes: number) => ({ [id]: { [findManifest(id).files[0]]: passing(passes) } })
    const challenge = challengeCount === undefined ? {} : filesOf(`${lab}-challenge`, challengeCount)
    const outcome = await server!.add(computer, lab, { ...identity, files: { ...filesOf(lab, count), ...challenge } })
    await receipts(computer, lab)
    return outcome
  }

  const path = (name = '') => join(cwd, globSync('*-grades', { cwd }).sort()[0]!, name)
  const read = (name: string) => readFileSync(path(name), 'utf8')
  return {
    start,
    wait,
    submit,
    receipts,
    path,
    read,
    cwd,
    timesGraded: () => grade.mock.calls.length,
    run: (...args: string[]) => (wait(1), call(args, { cwd })),
    report: (...args: string[]) => (wait(1), call(['session', 'report', ...args], { cwd })),
    /** Returns the lines of the table of scores. */
    table: () => read('scores.csv').trim().split('\r\n'),
    rows: (name: string) => parse(read(name), { columns: true, bom: true }),
    editRoster: (edit: (text: string) => string) => writeFileSync(path('roster.csv'), edit(read('roster.csv'))),
  }
}
