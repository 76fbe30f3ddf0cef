/** `npm run verify:changed [-- <commit>]` checks what differs from origin's default branch. */
import { spawnSync } from 'node:child_process'
import { posix } from 'node:path'
import { createVitest } from 'vitest/node'
import { projectRoot } from '../../cli/shared/project.ts'
import { findBase, listChanges, type Change } from './changes.ts'
import { findImporters } from './importers.ts'
import { isCode, isQuick, selectChecks, type Checks, type TestRun } from './select-checks.ts'

const nameACommit = 'To compare with another commit, run: npm run verify:changed -- <commit>'

// We remove the argument, because vitest.config.ts would take it for a filter.
const [base = findBase(projectRoot)] = process.argv.splice(2)
const changes = readChanges(base ?? 'HEAD')
const files = changes.map(({ file }) => file)
if (files.length === 0) fail(`Nothing differs from ${base ?? 'HEAD'}.`, nameACommit)
const code = files.filter(isCode)

// As in CI, an edited lab counts as a new starter instead of a student's work.
process.env['CI'] = '1'
console.log([`Changed since ${base ?? 'HEAD'}:`, ...files].join('\n  '))
// This comes first, because finding the importers needs code that parses.
check(
  'formatting',
  ['node_modules/oxfmt/bin/oxfmt', '--check', '--no-error-on-unmatched-pattern', ...files],
  'To fix it, run: npm run format',
)
console.log('Finding the tests to run …')
const checks = selectChecks(
  changes,
  await findImporters(files.filter((file) => isCode(file) || /\.(?:json|css)$/.test(file))),
)
const gaps = describeGaps(checks)
console.log([...describeRuns(checks), ...gaps, ''].join('\n'))

check('imports', ['tools/lint/template-imports.ts'])
if (code.length > 0) {
  check('lint', ['node_modules/oxlint/bin/oxlint', '--no-error-on-unmatched-pattern', ...code])
  check('types', [process.env['npm_execpath']!, 'run', '--silent', 'typecheck'])
}
await runTests(checks.runs)
if (checks.laterRuns.length > 0) await runTests(checks.laterRuns)
console.log(
  gaps.length === 0 ? 'All checks passed.' : ['Nothing failed, but some changes went untested.', ...gaps].join('\n'),
)
process.exit(checks.uncovered.length === 0 ? 0 : 1)

function readChanges(commit: string): Change[] {
  try {
    return listChanges(projectRoot, commit)
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string }
    fail(
      (stderr || message).trim(),
      'Run this in a Git clone, and name a commit that it has. Without Git, run: npm run verify',
    )
  }
}

function describeRuns({ runs: firstRuns, laterRuns, deferred }: Checks): string[] {
  const runs = [...firstRuns, ...laterRuns]
  const slow = runs.filter(({ file }) => !isQuick(file))
  const staticChecks = code.length > 0 ? 'lint, types, ' : ''
  const leftToCi = deferred.length === 0 ? '' : `, including ${deferred.length} files that import the changed code`
  return [
    `Will run: ${staticChecks}quick test files (${runs.length - slow.length}), and slower ones (${slow.length})`,
    ...slow.map(({ file, isRelease, cases }) => {
      const tier = isRelease ? 'test:release' : 'test:full'
      return `  ${file} (${tier}${cases === undefined ? '' : ', only the cases for this change'})`
    }),
    `Left to CI: the other slow tests and browser tests${leftToCi}. To run them: npm run test:full`,
  ]
}

function describeGaps({ uncovered }: Checks): string[] {
  const lines = uncovered.map((file) => {
    const needsCompiler = /^(?:sdk|tests\/languages)\/|\.(?:rs|go)$/.test(file)
    return `Not covered: ${file}. Run: npm run ${needsCompiler ? 'test:languages' : 'verify'}`
  })
  if (base === undefined) lines.push(`Not covered: your commits, because there's no remote branch. ${nameACommit}`)
  return lines
}

function check(name: string, nodeArgs: readonly string[], fix = 'Fix the problems above, and try again.'): void {
  console.log(`Checking ${name} …`)
  const { status, stdout, stderr } = spawnSync(process.execPath, nodeArgs, { cwd: projectRoot, encoding: 'utf8' })
  if (status !== 0) fail(`${stdout}${stderr}\nFailed: ${name}.`, fix)
}

/** Unlike Vitest's command line, its API takes a name pattern for each file. */
async function runTests(runs: readonly TestRun[]): Promise<void> {
  console.log('Running the tests …')
  const reporters = process.stdout.isTTY ? { reporters: ['default'] } : {}
  const vitest = await createVitest({
    root: projectRoot,
    watch: false,
    update: 'none',
    allowOnly: false,
    bail: 1,
    ...reporters,
  })
  const available = await vitest.globTestSpecifications()
  const specifications = runs.flatMap(({ file, isRelease, cases }) =>
    available
      .filter(({ moduleId }) => moduleId === posix.join(vitest.config.root, file))
      .filter(({ project }) => project.name.startsWith('release') === isRelease)
      .map(({ project, moduleId }) =>
        project.createSpecification(moduleId, { testNamePattern: new RegExp(cases ?? '') }),
      ),
  )
  await vitest.standalone()
  const { testModules, unhandledErrors } = await vitest.runTestSpecifications(specifications)
  await vitest.close()
  if (unhandledErrors.length > 0 || !testModules.every((module) => module.ok()))
    fail('Failed: tests.', 'Fix the problem above, and try again.')
}

function fail(problem: string, fix: string): never {
  console.error(`${problem}\n${fix}`)
  process.exit(1)
}
