import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { fakeGrader, type FakeResult } from '../support/fake-grader.ts'
import { progress, workspace } from '../support/workspace.ts'
import { failing, setUpWatching, watching } from './watching.ts'

setUpWatching()
beforeEach(() => save())

interface Model {
  task: number
  hintsSeen: number
  shownHint?: number | undefined
  isPaging: boolean
}
type Press = ReturnType<typeof watching>['after']

let found: FakeResult
const ids = ['reply', 'retry', 'backoff']
/** The label of the h key before each of a task's hints. */
const hintKeys = [['hint 1 of 2', 'hint 2 of 2', 'the answer'], ['the answer']]
const hintCount = ({ task }: Model): number => hintKeys[task]!.length
const save = (): void => appendFileSync(join(workspace, 'labs', 'ping', 'ping.ts'), '// edited\n')
const nextHint = (model: Model): number =>
  ((model.shownHint ?? model.hintsSeen % hintCount(model)) + 1) % (hintCount(model) + 1)

const steps: Record<string, (model: Model, press: Press) => Promise<string[]>> = {
  hint(model, press) {
    model.shownHint = nextHint(model)
    model.hintsSeen = Math.max(model.hintsSeen, model.shownHint)
    model.isPaging = false
    return press('h')
  },
  togglePages(model, press) {
    model.isPaging = !model.isPaging
    return press(model.isPaging ? 'm' : 'b')
  },
  pasteAndCheck(model, press) {
    model.isPaging = false
    return press('\u001b[200~hq\u001b[201~r')
  },
  passTask(model, press) {
    Object.assign(model, { task: 1, hintsSeen: 0, shownHint: undefined, isPaging: false })
    found = failing('retry')
    return press('r')
  },
  hintInBrowser(model, press) {
    model.hintsSeen++
    progress.update('ping', (before) => ({ ...before, hints: { [ids[model.task]!]: model.hintsSeen } }))
    return press(() => vi.advanceTimersByTime(200))
  },
}

const command = fc.constantFrom(...Object.keys(steps)).map((step): fc.AsyncCommand<Model, Press> => ({
  check: (model) => ({ hintInBrowser: model.hintsSeen < hintCount(model), passTask: model.task === 0 })[step] ?? true,
  async run(model, press) {
    const screen = (await steps[step]!(model, press)).at(-1)
    const hintKey = `h ${hintKeys[model.task]![nextHint(model) - 1] ?? 'task text'}`
    expect(screen).toContain(`Task ${model.task + 1} of`)
    expect(screen).toContain(model.isPaging ? 'Page 1 of' : hintKey)
    expect(progress.of('ping').hints[ids[model.task]!] ?? 0).toBe(model.hintsSeen)
  },
  toString: () => step,
}))

test('shows the right task, hint, and page after any sequence of keys, checks, and hints from the browser', async () => {
  fakeGrader(() => found)
  const property = fc.property(fc.commands([command], { maxCommands: 9, size: 'max' }), async (commands) => {
    progress.update('ping', () => ({ passed: [], hints: {} }))
    found = failing('reply')
    const { after, quit } = watching({ isTTY: true })
    await after()
    const model: Model = { task: 0, hintsSeen: 0, isPaging: false }
    await fc.asyncModelRun(() => ({ model, real: after }), commands).finally(quit)
  })
  await fc.assert(property, cases(10))
})

const counts = { runs: 1840, budget: 2000, tried: { delay: 7, drop: 0 }, skipped: [] }
const searchTitles = {
  running: 'Run 1,840 of 2,000',
  stopped: 'Stopped at run 1,840',
  survived: 'Survived 1,840 runs',
  failed: 'Run 1,840 broke your code',
}

interface SearchModel {
  state?: keyof typeof searchTitles
  seed: number
  isOpen: boolean
  isOutdated: boolean
  /** Whether the first task fails. */
  isBroken: boolean
}

interface SearchStep {
  readonly when: (model: SearchModel) => boolean
  readonly run: (model: SearchModel, press: Press) => Promise<string[]>
}

let runningSearch: { readonly task: string; readonly end: (status: 'passed' | 'failed') => void } | undefined

const endSearch = (state: 'survived' | 'failed'): SearchStep => ({
  when: (model) => model.state === 'running',
  run(model, press) {
    model.state = state
    return press(() => runningSearch!.end(state === 'failed' ? state : 'passed'))
  },
})

const saveStep = ({ isBroken }: Pick<SearchModel, 'isBroken'>): SearchStep => ({
  when: () => true,
  run(model, press) {
    if (model.state === 'running') model.state = 'stopped'
    Object.assign(model, { isBroken, isOutdated: true, isOpen: model.isOpen && model.state === 'failed' })
    found = isBroken ? failing('reply') : failing('backoff')
    save()
    return press(() => vi.advanceTimersByTime(200))
  },
})

const searchSteps: Record<string, SearchStep> = {
  search: {
    when: ({ state, isBroken }) => state !== 'running' && !isBroken,
    run(model, press) {
      if (model.state === 'survived' && !model.isOutdated) model.seed++
      Object.assign(model, { state: 'running', isOpen: true, isOutdated: false })
      return press('f')
    },
  },
  survive: endSearch('survived'),
  findBug: endSearch('failed'),
  stopOrClose: {
    when: ({ isOpen, isBroken }) => isOpen && !isBroken,
    run(model, press) {
      if (model.state === 'running') model.state = 'stopped'
      else model.isOpen = false
      return press('x')
    },
  },
  save: saveStep({ isBroken: false }),
  breakTask: saveStep({ isBroken: true }),
}

const searchCommand = fc.constantFrom(...Object.keys(searchSteps)).map((step): fc.AsyncCommand<SearchModel, Press> => ({
  check: searchSteps[step]!.when,
  async run(model, press) {
    const screen = (await searchSteps[step]!.run(model, press)).at(-1)!
    const isShown = model.isOpen && !model.isBroken
    expect(screen).toContain(isShown ? searchTitles[model.state!] : `${model.isBroken ? 'reply' : 'backoff'} is wrong`)
    expect(screen.includes('before your last edit')).toBe(isShown && model.isOutdated)
    expect(screen.includes('Bob never answers')).toBe(isShown && model.state === 'failed')
    expect(screen.includes('break it')).toBe(!model.isBroken)
    expect(runningSearch?.task).toBe(model.state === 'running' ? `fuzzer-${model.seed}` : undefined)
    expect(progress.of('ping').passed).toEqual(model.isBroken ? ids.slice(1) : ids.slice(0, -1))
  },
  toString: () => step,
}))

test('shows the right search, and leaves progress alone, after any sequence of searches, stops, and saves', async () => {
  fakeGrader(async ({ signal, onSearchProgress }, { tasks: [{ id: task }] }) => {
    if (onSearchProgress === undefined) return found
    const ending = Promise.withResolvers<'passed' | 'failed'>()
    runningSearch = { task, end: ending.resolve }
    signal!.addEventListener('abort', () => ending.resolve('passed'))
    onSearchProgress({ ...counts, phase: 'single' })
    const status = await ending.promise
    runningSearch = undefined
    return { verdicts: [{ task, status, message: 'Bob never answers', search: counts }] }
  })
  const property = fc.property(fc.commands([searchCommand], { maxCommands: 40, size: 'max' }), async (commands) => {
    found = failing('backoff')
    const { after, quit } = watching({ isTTY: true })
    await after()
    const model: SearchModel = { seed: 1, isOpen: false, isOutdated: false, isBroken: false }
    await fc.asyncModelRun(() => ({ model, real: after }), commands).finally(quit)
  })
  await fc.assert(property, cases(10))
})
