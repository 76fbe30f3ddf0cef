/** Runs tests as they are, and then again for each change that they reach, in the same process: no module loads anew. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { clearTimeout, setTimeout } from 'node:timers'
import { runInThisContext } from 'node:vm'
import { Worker } from 'node:worker_threads'
import { TestRunner, type RunnerTestCase, type RunnerTestSuite } from 'vitest'

/** Where Stryker's switches look, and count what is reached. */
interface Switches {
  /** In processes that a test starts it is not there. */
  readonly isTestProcess: true
  activeMutant?: string | undefined
  currentTestId?: string | undefined
  hitCount?: number | undefined
  hitLimit?: number | undefined
  readonly mutantCoverage: {
    readonly static: { readonly [id: string]: number }
    readonly perTest: { [test: string]: { readonly [id: string]: number } }
  }
}

const switches = ((globalThis as { __stryker__?: Switches }).__stryker__ ??= {
  isTestProcess: true,
  mutantCoverage: { static: {}, perTest: {} },
})
/** By the ids of changes that nobody has noticed yet: the test files that are asked. */
const open = new Map(
  Object.entries(JSON.parse(readFileSync(process.env['PEERLAB_MUTANTS']!, 'utf8')) as { [id: string]: string[] }),
)
/** What processes reach that a test starts. */
const reachedApart = process.env['PEERLAB_MUTANTS_REACHED']!

/** The real clock, even while a test fakes it. */
const { now } = Date

/** When to come to an end, in ms since 1970. */
const until = Number(process.env['PEERLAB_MUTANTS_UNTIL'] ?? Infinity)

/** So long tests are repeated for one change, in ms of processor time: nearly all of them reach one in the simulation. */
const mostMillis = 5000
const spent = new Map<string, number>()

/** When what runs now must have ended, in s since 1970; 0 = nothing runs. */
const deadline = new Int32Array(new SharedArrayBuffer(4))

/** Nothing interrupts a loop without end that begins behind an `await`: the process ends with it, and run.ts begins again. */
const watch = `
  const { workerData: deadline } = require('node:worker_threads')
  setInterval(() => {
    if (deadline[0] > 0 && Date.now() / 1000 > deadline[0]) process.kill(process.pid, 'SIGKILL')
  }, 500)`
new Worker(watch, { eval: true, workerData: deadline }).unref()

function say(
  what: 'trying' | 'noticed' | 'survived' | 'unrepeatable' | 'loading' | 'asked' | 'failing',
  ids: readonly string[],
  test = '',
): void {
  const lines = ids.map((id) => `${JSON.stringify({ what, id, test })}\n`)
  appendFileSync(process.env['PEERLAB_MUTANTS_LOG']!, lines.join(''))
}

export default class RepeatingRunner extends TestRunner {
  #began = 0

  override async onBeforeRunSuite(suite: RunnerTestSuite): Promise<void> {
    await super.onBeforeRunSuite(suite)
    if ('filepath' in suite) this.#listen()
  }

  /** Leaves out a file whose changes have all been noticed by others before. */
  override importFile(path: string, source: Parameters<TestRunner['importFile']>[1]): unknown {
    const isAsked = [...open.values()].some((tests) => tests.some((test) => path.endsWith(test)))
    return source === 'collect' && (now() > until || !isAsked) ? undefined : super.importFile(path, source)
  }

  async runTask(test: RunnerTestCase): Promise<void> {
    const { file, suite } = test
    if (now() > until) return
    await TestRunner.getTestFn(test)()
    if (!hasSharedState(file)) {
      if (this.#reachedIn(file).length === 0) return this.#listen()
      // A change is active from before a test until it has tidied up, and no fake of the test is left in between.
      await end(test, test)
      await this.#repeat(file, () => runWhole(test, test))
      await begin(test)
      return this.#listen()
    }
    if (test !== testsIn(file).at(-1)) return
    // All of them again, from before the first to after the last.
    const levels = levelsOf(suite ?? file)
    await end(test, test)
    for (const each of levels) for (const hook of TestRunner.getSuiteHooks(each).afterAll) await hook(each)
    await this.#repeat(file, () => runAll(file, test))
    for (const each of levels.toReversed())
      for (const hook of TestRunner.getSuiteHooks(each).beforeAll) await hook(each)
    await begin(test)
  }

  override async onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    await super.onAfterRunSuite(suite)
    if (!('filepath' in suite)) return
    switches.currentTestId = undefined
    say('failing', failuresIn(suite), suite.name)
    const ids = [...open].flatMap(([id, tests]) => (tests.includes(suite.name) ? [id] : []))
    if (now() < until) say('asked', ids, suite.name)
  }

  override onAfterRunFiles(files: Parameters<TestRunner['onAfterRunFiles']>[0]): void {
    say('loading', Object.keys(switches.mutantCoverage.static))
    super.onAfterRunFiles(files)
  }

