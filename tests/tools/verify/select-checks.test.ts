import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { readersOf } from '../../../tools/verify/readers.ts'
import { selectChecks } from '../../../tools/verify/select-checks.ts'

const edit = (file, isRewording = false) => ({ file, isRewording })

const everydayFiles = [
  'slides/03-gossip/slides.md',
  'slides/03-gossip/chapter.md',
  'labs/03-gossip/contract/index.ts',
  'engine/scenarios/03-gossip/averaging.ts',
  'course/plans/lecture.yaml',
  'docs/class.md',
  'README.md',
  'labs/03-gossip/README.md',
  'slides/16-production/on-call.md',
  'sdk/starters/text.yaml',
  'docs/examples/class-kubernetes.yaml',
  '.github/workflows/ci.yml',
  'cli/setup/init/new-module/labs/new-module/tasks.md',
]

test('only the files that no test looks at are reported as uncovered', () => {
  const others = ['sdk/starters/03-gossip/gossip.rs', 'solutions/03-gossip/go/gossip.go', 'cli/unused.ts']
  const changes = [...everydayFiles, ...others].map((file) => edit(file))
  expect(selectChecks(changes, new Map()).uncovered).toEqual(others)
})

test('the browser visits the changed decks in one run, except one that was only reworded', () => {
  const changes = ['05-eclipse', '07-nat', '08-dos'].map((id) => edit(`slides/${id}/slides.md`, id === '07-nat'))
  expect(selectChecks(changes, new Map()).runs.filter(({ file }) => file.startsWith('tests/e2e/'))).toEqual([
    { file: 'tests/e2e/slides/walk-tags.sampled.test.ts', isRelease: true, cases: '05-eclipse|08-dos' },
    { file: 'tests/e2e/slides/walk.sampled.test.ts', isRelease: true, cases: '05-eclipse|08-dos' },
  ])
})

test('of many importers, only the slow tests of other directories are left to CI', () => {
  const far = Array.from({ length: 9 }, (_, i) => `tests/e2e/${i}.slow.test.ts`)
  const importers = ['tests/cli/main.test.ts', 'tests/cli/vitest/reporter.sampled.test.ts', ...far]
  const file = 'cli/vitest/task-text.ts'
  expect(selectChecks([edit(file)], new Map([[file, importers]])).deferred).toEqual(far)
})

test("a file's own test runs before the others that import it, and only once", () => {
  const file = 'cli/vitest/task-text.ts'
  const importers = new Map([[file, ['tests/cli/labs/check-screen.test.ts', 'tests/cli/vitest/task-text.test.ts']]])
  const { runs, laterRuns } = selectChecks([edit(file)], importers)
  expect(runs.at(-1).file).toBe('tests/cli/vitest/task-text.test.ts')
  expect(laterRuns.map((run) => run.file)).toEqual(['tests/cli/labs/check-screen.test.ts'])
})

test("every test in readers.ts exists, since a renamed one wouldn't run", () => {
  const prefixes = new Set(everydayFiles.flatMap((file) => readersOf(edit(file))).map(({ prefix }) => prefix))
  expect([...prefixes].filter((prefix) => globSync(`tests/${prefix}*`, { cwd: projectRoot }).length === 0)).toEqual([])
})

test("every title that selects a test is in its file, since a retitled one wouldn't run", () => {
  const runs = everydayFiles.flatMap((file) => selectChecks([edit(file)], new Map()).runs)
  const byTitle = runs.filter(({ cases }) => cases?.includes(' '))
  expect(byTitle).not.toEqual([])
  expect(byTitle.filter(({ file, cases }) => !readFileSync(join(projectRoot, file), 'utf8').includes(cases))).toEqual(
    [],
  )
})

test.each([
  ['labs/02-discovery/README.md', 'tests/course/labs/guesses.slow.test.ts'],
  ['labs/02-discovery/README.md', 'tests/repository/links.test.ts'],
  ['labs/02-discovery/tasks.md', 'tests/apps/practice/lab-readme.slow.dom.test.ts'],
  ['slides/03-gossip/slides.md', 'tests/slides/03-gossip/spread.test.ts'],
  ['docs/experiments.md', 'tests/docs/sweeps.slow.test.ts'],
  ['network/wire-protocol.md', 'tests/network/node/uplink.test.ts'],
])('rewording %s runs %s, which reads it', (file, reader) => {
  expect(selectChecks([edit(file, true)], new Map()).runs.map((run) => run.file)).toContain(reader)
})
