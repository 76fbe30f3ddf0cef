import { globSync } from 'node:fs'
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
]

test('only the files that no test looks at are reported as uncovered', () => {
  const others = ['sdk/starters/03-gossip/gossip.rs', 'solutions/03-gossip/go/gossip.go', 'cli/unused.ts']
  const changes = [...everydayFiles, ...others].map((file) => edit(file))
  expect(selectChecks(changes, new Map()).uncovered).toEqual(others)
})

test('the browser visits the changed decks in one run, except one that was only reworded', () => {
  const changes = ['05-eclipse', '07-nat', '08-dos'].map((id) => edit(`slides/${id}/slides.md`, id === '07-nat'))
  expect(selectChecks(changes, new Map()).runs.filter(({ file }) => file.startsWith('tests/e2e/'))).toEqual([
    { file: 'tests/e2e/slides/walk.sampled.test.ts', isRelease: true, cases: '05-eclipse|08-dos' },
  ])
})

test('of many importers, only the slow tests of other directories are left to CI', () => {
  const far = Array.from({ length: 9 }, (_, i) => `tests/e2e/${i}.slow.test.ts`)
  const importers = ['tests/cli/main.test.ts', 'tests/cli/vitest/reporter.slow.test.ts', ...far]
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
