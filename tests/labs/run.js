// `npm run test:labs`: runs the labs' tests once, without the challenges. Class repositories call this file too.
import '../../cli/bin/require-node.js'
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { parseCLI } from 'vitest/node'

const { readManifests } = await import('../../cli/grading/lab/manifest.ts')
const { isNumber, matchLabs } = await import('../../cli/grading/lab/match-names.ts')
const { createContext } = await import('../../cli/shared/context.ts')
const { checkOptionsKeptByNpm } = await import('../../cli/shared/npm-options.ts')

checkOptionsKeptByNpm(
  createContext([]),
  ['node', 'tests/labs/run.js', ...process.argv.slice(2)],
  ['-t <name>', '--testNamePattern <name>', '--reporter <name>', '--outputFile <file>', '--bail <number>', '--watch'],
)

const root = join(import.meta.dirname, '..', '..')
// In a class repository, the default configuration is the one for the labs.
const config = existsSync(join(root, 'vitest.labs.config.ts')) ? ['--config', 'vitest.labs.config.ts'] : []
const userArgs = process.argv.slice(2).flatMap((arg, i, all) => {
  const isFilter = countFilters(all.slice(0, i + 1)) > countFilters(all.slice(0, i))
  return isFilter ? expandLabName(arg) : arg
})
const exclude = userArgs.some((arg) => arg.includes('-challenge/')) ? [] : ['--exclude=labs/*-challenge/**']
const args = ['node_modules/vitest/vitest.mjs', 'run', ...config, ...exclude, ...userArgs]
const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' })
process.exitCode = status ?? 1

function countFilters(words) {
  return parseCLI(['vitest', 'run', ...words], { allowUnknownOptions: true }).filter.length
}

function expandLabName(filter) {
  const labs = /\.(?:test|spec)\b/.test(filter) ? [] : matchLabs(readManifests(), filter)
  if (labs.length > 0) return labs.map(({ id }) => `labs/${id}/`)
  // Vitest would find `3` in 13-agreement.
  return isNumber(filter) ? `labs/${filter}-` : filter
}