  /** From now on it counts which changes are reached. */
  #listen(): void {
    this.#began = now()
    delete switches.mutantCoverage.perTest['first']
    writeFileSync(reachedApart, '')
    switches.currentTestId = 'first'
  }

  /** The changes that were reached since then, and for which this file is asked. */
  #reachedIn({ name }: RunnerTestSuite): readonly string[] {
    const { static: loading, perTest } = switches.mutantCoverage
    // What counts while a module loads has done so here already: a test that would notice it may not be one with a process.
    const apart = readFileSync(reachedApart, 'utf8')
      .split('\n')
      .filter((id) => !Object.hasOwn(loading, id))
    return [...new Set([...Object.keys(perTest['first'] ?? {}), ...apart])].filter((id) => open.get(id)?.includes(name))
  }

  async #repeat(file: RunnerTestSuite, work: () => Promise<void>): Promise<void> {
    const { name } = file
    const usual = now() - this.#began
    const reached = switches.mutantCoverage.perTest['first'] ?? {}
    const ids = this.#reachedIn(file)
    if (ids.length === 0) return

    const passes = async (id?: string): Promise<boolean> => {
      const count = id === undefined ? {} : { hitCount: 0, hitLimit: 100 * (reached[id] ?? 0) + 1000 }
      Object.assign(switches, { currentTestId: 'again', activeMutant: id, ...count })
      if (id !== undefined) process.env['__STRYKER_ACTIVE_MUTANT__'] = id
      const most = 10 * usual + 3000
      if (id !== undefined) say('trying', [id], name)
      deadline[0] = (now() + 2 * most) / 1000
      try {
        await interruptible(work, most)
        return true
      } catch {
        return false
      } finally {
        deadline[0] = 0
        delete process.env['__STRYKER_ACTIVE_MUTANT__']
        Object.assign(switches, { activeMutant: undefined, hitCount: undefined })
      }
    }
    if (!(await passes())) return say('unrepeatable', ids, name)
    const failed: string[] = []
    for (const id of ids) {
      if (now() > until) break
      const from = process.cpuUsage()
      if (!(await passes(id))) {
        failed.push(id)
        continue
      }
      const { user, system } = process.cpuUsage(from)
      spent.set(id, (spent.get(id) ?? 0) + (user + system) / 1000)
      say('survived', [id], name)
      if (spent.get(id)! < mostMillis) continue
      for (const test of open.get(id)!) say('asked', [id], test)
      open.delete(id)
    }
    // What a change has left behind may be what fails.
    if (failed.length > 0 && !(await passes())) return say('unrepeatable', failed, name)
    for (const id of failed) open.delete(id)
    say('noticed', failed, name)
  }
}

/** Tests that begin with what all of them use may go on where the one before has ended. */
function hasSharedState(suite: RunnerTestSuite): boolean {
  return (
    TestRunner.getSuiteHooks(suite).beforeAll.length > 0 ||
    suite.tasks.some((task) => task.type === 'suite' && hasSharedState(task))
  )
}

/** @param current the test that Vitest takes for the one that runs */
async function runAll(suite: RunnerTestSuite, current: RunnerTestCase): Promise<void> {
  const { beforeAll, afterAll } = TestRunner.getSuiteHooks(suite)
  try {
    for (const hook of beforeAll) await hook(suite)
    for (const task of suite.tasks) {
      if (task.mode === 'skip' || task.mode === 'todo') continue
      if (task.type === 'suite') await runAll(task, current)
      else await runWhole(task, current)
    }
  } finally {
    for (const hook of afterAll) await hook(suite)
  }
}

async function runWhole(test: RunnerTestCase, current: RunnerTestCase): Promise<void> {
  try {
    await begin(test)
    await run(test)
  } finally {
    await end(test, current)
  }
}

async function begin({ context, suite, file }: RunnerTestCase): Promise<void> {
  for (const each of levelsOf(suite ?? file).toReversed()) {
    for (const hook of TestRunner.getSuiteHooks(each).beforeEach) await hook(context, each)
  }
}

async function run(test: RunnerTestCase): Promise<void> {
  await TestRunner.getTestFn(test)()
  // An error that does not end the test is kept there.
  if (test.result?.state !== 'fail') return
  Object.assign(test.result, { state: 'run', errors: undefined })
  throw new Error('an expectation failed')
}

async function end(test: RunnerTestCase, current: RunnerTestCase): Promise<void> {
  // What the test has asked for with onTestFinished: its type is not public.
  const { onFinished } = current as unknown as { readonly onFinished?: ((context: object) => unknown)[] }
  for (const hook of onFinished?.splice(0).toReversed() ?? []) await hook(test.context)
  for (const each of levelsOf(test.suite ?? test.file)) {
    for (const hook of TestRunner.getSuiteHooks(each).afterEach) await hook(test.context, each)
  }
}

function testsIn(suite: RunnerTestSuite): readonly RunnerTestCase[] {
  const tasks = suite.tasks.filter(({ mode }) => mode !== 'skip' && mode !== 'todo')
  return tasks.flatMap((task) => (task.type === 'suite' ? testsIn(task) : [task]))
}

/** What fails without any change: the name of each test, with the first line of its error. */
function failuresIn(file: RunnerTestSuite): readonly string[] {
  const ownErrors = (file.result?.errors ?? []).map(({ message }) => ['before or after its tests', message])
  const ofTests = testsIn(file).flatMap(({ name, suite, result }) =>
    result?.state === 'fail' ? [[[suite?.name, name].filter(Boolean).join(' > '), result.errors?.[0]?.message]] : [],
  )
  return [...ownErrors, ...ofTests].map(([name, message = '']) => `${name}: ${message.split('\n')[0]}`)
}

function levelsOf(suite: RunnerTestSuite): readonly RunnerTestSuite[] {
  return 'filepath' in suite ? [suite] : [suite, ...levelsOf(suite.suite ?? suite.file)]
}

/** Rejects where the work does not end, be it in a loop or because nobody answers. */
async function interruptible(work: () => unknown, milliseconds: number): Promise<void> {
  const shared = globalThis as { peerlabTest?: () => unknown }
  shared.peerlabTest = work
  const timeout = Math.ceil(milliseconds)
  let timer: NodeJS.Timeout | undefined
  const late = new Promise((_, reject) => (timer = setTimeout(reject, timeout, new Error('It does not end.'))))
  try {
    await Promise.race([runInThisContext('globalThis.peerlabTest()', { timeout }), late])
  } finally {
    clearTimeout(timer)
  }
}
