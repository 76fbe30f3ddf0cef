import { spawnSync } from 'node:child_process'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import project from '../../../package.json' with { type: 'json' }
import { writeFiles } from '../support/class.ts'

const sources = ['bin/prepare.js', 'setup/save-downloaded-starters.js']

/** Runs the script as npm would, in a clone whose CLI prints its arguments and fails. */
function prepare(env: NodeJS.ProcessEnv) {
  const cwd = createTempDir()
  for (const file of sources) cpSync(join(projectRoot, 'cli', file), join(cwd, 'cli', file))
  writeFiles(cwd, {
    'package.json': '{ "type": "module" }',
    'cli/bin/peerlab.js': 'console.log(...process.argv.slice(2)); process.exitCode = 3',
  })
  return spawnSync(project.scripts.prepare, { cwd, env: { ...process.env, ...env }, shell: true, encoding: 'utf8' })
}

test.each([undefined, 'null'])("doesn't start the CLI if npm_package_resolved is %s", (resolved) => {
  expect(prepare({ npm_package_resolved: resolved })).toMatchObject({ status: 0, stdout: '' })
})

test('builds the package when npm packs it, and fails if the build does', () => {
  expect(prepare({ npm_package_resolved: projectRoot })).toMatchObject({ status: 3, stdout: 'prepare --package\n' })
})
