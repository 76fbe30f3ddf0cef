import { globSync } from 'node:fs'
import { posix, sep } from 'node:path'
import { projectRoot } from '../../cli/shared/project.ts'
import type { Change } from './changes.ts'
import { only, push, readersOf, type Reader } from './readers.ts'

export interface TestRun {
  readonly file: string
  readonly isRelease: boolean
  /** A pattern for the tests' names. Undefined runs them all. */
  readonly cases: string | undefined
}

export interface Checks {
  /** The tests that read a changed file or are named after it. They run first, because they're the likeliest to fail. */
  readonly runs: readonly TestRun[]
  /** The other tests that import one. */
  readonly laterRuns: readonly TestRun[]
  /** The changed files that none of those tests looks at. */
  readonly uncovered: readonly string[]
  /** The slow tests that import a changed file from afar, which are left to CI. */
  readonly deferred: readonly string[]
}

export const isCode = (file: string): boolean => /\.(?:ts|js|vue)$/.test(file)
export const isQuick = (test: string): boolean => !/\.(?:slow|sampled|release)\./.test(test)

/** Most slow tests import the whole engine or CLI. Beyond this many, only those of the file's own directory run. */
const maxSlowImporters = 8

const testFiles = globSync('tests/**/*.test.ts', { cwd: projectRoot })
  .map((file) => file.replaceAll(sep, '/'))
  .filter((file) => !/^tests\/(?:languages|new-module)\//.test(file))
  .sort()

/** @param importers The test files that import each changed file. */
export function selectChecks(changes: readonly Change[], importers: ReadonlyMap<string, readonly string[]>): Checks {
  const selected = styleChecks(changes.map(({ file }) => file)).flatMap(expand)
  const later: TestRun[] = []
  const uncovered: string[] = []
  for (const change of changes) {
    const { file } = change
    const own = [...readersOf(change), ...ownTests(file)].flatMap(expand)
    const importing = nearImporters(file, importers.get(file) ?? []).flatMap(expand)
    if (own.length + importing.length === 0) uncovered.push(file)
    selected.push(...own)
    later.push(...importing)
  }
  const all = mergeRuns([...selected, ...later])
  const { runs = [], laterRuns = [] } = Object.groupBy(all, ({ file }) => (has(selected, file) ? 'runs' : 'laterRuns'))
  const deferred = [...new Set([...importers.values()].flat())].filter((file) => !has(all, file))
  return { runs, laterRuns, uncovered, deferred }
}

const has = (runs: readonly TestRun[], file: string): boolean => runs.some((run) => run.file === file)

/** These read every file, so they don't count as covering one. */
function styleChecks(files: readonly string[]): Reader[] {
  const checks = ['repository/house-style']
  if (files.some(isCode)) checks.push('repository/dependencies', 'repository/course-lists', 'ui/public/entry-points')
  if (files.some((file) => file.endsWith('.vue'))) checks.push('repository/templates')
  if (!files.some((file) => file.endsWith('.md'))) return push(...checks)
  return [
    ...push(...checks),
    ...only('documented command', push('cli/main.other-systems')),
    ...only('model answers', push('course/labs/why-questions')),
  ]
}

/** A test's path mirrors its source's, even if it runs that file in another process instead of importing it. */
function ownTests(file: string): Reader[] {
  if (!testFiles.includes(file)) return isCode(file) ? push(file.replace(/\w+$/, '')) : []
  const prefix = posix.relative('tests', file)
  return file.includes('.release.') ? [{ prefix, isRelease: true }] : [{ prefix }]
}

function nearImporters(file: string, tests: readonly string[]): Reader[] {
  const areFew = tests.filter((test) => !isQuick(test)).length <= maxSlowImporters
  const ownDir = posix.join('tests', posix.dirname(file))
  const near = tests.filter((test) => areFew || isQuick(test) || posix.dirname(test) === ownDir)
  return push(...near.map((test) => posix.relative('tests', test)))
}

function expand({ prefix, isRelease, cases }: Reader): TestRun[] {
  return testFiles
    .filter((file) => file.startsWith(`tests/${prefix}`))
    .filter((file) => (isRelease ? /\.(?:release|sampled)\./.test(file) : !file.includes('.release.')))
    .map((file) => ({ file, isRelease: isRelease === true, cases }))
}

/** Runs each file once per tier, with all of the cases that any change needs. */
function mergeRuns(runs: readonly TestRun[]): TestRun[] {
  const groups = Map.groupBy(runs, ({ file, isRelease }) => `${file} ${isRelease}`)
  return Array.from(groups.values(), (group) => {
    const patterns = new Set(group.map(({ cases }) => cases))
    return { ...group[0]!, cases: patterns.has(undefined) ? undefined : [...patterns].join('|') }
  })
}
